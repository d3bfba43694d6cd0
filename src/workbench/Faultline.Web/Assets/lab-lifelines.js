// A failing run as a diagram: a line for each node, and the events from top to bottom, not to scale.
import { clock, make, svg } from "./page.js";

/** @typedef {{ to: string, isLost: boolean, arrivals: number[] }} Way */

/**
 * @typedef {object} Row
 * @property {"request" | "response" | "message" | "down" | "up"} kind
 * @property {number} time
 * @property {string} node
 * @property {string} text
 * @property {string | null} type The type of a message.
 * @property {boolean} isWrong
 * @property {boolean} isEarly Whether it left before its write was durable.
 * @property {Way[]} ways
 */

const [left, right, top, rowHeight, arrivalHeight, leastWidth, colours] = [110, 50, 30, 25, 7, 860, 5];
const earlyWords = "⚠ left before its write was durable";

/**
 * Gives each row a height of its own, and each arrival a small one.
 * @param {Row[]} rows
 */
function arrange(rows) {
  const arrivals = [...new Set(rows.flatMap(({ ways }) => ways.flatMap(way => way.arrivals)))];
  const moments = [...arrivals.map(time => ({ time, row: null })), ...rows.map(row => ({ time: row.time, row }))]
    .sort((one, other) => one.time - other.time);
  let y = top;
  return moments.map(({ time, row }) => {
    y += !row ? arrivalHeight : row.isEarly ? rowHeight + 15 : rowHeight;
    return { time, row, y };
  });
}

export class Lifelines {
  /**
   * @param {HTMLElement} element
   * @param {string[]} nodes
   * @param {{ rows: Row[], omitted: number }} run
   */
  constructor(element, nodes, { rows, omitted }) {
    this.nodes = nodes;
    this.width = Math.max(leastWidth, element.clientWidth);
    this.moments = arrange(rows);
    this.types = [...new Set(rows.map(({ type }) => type).filter(Boolean))];
    this.bottom = (this.moments.at(-1)?.y ?? top) + rowHeight;
    this.now = svg("line", { x1: 0, x2: this.width, class: "now" });
    const placed = this.moments.flatMap(({ row, y }) => row ? [{ row, y }] : []);
    element.append(svg("svg", { width: this.width, height: this.bottom },
      ...nodes.flatMap(node => this.lifeline(node)),
      this.now,
      ...placed.flatMap(({ row, y }) => row.kind === "down" ? this.outage(row, y, placed) : []),
      ...placed.flatMap(({ row, y }) => row.ways.flatMap(way => this.arrows(row, y, way))),
      ...placed.flatMap(({ row, y }) => this.label(row, y))));
    if (omitted > 0) {
      const words = `${omitted} events far from the requests and faults are left out. log.txt has them all.`;
      element.after(make("p", { className: "note" }, words));
    }
  }

  /** @param {number} time */
  show(time) {
    const y = (this.moments.findLast(moment => moment.time <= time + 1e-7)?.y ?? top) + 5;
    for (const end of ["y1", "y2"]) this.now.setAttribute(end, y);
  }

  /** @param {string} node */
  x(node) {
    return left + (this.width - left - right) * this.nodes.indexOf(node) / Math.max(1, this.nodes.length - 1);
  }

  /** @param {Row} row */
  colour({ type }) {
    return `way-${this.types.indexOf(type) % colours}`;
  }

  /** @param {string} node */
  lifeline(node) {
    const x = this.x(node);
    return [svg("text", { x, y: 16, class: "node" }, node),
      svg("line", { x1: x, x2: x, y1: 24, y2: this.bottom, class: "life" })];
  }

  /** @type {(row: Row, y: number, placed: { row: Row, y: number }[]) => SVGElement[]} */
  outage({ node }, y, placed) {
    const end = placed.find(later => later.y > y && later.row.node === node && later.row.kind === "up");
    return [svg("rect", { x: this.x(node) - 6, y, width: 12, height: (end?.y ?? this.bottom) - y, class: "outage" })];
  }

  /**
   * A message that never arrives ends before its receiver. One that is duplicated has two arrows.
   * @type {(row: Row, y: number, way: Way) => SVGElement[]}
   */
  arrows(row, y1, { to, isLost, arrivals }) {
    const [x1, x2] = [this.x(row.node), this.x(to)];
    const style = `way ${this.colour(row)}${row.isEarly ? " early" : ""}`;
    if (arrivals.length === 0) {
      const [x, y] = [x2 - Math.sign(x2 - x1) * 40, y1 + 5];
      return [svg("line", { x1, y1, x2: x, y2: y, class: `${style} open` }),
        ...isLost ? [svg("text", { x: x - 6, y: y + 6, class: "lost" }, "×")] : []];
    }
    return arrivals.flatMap((time, copy) => {
      const y2 = (this.moments.find(moment => !moment.row && moment.time === time)?.y ?? y1) + 7 * copy;
      const transform = `translate(${x2},${y2}) rotate(${Math.atan2(y2 - y1, x2 - x1) * 180 / Math.PI})`;
      return [svg("line", { x1, y1, x2, y2, class: style }),
        svg("path", { d: "M0,0 l-11,-4 v8 z", transform, class: `head ${this.colour(row)}` })];
    });
  }

  /** @type {(row: Row, y: number) => SVGElement[]} */
  label(row, y) {
    const x = this.x(row.node);
    const isOnLeft = this.nodes.indexOf(row.node) > (this.nodes.length - 1) / 2;
    const place = { x: x + (isOnLeft ? -12 : 12), "text-anchor": isOnLeft ? "end" : "start" };
    const baseline = row.kind === "message" ? y - 4 : y + 4;
    const copies = row.ways.some(({ arrivals }) => arrivals.length > 1) ? " (arrives twice)" : "";
    const text = row.kind === "request" ? `asked: ${row.text}` : `${row.text}${copies}`;
    const style = `${row.kind}${row.isWrong ? " wrong" : ""}`;
    return [
      svg("text", { x: 0, y: y + 4, class: "small" }, clock(row.time, 3)),
      svg("circle", { cx: x, cy: y, r: row.kind === "message" ? 3 : 5, class: style }),
      svg("text", { ...place, y: baseline, class: `said ${style}` }, row.isWrong ? `${text} (wrong)` : text),
      ...row.isEarly ? [svg("text", { ...place, y: baseline - 15, class: "said early" }, earlyWords)] : [],
    ];
  }
}
