// How long two runs take to confirm a write, as two numbers and on one scale.
import { found, lesson } from "./lesson.js";
import { make, show, span } from "./page.js";

// A node of a block chain answers reads at once, from old blocks. They would flatter it.
function measure(all, time) {
  const answers = all.filter(({ what }) => what !== "read");
  const waits = answers.filter(one => one.isAnswered && one.ended <= time).map(one => one.ended - one.asked)
    .sort((one, other) => one - other);
  return { median: waits[Math.floor(waits.length / 2)], count: waits.length };
}

const ratioOf = ([one, other]) => Number((other.median / one.median).toPrecision(2)).toLocaleString("en");

export class Latencies {
  // Clients always wait for a block chain, which is no event.
  isQuiet = true;

  title = "The typical time until a write is confirmed";
  marks = [[0.001, "1 ms"], [1, "1 s"], [60, "1 min"], [3600, "1 h"]];

  constructor(element) { this.element = element; }

  // The place of a time on the scale, from 0 to 1.
  placeOf(seconds) { return Math.max(0, Math.min(1, Math.log10(seconds / 3e-4) / 8.3)); }

  verdictOf(both) { return `The block chain takes ${ratioOf(both)} times as long.`; }

  open(sides) {
    this.sides = sides;
    const all = sides.map(({ run, answers }) => measure(answers, run.seconds));
    all.forEach(({ median, count }, place) => {
      if (count > 0) found(["first", "second"][place], { median: span(median) }, sides[place].run);
    });
  }

  draw(time) {
    const all = this.sides.map(({ answers }) => measure(answers, time));
    const placeOf = seconds => `${100 * this.placeOf(seconds)}%`;
    const missing = time < this.sides[0].run.seconds ? "waiting" : "never";
    show(this.element, `${missing} ${all.map(({ median }) => median)}`, () => [
      make("h2", {}, this.title),
      make("div", { className: "halves times" }, ...all.map(({ median }, place) => make("div", {},
        make("p", {}, lesson.titles[place]), make("strong", {}, median ? span(median) : missing)))),
      ...all.map(({ median }, place) => make("div", { className: `meter side-${place}` },
        make("i", { style: `width: ${median ? placeOf(median) : 0}` }))),
      make("p", { className: "scale" },
        ...this.marks.map(([seconds, words]) => make("span", { style: `left: ${placeOf(seconds)}` }, words))),
      make("p", { className: "ratio" },
        all.every(({ median }) => median) ? this.verdictOf(all) : "")]);
  }
}
