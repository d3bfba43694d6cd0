// The reader sets a target for two runs, and watches them spend its error budget.
import { shareOf } from "./answers.js";
import { did, found, lesson } from "./lesson.js";
import { make, show, span } from "./page.js";

const targets = [95, 99, 99.9, 99.99];
const agreed = 90;
const month = 30 * 24 * 3600;

const failuresIn = answers => answers.filter(({ kind }) => kind === "none").length;

// The epsilon keeps 0.1% of 3,000 from being 2.
const allowedIn = (answers, target) => Math.floor(answers.length * (100 - target) / 100 + 1e-9);
const spentOf = (failures, answers, target) =>
  `${Math.round(1e4 * failures / (answers.length * (100 - target))).toLocaleString("en")}%`;

export class Budget {
  constructor(element) {
    this.choice = make("select", { id: "target" }, new Option("choose", ""),
      ...targets.map(target => new Option(`${target}%`, target)));
    [this.downtime, this.meters] = [make("span"), make("div", { className: "halves" })];
    this.choice.addEventListener("change", () => this.open(this.sides));
    element.replaceChildren(make("p", {}, make("label", {}, make("b", {}, "Your SLO: "), this.choice,
      " of all operations are answered within 1 s. "), this.downtime), this.meters);
  }

  open(sides) {
    const target = this.target = Number(this.choice.value);
    this.sides = sides;
    const downtime = span(month * (100 - target) / 100);
    this.downtime.textContent = target ? `That allows ${downtime} of downtime in a month.` : "";
    if (target) {
      // The answer has the figures of one length of the faults that the first run copes with,
      // and of one that is too much.
      const isOverspent = failuresIn(sides[0].answers) > allowedIn(sides[0].answers, target);
      const [owner, [fault]] = [isOverspent ? "over" : "kept", sides[0].run.faults];
      if (fault) {
        found(owner, { target: `${target}%`, downtime, length: span(fault.end - fault.start) });
        sides.forEach(({ answers }, place) => found(`${owner}.${["first", "second"][place]}`,
          { share: shareOf(answers), spent: spentOf(failuresIn(answers), answers, target) }));
      }
      did("target");
      if (isOverspent) did("overspent");
    }
    this.draw(this.time ?? 0);
  }

  draw(time) {
    const { sides, target } = this;
    this.time = time;
    const rows = sides.map(({ run, answers }) => {
      const past = answers.filter(({ asked }) => asked <= time);
      const [failures, allowed] = [failuresIn(past), allowedIn(answers, target)];
      const soFar = time < run.seconds ? " so far" : "";
      return { failures, allowed, soFar, share: shareOf(past), spent: spentOf(failures, answers, target),
        isRefunded: failures > allowedIn(answers, agreed) };
    });
    const judged = (isBad, bad, good) => make("dd", { className: isBad ? "wrong" : "right" }, isBad ? bad : good);
    show(this.meters, JSON.stringify([target, rows]),
      () => rows.map(({ failures, allowed, soFar, share, spent, isRefunded }, place) => make("div", {},
      make("h2", {}, lesson.titles[place]),
      make("dl", { className: "known" },
        make("dt", {}, "SLI, measured"), make("dd", { className: "sli" }, `${share} in time`),
        make("dt", {}, "SLO, your target"), target
          ? judged(failures > allowed, `${target}%: missed`, `${target}%: met${soFar}`)
          : make("dd", {}, "none yet"),
        make("dt", {}, "SLA, the contract"),
        judged(isRefunded, `${agreed}%: broken, you pay`, `${agreed}%: kept${soFar}`)),
      ...target ? [
        make("div", { className: `meter ${failures > allowed ? "wrong" : "right"}` },
          make("i", { style: `width: ${Math.min(100, 100 * failures / (allowed || 1))}%` })),
        make("p", { className: "spent" }, make("b", {}, `${spent} of the error budget spent`),
          `: ${failures.toLocaleString("en")} operations failed, and the SLO allows ${allowed}.`)] : [])));
  }
}
