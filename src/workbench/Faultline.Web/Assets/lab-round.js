// The latest messages between a student's nodes as arrows, in the order of events and not to scale.
import { make, svg } from "./page.js";

/** @typedef {[sent: number, arrived: number, from: string, to: string, name: number, isLost: boolean]} Message */

const [left, top, rowHeight, widthPerMessage, colours] = [36, 14, 40, 30, 5];

/**
 * Gives the drawing and its legend.
 * @param {string[]} nodes
 * @param {{ time: number, messages: Message[], names: string[] }} scene
 * @param {number} width
 */
export function roundOf(nodes, { time, messages, names }, width) {
  const between = messages.filter(([, , from, to]) => from !== to && nodes.includes(from) && nodes.includes(to));
  const kinds = [...new Set(between.map(([, , , , name]) => name))];
  const shown = between.filter(([sent]) => sent <= time).slice(-Math.floor(width / widthPerMessage));
  const moments = [...new Set(shown.flatMap(([sent, arrived]) => [sent, Math.max(sent, arrived)]))]
    .sort((one, other) => one - other);
  const x = (/** @type {number} */ moment) => left + (width - left) * moments.indexOf(moment) / moments.length;
  const y = (/** @type {string} */ node) => top + rowHeight * nodes.indexOf(node);
  const colourOf = (/** @type {number} */ name) => `way-${kinds.indexOf(name) % colours}`;

  const drawing = svg("svg", { width, height: y(nodes[nodes.length - 1]) + top, role: "presentation" });
  for (const node of nodes) {
    drawing.append(svg("text", { x: 0, y: y(node) + 4 }, node),
      svg("line", { x1: left - 10, x2: width, y1: y(node), y2: y(node), class: "life" }));
  }
  for (const [sent, arrived, from, to, name, isLost] of shown) {
    const [x1, y1] = [x(sent), y(from)];
    const [dx, dy] = [Math.max(12, x(Math.max(sent, arrived)) - x1), y(to) - y1];
    const hasArrived = !isLost && arrived >= 0 && arrived <= time;
    const way = hasArrived ? 1 : 0.6;
    const [x2, y2] = [x1 + way * dx, y1 + way * dy];
    const transform = `translate(${x2},${y2}) rotate(${Math.atan2(dy, dx) * 180 / Math.PI})`;
    drawing.append(svg("line", { x1, y1, x2, y2, class: `way ${colourOf(name)}${hasArrived ? "" : " open"}` }),
      isLost ? svg("text", { x: x2 - 6, y: y2 + 6, class: "lost" }, "×")
        : svg("path", { d: "M0,0 l-10,-4 v8 z", transform, class: `head ${colourOf(name)}` }));
  }
  const legend = kinds.map(name => make("span", { className: `owner ${colourOf(name)}` }, names[name]));
  return [drawing, make("p", { className: "legend" }, ...kinds.length > 0 ? legend : ["No node writes to another."])];
}
