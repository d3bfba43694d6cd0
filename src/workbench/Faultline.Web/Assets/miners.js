// The miners of a block chain in a row, which a partition pulls apart.
import { make, show } from "./page.js";

/** @import { Block, Run } from "./types.js" */

/** The time for which a miner is marked after it has found a block, in seconds. */
const glow = 240;

/**
 * @param {HTMLElement} element
 * @param {Run} run
 * @param {Block[]} blocks
 * @param {number} time
 */
export function showMiners(element, { nodes, faults: [fault], scenario }, blocks, time) {
  const isCut = fault && fault.start <= time && time < fault.end;
  const lucky = blocks.filter(({ found }) => found <= time && time < found + glow).map(({ miner }) => miner);

  /** @type {string[][]} */
  const groups = isCut ? [scenario.faults[0].side, scenario.faults[0].other] : [nodes];
  show(element, JSON.stringify([groups, lucky]), () => groups.map((group, side) =>
    make("span", { className: isCut ? `side-${side}` : "" },
      ...group.map(miner => make("i", { className: lucky.includes(miner) ? "lucky" : "" }, miner)))));
}
