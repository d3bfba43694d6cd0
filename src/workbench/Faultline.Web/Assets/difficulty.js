// The time between blocks and the difficulty, for each period between two adjustments of the difficulty.
import { found } from "./lesson.js";
import { make, span } from "./page.js";

/** @import { Block, Run } from "./types.js" */

/** The time between blocks at which the network aims, in seconds. */
const target = 600;

/**
 * @param {HTMLElement} element
 * @param {Run} run
 * @param {{ blocks: Block[] }} tree
 */
export function showDifficulty(element, run, { blocks }) {
  const { retarget, shock, "shock-at": shockAt } = run.scenario.options;
  const length = Number(retarget);
  const chain = blocks.filter(block => block.isInChain);

  // The first block of the chain has the height 1, and an adjustment takes effect at each multiple of the length.
  const periods = Array.from({ length: Math.floor((chain.length + 1) / length) }, (_, place) => {
    const own = chain.slice(Math.max(0, place * length - 1), (place + 1) * length - 1);
    const [from, until] = [chain[place * length - 2]?.found ?? 0, own[own.length - 1].found];
    return { interval: (until - from) / own.length, difficulty: own[0].work / chain[0].work,
      isCrowded: Number(shock) > 1000 && (from + until) / 2 > Number(shockAt) };
  });
  const [rush, last] = [periods.find(period => period.isCrowded), periods[periods.length - 1]];
  const times = (/** @type {number} */ factor) => `${factor.toFixed(1)}×`;
  if (rush) {
    found("", { rush: span(rush.interval), after: span(last.interval), difficulty: last.difficulty.toFixed(1) }, run);
  }

  /** @type {(name: "interval" | "difficulty", words: (value: number) => string, wanted?: number) => HTMLElement} */
  const chartOf = (name, words, wanted) => {
    const most = Math.max(wanted ?? 0, ...periods.map(period => period[name]));
    return make("div", { className: "columns" },
      ...periods.map(period => make("i",
        { className: `side-${Number(period.isCrowded)}`, style: `height: ${100 * period[name] / most}%` },
        make("b", {}, words(period[name])))),
      ...wanted ? [make("hr", { style: `bottom: ${100 * wanted / most}%` })] : []);
  };
  element.replaceChildren(
    make("h2", {}, "Minutes between blocks. The dashed line is the target"),
    chartOf("interval", seconds => (seconds / 60).toFixed(1), target),
    make("h2", {}, "Difficulty: the work that a block needs"), chartOf("difficulty", times),
    make("p", { className: "legend" }, `Each column is a period of ${length} blocks. `,
      make("span", { className: "owner owner-0" }, "before"), " ",
      make("span", { className: "owner owner-1" }, "after more miners have joined")));
}
