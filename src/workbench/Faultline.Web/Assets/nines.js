// What more machines buy and cost, if each of them is down for a tenth of the time.
import { shareOf } from "./answers.js";
import { found } from "./lesson.js";
import { make, span } from "./page.js";

/** @import { Shown } from "./types.js" */

/** In each period, each machine is down once. In seconds. */
const [period, outage] = [40, 4];

const month = 30 * 24 * 3600;

/** The rows of the runs so far, by their numbers of machines. @type {Map<number, HTMLElement>} */
const rows = new Map();

/**
 * The chance that a majority is down, by the binomial distribution. A run of minutes is too short to measure it.
 * @param {number} machines
 */
function chanceOfOutage(machines) {
  const down = outage / period;
  let [chance, ways] = [0, 1];
  for (let running = 0; running <= machines / 2; running++) {
    chance += ways * (1 - down) ** running * down ** (machines - running);
    ways *= (machines - running) / (running + 1);
  }
  return chance;
}

export class Nines {
  hidesLeaders = true;

  /**
   * Adds the outages, at times that are random but the same in every run, and independent from machine to machine.
   * @param {{ nodes: string, for: string }} scenario
   */
  static prepare(scenario) {
    // The generator of Park and Miller.
    let state = 2026;
    const random = () => (state = state * 48271 % 2147483647) / 2147483647;
    const faults = [];
    for (let node = 1; node <= Number(scenario.nodes); node++) {
      for (let from = 0; from < parseFloat(scenario.for); from += period) {
        const start = from + Math.round(10 * random() * (period - outage)) / 10;
        faults.push({ kind: "crash", start: `${start}s`, end: `${(start + outage).toFixed(1)}s`, nodes: [`n${node}`] });
      }
    }
    return { ...scenario, faults };
  }

  /**
   * @param {HTMLElement} element
   * @param {Shown} shown
   */
  constructor(element, { run, outcome, answers }) {
    const failed = chanceOfOutage(run.nodes.length);
    const cost = Math.round(outcome.messages / answers.length);
    found("", { cost }, run);

    /** @type {(name: string, cells: (string | number)[]) => HTMLElement} */
    const rowOf = (name, cells) => make("tr", {}, ...cells.map(cell => make(name, { className: "number" }, `${cell}`)));
    const expected = `${(100 - 100 * failed).toFixed(1)}%`;
    rows.set(run.nodes.length, rowOf("td", [run.nodes.length, shareOf(answers), expected, span(failed * month), cost]));
    for (const [machines, row] of rows) row.className = machines === run.nodes.length ? "chosen" : "";
    element.replaceChildren(make("table", { className: "nines" },
      make("thead", {}, rowOf("th",
        ["Machines", "In time, in this run", "Expected uptime", "Down in a month", "Messages per operation"])),
      make("tbody", {}, ...[...rows].sort(([one], [other]) => one - other).map(([, row]) => row))));
  }

  draw() { }
}
