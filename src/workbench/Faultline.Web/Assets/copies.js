// The reader writes a word, and watches its copies and the timers by which the nodes notice a silent leader.
import { sampleAt, samplesOf } from "./facts.js";
import { crowdEventsOf, operationEventsOf } from "./story.js";

/** @import { Sample } from "./facts.js" */
/** @import { Run, Shown, StoryEvent } from "./types.js" */

export class Copies {
  /** @param {Run} run */
  static load = run => samplesOf(run, "Election timer", 600);

  /**
   * @param {HTMLElement} element
   * @param {Shown} shown
   * @param {Sample[]} timers
   */
  constructor(element, { run, answers }, timers) {
    element.hidden = true;
    this.nodes = run.nodes;

    // A node words it as "120 ms left".
    this.timers = timers.map(({ time, values }) => ({ time, left: values.map(value => parseFloat(value) || 0) }));
    this.full = Math.max(1, ...this.timers.flatMap(({ left }) => left));

    /** @type {StoryEvent[]} */
    this.events = [...crowdEventsOf(run, answers), ...operationEventsOf(answers.filter(one => one.what === "write"))];
  }

  /** @param {{ time: number }} scene */
  draw({ time }) {
    const { left } = sampleAt(this.timers, time);
    return { says: null, timers: new Map(this.nodes.map((node, place) => [node, left[place] / this.full])) };
  }
}
