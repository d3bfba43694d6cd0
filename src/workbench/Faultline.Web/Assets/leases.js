// The leases that leaders believe to hold: as a ring around each, and as a band above the bar of time.
import { sampleAt, samplesOf } from "./facts.js";
import { found } from "./lesson.js";
import { $, make, show, span } from "./page.js";
import { operationEventsOf } from "./story.js";

// A node words it as "held for 120 ms more", by its own clock.
const leftOf = fact => Number(fact.match(/^held for ([\d.]+) ms/)?.[1] ?? 0);

export class Leases {
  static load = run => samplesOf(run, "Lease", 800);

  constructor(element, { run, answers }, loaded) {
    const samples = loaded.map(({ time, values }) => ({ time, left: values.map(leftOf) }));
    const step = samples[1].time - samples[0].time;
    const cut = run.faults.find(({ kind }) => kind === "partition").start;
    const holder = samples.findLast(({ time }) => time <= cut).left.findIndex(left => left > 0);
    const over = samples.find(({ time, left }) => time > cut && !(left[holder] > 0));
    const double = samples.filter(isDouble);
    Object.assign(this, { element, run, samples, full: Math.max(...samples.flatMap(({ left }) => left)) });
    $("#bar").before(element);
    this.events = [
      ...operationEventsOf(answers),
      ...over ? [{ time: over.time, text: `By the clock of ${run.nodes[holder]}, its lease ends.` }] : [],
      ...double.slice(0, 1).map(({ time }) => ({ time, text: "Two nodes believe that they hold the lease." })),
    ];
    if (over) found("", { lease: span(over.time - cut), overlap: span(double.length * step) }, run);
  }

  draw({ time }) {
    const { element, run, samples, full } = this;
    const passed = samples.filter(sample => sample.time <= time);
    const band = (node, place) => {
      const colours = passed.map(sample => !(sample.left[place] > 0) ? "transparent"
        : isDouble(sample) ? "var(--broken)" : "var(--held)");
      const stops = [...colours, "transparent"].flatMap((colour, at) => colour === colours[at - 1] ? []
        : [colours[at - 1] ?? colour, colour].map(one => `${one} ${100 * at / samples.length}%`));
      return make("i", { style: `background-image: linear-gradient(90deg, ${stops})` }, make("span", {}, node));
    };
    show(element, `${run.run} ${passed.length}`, () => [
      make("p", { className: "note" }, "Who believes that it holds the lease. Red: two at once."),
      make("div", { className: "bands leases" }, ...run.nodes.map(band))]);
    const { left } = sampleAt(samples, time);
    return { leases: new Map(run.nodes.map((node, place) => [node, left[place] / full])) };
  }
}

const isDouble = ({ left }) => left.filter(one => one > 0).length > 1;
