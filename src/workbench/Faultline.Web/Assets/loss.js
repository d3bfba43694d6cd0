// The fate of a write in three steps: its confirmation, the faults around it, and the read after them.
import { clock, make, show, span } from "./page.js";
import { faultEventsOf } from "./story.js";

export class Loss {
  constructor(element, { run, answers }) {
    const [write, read] = ["write", "read"].map(what => answers.findLast(one => one.what === what));
    const isLost = read.kind === "old";
    const faults = faultEventsOf(run).filter(({ time }) => time < read.asked);
    const steps = [
      [write.ended, write.isAnswered ? "Confirmed" : "Not confirmed",
        `${write.client} writes "${write.value}". `
        + (write.isAnswered ? `The store says yes after ${span(write.ended - write.asked)}.` : "No answer comes.")],
      [faults.at(-1)?.time ?? 0, isLost ? "The only copy is lost" : "The leader fails",
        faults.map(({ text }) => text).join(" ")],
      [read.ended, isLost ? "Read: the write is gone" : "Read: nothing is lost", read.isAnswered
        ? `${read.client} reads "${read.value}".`
        : `${read.client} gets no answer.`, isLost ? "wrong" : "right"],
    ];
    Object.assign(this, { element, steps: steps.sort(([one], [other]) => one - other) });
  }

  draw({ time }) {
    const passed = this.steps.filter(([at]) => at <= time + 1e-6).length;
    show(this.element, `${passed} ${this.steps}`, () =>
      [make("ol", { className: "three" }, ...this.steps.map(([at, title, text, style = ""], place) => place < passed
      ? make("li", { className: style }, make("b", {}, title), make("span", {}, `${clock(at, 2)}: ${text}`))
      : make("li", { className: "later" }, "?")))]);
  }
}
