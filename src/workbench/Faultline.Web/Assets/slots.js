// The log of each node, as a row of numbered slots.
import { keptWhileDown, sampleAt, samplesOf } from "./facts.js";
import { make, show } from "./page.js";

/** @import { Sample } from "./facts.js" */
/** @import { Run, Shown } from "./types.js" */

/**
 * @param {string} node
 * @param {string} fact The number of decided slots, and then of those that are only accepted.
 */
function rowOf(node, fact) {
  const [decided = 0, accepted = 0] = fact.match(/\d+/g)?.map(Number) ?? [];
  const slots = Array.from({ length: decided + accepted }, (_, slot) =>
    make("i", { className: slot < decided ? "" : "open" }, String(slot + 1)));
  return make("div", { className: "packets slots" }, make("b", {}, node), ...slots);
}

export class Slots {
  /** @param {Run} run */
  static load = run => samplesOf(run, "Log", 600);

  /**
   * @param {HTMLElement} element
   * @param {Shown} shown
   * @param {Sample[]} logs
   */
  constructor(element, { run }, logs) {
    this.element = element;
    this.nodes = run.nodes;
    this.samples = keptWhileDown(logs);
    this.events = [{ time: 0, text: "The run begins." }];
  }

  /** @param {{ time: number }} scene */
  draw({ time }) {
    const { values } = sampleAt(this.samples, time);
    show(this.element, `${values}`, () => [
      ...this.nodes.map((node, place) => rowOf(node, values[place])),
      make("p", { className: "note" }, "The log of each node. A dashed slot is accepted, but not known to be chosen."),
    ]);
  }
}
