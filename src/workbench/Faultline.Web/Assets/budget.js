// The reader sets a target for a month, and watches restarts spend its error budget. Many seeds of the two runs
// measure what one restart of each machine costs. The month has as many as the slider says, and no other trouble.
import { did, found, lesson } from "./lesson.js";
import { countOf, make, show, span } from "./page.js";
import { ask } from "./player.js";

const targets = [99.9, 99.99, 99.999];
const frequencies = [1, 2, 4, 10, 30, 60, 120, 360, 720, 1440];
const month = 30 * 24 * 3600;

// The mean number of operations that have failed by a time.
const failuresOf = ({ loaded: { failures, seeds } }, time = Infinity) =>
  failures.filter(wanted => wanted <= time).length / seeds;
const meanText = failures => failures.toLocaleString("en", { maximumSignificantDigits: 3 });

// A contract asks for one nine less.
const agreedFor = target => Number((100 - 10 * (100 - target)).toFixed(3));

// The share of the month's operations that fail, in percent, if each round of restarts fails so many.
const lossOf = ({ loaded: { rate } }, failures, restarts) => 100 * restarts * failures / (rate * month);
const shareOf = loss => `${Math.floor(1e4 * (100 - loss)) / 1e4}%`;
const spentOf = (loss, target) => `${Number((100 * loss / (100 - target)).toPrecision(3)).toLocaleString("en")}%`;

export class Budget {
  static load = run => ask(`/runs/${run.run}/availability`);

  constructor(element) {
    this.choice = make("select", { id: "target" }, new Option("choose", ""),
      ...targets.map(target => new Option(`${target}%`, target)));
    this.slider = make("input", { type: "range", id: "restarts", max: frequencies.length - 1, value: 0 });
    [this.downtime, this.count, this.meters] = [make("span"), make("b"), make("div", { className: "halves" })];
    for (const control of [this.choice, this.slider]) control.addEventListener("input", () => this.open(this.sides));
    element.replaceChildren(make("div", { className: "terms" },
      make("p", {}, make("label", {}, make("b", {}, "Your SLO: "), this.choice,
        " of a month's operations are answered within 1 s. "), this.downtime),
      make("label", { className: "dial" }, make("span", {}, "Restarts of each machine"), this.slider, this.count)),
    this.meters);
  }

  open(sides) {
    const [target, restarts] = [Number(this.choice.value), frequencies[this.slider.value]];
    Object.assign(this, { sides, target, restarts });
    const downtime = span(month * (100 - target) / 100);
    this.downtime.textContent = target ? `That allows ${downtime} of downtime.` : "";
    this.slider.ariaValueText = this.count.textContent = `${restarts.toLocaleString("en")} in a month`;
    sides.forEach((side, place) => found(["first", "second"][place],
      { failures: meanText(failuresOf(side)) }, side.run));
    if (target) {
      found("", { target: `${target}%`, downtime, restarts: countOf(restarts, "restart") }, sides[0].run);
      const losses = sides.map(side => lossOf(side, failuresOf(side), restarts));
      sides.forEach(({ run }, place) => found(["first", "second"][place],
        { sli: shareOf(losses[place]), spent: spentOf(losses[place], target) }, run));
      did("target");
      if (restarts > 1 && losses.some(loss => loss > 100 - target)) did("overspent");
    }
    this.draw(this.time ?? 0);
  }

  draw(time) {
    const { sides, target, restarts } = this;
    this.time = time;
    const rows = sides.map(side => {
      const failures = failuresOf(side, time);
      return { failures, loss: lossOf(side, failures, restarts), soFar: time < side.run.seconds ? " so far" : "" };
    });
    const judged = (loss, share, bad, good) => !target ? make("dd", {}, "none yet")
      : make("dd", { className: loss > 100 - share ? "wrong" : "right" },
        `${share}%: ${loss > 100 - share ? bad : good}`);
    show(this.meters, JSON.stringify([target, restarts, rows]),
      () => rows.map(({ failures, loss, soFar }, place) => make("div", {},
        make("h2", {}, `A month of ${lesson.titles[place].toLowerCase()}`),
        make("dl", { className: "known" },
          make("dt", {}, `SLI, from ${sides[place].loaded.seeds} runs`),
          make("dd", { className: "sli" }, `${shareOf(loss)} in time`),
          make("dt", {}, "SLO, your target"), judged(loss, target, "missed", `met${soFar}`),
          make("dt", {}, "SLA, the contract"), judged(loss, agreedFor(target), "broken, you pay", `kept${soFar}`)),
        ...target ? [
          make("div", { className: `meter ${loss > 100 - target ? "wrong" : "right"}` },
            make("i", { style: `width: ${Math.min(100, 100 * loss / (100 - target))}%` })),
          make("p", { className: "spent" }, make("b", {}, `${spentOf(loss, target)} of the error budget`),
            `: ${restarts.toLocaleString("en")} × ${meanText(failures)} failed operations`)] : [])));
  }
}
