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

/**
 * @typedef {object} Block
 * @property {number} height
 * @property {number} parent The place of the block before it; -1 for the first.
 * @property {string} miner
 * @property {number} found
 * @property {boolean} isInChain
 * @property {number} work The mean number of attempts that it takes.
 * @property {"Payment" | "Double spend" | null} holds
 */

/** @typedef {{ time: number, text: string, tag?: string, isWrong?: boolean }} StoryEvent */

/** @typedef {[number, number]} Point */

export { };
