// The forms of what the server sends, for type checks. No page loads this file.

/**
 * @typedef {object} Run A run that the server has started.
 * @property {string} run Its name in addresses.
 * @property {string} system
 * @property {number} seconds
 * @property {string[]} nodes
 * @property {string[]} clients
 * @property {{ kind: string, start: number, end: number }[]} faults
 * @property {Record<string, any>} scenario
 * @property {string[]} [tags] The tags of the positions that the dials had when it started.
 */

/**
 * @typedef {object} Answer What a user got for an operation.
 * @property {number} asked
 * @property {number} ended
 * @property {string} client
 * @property {"ok" | "old" | "none"} kind
 * @property {boolean} isAnswered
 * @property {string | null} what
 * @property {string | null} value
 */

/** @typedef {{ run: Run, outcome: { messages: number }, answers: Answer[] }} Shown A run that has ended. */

/** @typedef {{ height: number, miner: string, found: number, isInChain: boolean, work: number }} Block */

/** @typedef {{ time: number, text: string, tag?: string, isWrong?: boolean }} StoryEvent */

/** @typedef {[number, number]} Point */

export { };
