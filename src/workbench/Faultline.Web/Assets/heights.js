// The length of the chain that each miner has, inside its circle.
import { contentsOf, keptWhileDown, sampleAt, samplesOf } from "./facts.js";
import { found } from "./lesson.js";
import { countOf } from "./page.js";

/** @import { Sample } from "./facts.js" */
/** @import { Run, Shown, StoryEvent } from "./types.js" */

/** @param {Sample} sample */
const longestIn = ({ values }) => Math.max(...values.map(Number));

export class Heights {
  /** @param {Run} run */
  static load = run => samplesOf(run, "Chain", 480);

  /**
   * @param {HTMLElement} element
   * @param {Shown} shown
   * @param {Sample[]} chains
   */
  constructor(element, { run }, chains) {
    element.hidden = true;
    this.nodes = run.nodes;

    // A node words it as "12 blocks".
    this.samples = keptWhileDown(chains)
      .map(({ time, values }) => ({ time, values: values.map(value => value.split(" ")[0]) }));

    /** @type {StoryEvent[]} */
    this.events = this.samples.slice(1).filter((sample, place) => longestIn(sample) > longestIn(this.samples[place]))
      .map(sample => ({ time: sample.time, text: `The chain grows to ${countOf(longestIn(sample), "block")}.` }));
    const fault = run.faults.at(-1);
    if (!fault) return;
    const [before, after] = [fault.start, fault.end].map(time => longestIn(sampleAt(this.samples, time)));
    found("", { meanwhile: countOf(after - before, "block") }, run);
  }

  /** @param {{ time: number }} scene */
  draw({ time }) {
    const sample = sampleAt(this.samples, time);

    // Clients always wait for a block chain, which is no news.
    return { values: contentsOf(this.nodes, sample.values, String(longestIn(sample))), pulses: new Map() };
  }
}
