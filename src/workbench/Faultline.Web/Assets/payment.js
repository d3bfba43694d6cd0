// Follows the payment from n1 to n2 through a tree of blocks.

/** @import { Block } from "./types.js" */

/**
 * Finds the first block with the payment, the block of the chain that has it, and the one with the double spend.
 * @param {Block[]} blocks
 */
export const spendingsIn = blocks => ({
  first: blocks.find(({ holds }) => holds === "Payment"),
  final: blocks.find(({ holds, isInChain }) => holds === "Payment" && isInChain),
  rival: blocks.find(({ holds }) => holds === "Double spend"),
});

/**
 * Counts a block and those that follow it on its longest branch, up to a time.
 * @type {(block: Block, blocks: Block[], time?: number) => number}
 */
export function confirmationsOf(block, blocks, time = Infinity) {
  if (block.found > time) return 0;
  const children = blocks.filter(({ parent }) => blocks[parent] === block);
  return 1 + Math.max(0, ...children.map(child => confirmationsOf(child, blocks, time)));
}
