// The fate of a write, as cards in the order of time: the write, the faults around it, and the read after them.
import { clock, make, show, span } from "./page.js";
import { faultWordsOf } from "./story.js";

const titles = { "partial-partition": "Cut off", crash: "Crash", "power-loss": "Power outage" };

export class Loss {
  constructor(element, { run, answers }) {
    const [write, read] = ["write", "read"].map(what => answers.findLast(one => one.what === what));
    const isLost = read.kind === "old";
    const reply = write.isAnswered ? `The store confirms it after ${span(write.ended - write.asked)}.`
      : "The store never confirms it.";

    // Each has its time and title, and gives its text at a time.
    const cards = [
      ...run.faults.map((fault, place) =>
        [fault.start, titles[fault.kind], () => `${clock(fault.start, 2)}: ${faultWordsOf(run, place)[0]}`]),
      [write.asked, "Write", time => `${clock(write.asked, 2)}: ${write.client} writes "${write.value}". `
        + (time < write.ended ? "It waits." : reply)],
      [read.ended, isLost ? "The write is gone" : "Nothing is lost", () =>
        `${clock(read.ended, 2)}: ${read.client} ${read.isAnswered ? `reads "${read.value}"` : "gets no answer"}.`,
      isLost ? "wrong" : "right"],
    ];
    Object.assign(this, { element, cards: cards.sort(([one], [other]) => one - other) });
  }

  draw({ time }) {
    const cards = this.cards.map(([at, title, text, style = ""]) => at <= time + 1e-6 && [title, text(time), style]);
    show(this.element, `${cards}`, () => [make("ol", { className: "cards-in-order" }, ...cards.map(card => card
      ? make("li", { className: card[2] }, make("b", {}, card[0]), make("span", {}, card[1]))
      : make("li", { className: "later" }, "?")))]);
  }
}
