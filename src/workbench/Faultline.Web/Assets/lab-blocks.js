// The blocks of a lab as a tree, with the work of each chain and the nodes that follow it.
import { svg } from "./page.js";

/** @typedef {{ name: string, parent: string, work: number, flaw: string | null }} LabBlock */
/** @typedef {{ node: string, value: string, isWrong: boolean }} Tip */
/** @typedef {LabBlock & { before: Box | null, x: number, y: number, total: number, ownsName: boolean }} Box */

const [width, height, columnWidth, rowHeight] = [70, 38, 86, 60];

/**
 * Gives each block a column and a row. A block without a known parent begins a tree of its own.
 * @param {LabBlock[]} submitted
 */
function arrange(submitted) {
  const genesis = { name: "genesis", parent: "", work: 0, flaw: null };

  // A forged block can claim the name of a real one, which then keeps the children and the followers.
  const blocks = [genesis, ...new Map(submitted.map(block => [JSON.stringify(block), block])).values()];
  const named = new Map([...blocks, ...blocks.filter(({ flaw }) => !flaw)].map(block => [block.name, block]));
  const childrenOf = Map.groupBy(blocks, ({ parent }) => named.get(parent));

  /** @type {Box[]} */
  const boxes = [];
  let row = 0;

  /** @type {(block: LabBlock, before: Box | null) => void} */
  const place = (block, before) => {
    const box = { ...block, before, x: before ? before.x + columnWidth : 2, y: 4 + row * rowHeight,
      total: block.work + (before?.total ?? 0), ownsName: named.get(block.name) === block };
    boxes.push(box);
    if (!childrenOf.has(block)) row++;
    for (const child of childrenOf.get(block) ?? []) place(child, box);
  };
  for (const root of childrenOf.get(undefined) ?? []) place(root, null);
  return boxes;
}

/** @type {(blocks: LabBlock[], tips: Tip[]) => SVGElement} */
export function blockTreeOf(blocks, tips) {
  const boxes = arrange(blocks);
  const drawing = svg("svg", {
    width: Math.max(...boxes.map(({ x }) => x)) + columnWidth, height: boxes[boxes.length - 1].y + rowHeight,
    "text-anchor": "middle",
  });
  for (const { name, flaw, total, before, ownsName, x, y } of boxes) {
    const followers = tips.filter(({ value }) => ownsName && value === name);
    const style = followers.some(({ isWrong }) => isWrong) ? "followers wrong" : "followers";
    const middle = x + width / 2;
    if (before) {
      const d = `M${x},${y + height / 2} h-8 V${before.y + height / 2} H${before.x + width}`;
      drawing.append(svg("path", { d, class: "link" }));
    }
    drawing.append(svg("g", { class: `block kind-${flaw ? "refused" : followers.length > 0 ? "first" : "plain"}` },
      svg("title", {}, flaw ?? "valid"),
      svg("rect", { x, y, width, height, rx: 5 }),
      svg("text", { x: middle, y: y + 16 }, name),
      svg("text", { x: middle, y: y + 31 }, flaw ? "invalid" : `work ${total}`),
      svg("text", { x: middle, y: y + height + 14, class: style }, followers.map(({ node }) => node).join(" "))));
  }
  return drawing;
}
