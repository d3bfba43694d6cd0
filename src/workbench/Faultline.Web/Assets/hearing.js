// Two runs as one node hears them. The reader guesses in which one the silent node has crashed.
import { did, found } from "./lesson.js";
import { button, clock, make } from "./page.js";
import { ask } from "./player.js";

const [listener, speaker] = ["n2", "n1"];

export class Hearing {
  static load = run => ask(`/runs/${run.run}/heard?by=${listener}`);

  constructor(element) {
    Object.assign(this,
      { element, order: Math.random() < 0.5 ? [0, 1] : [1, 0], reply: make("p", { role: "status" }) });
  }

  open(sides) {
    const [fault] = sides[0].run.faults;
    if (!fault) return;
    const [from, until] = [Math.max(0, fault.start - 2), Math.min(fault.start + 2, fault.end)];
    const heard = sides.map(({ loaded }) =>
      loaded.heard.filter(([time, node]) => node === speaker && from <= time && time < until).map(([time]) => time));
    const last = heard.map(times => clock(times.at(-1) ?? from, 2));
    found("first", { heard: last[0] }, sides[0].run);
    found("second", { heard: last[1] }, sides[1].run);
    const crashed = "AB"[this.order.indexOf(0)];
    const guess = words => button(words, () => {
      const verdict = words === `Run ${crashed}` ? "Right, but by luck."
        : words.startsWith("Run") ? "Bad luck." : "Right.";
      this.reply.textContent = `${verdict} It was run ${crashed}, but ${listener} hears the same silence in both.`;
      did("guessed");
    });
    this.element.replaceChildren(
      make("h2", {}, `What ${listener} hears from ${speaker}: each line is a message`),
      make("div", { className: "bands heard" }, ...this.order.flatMap((side, place) => [
        make("span", {}, `Run ${"AB"[place]}`),
        make("i", {},
          ...heard[side].map(time => make("b", { style: `left: ${100 * (time - from) / (until - from)}%` })),
          make("small", {}, `silent since ${last[side]}`))])),
      make("p", { className: "guess" },
        `${speaker} has crashed in one, and is cut off in the other. Where has it crashed? `,
        ...["Run A", "Run B", "I cannot tell"].map(guess)),
      this.reply);
  }

  draw() { }
}
