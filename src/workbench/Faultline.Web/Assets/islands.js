// The two sides of a partition as islands, each with its own nodes and clients.

/** @typedef {import("./types.js").Point} Point */

/** The number of corners of a shore. */
const corners = 72;

/**
 * @param {string[][]} sides The hosts of the left and of the right island.
 * @param {string[]} nodes
 * @param {number} width
 * @param {number} height
 * @returns {{ places: Map<string, Point>, shores: Point[][] }}
 */
export function islandsOf(sides, nodes, width, height) {
  const strait = Math.min(24, width / 40);
  const size = Math.min(width / 2 - strait, 1.1 * height);

  /** @type {Map<string, Point>} */
  const places = new Map();
  const shores = sides.map((hosts, side) => {
    /** @type {(outwards: number, down: number) => Point} */
    const point = (outwards, down) => [width / 2 + (side ? 1 : -1) * (strait + size * outwards), height * (0.5 + down)];

    /** @type {(some: string[], wide: number, high: number, widestStep: number) => void} */
    const onArc = (some, wide, high, widestStep) => some.forEach((host, place) => {
      const angle = (place - (some.length - 1) / 2) * Math.min(widestStep, 2.4 / Math.max(1, some.length - 1));
      places.set(host, point(0.08 + wide * Math.cos(angle), high * Math.sin(angle)));
    });
    onArc(hosts.filter(host => nodes.includes(host)), 0.38, 0.33, 1.1);
    onArc(hosts.filter(host => !nodes.includes(host)), 0.8, 0.46, 0.55);

    // A superellipse: a box with round corners.
    const bulged = (/** @type {number} */ part) => Math.sign(part) * Math.abs(part) ** 0.3 / 2;
    return Array.from({ length: corners }, (_, corner) => 2 * Math.PI * corner / corners)
      .map(angle => point(0.5 + bulged(Math.cos(angle)), 0.96 * bulged(Math.sin(angle))));
  });
  return { places, shores };
}
