// Plays the blocks of a partition in time, and follows one payment of the side that loses.
import { did, found, prediction } from "./lesson.js";
import { showMiners } from "./miners.js";
import { button, clock, countOf, make, show, span } from "./page.js";
import { Story, doing } from "./story.js";

// Seconds of the run in one of playback.
const speed = 480;

// The depth at which a payment usually counts as final.
const finalDepth = 6;

export class Growth {
  // redraw is called when the blocks that exist have changed.
  constructor(element, sideOf, redraw) {
    Object.assign(this, { sideOf, redraw, list: make("ol", { className: "story", ariaLive: "polite" }),
      payment: make("p", { className: "payment" }), miners: make("p", { className: "miners" }),
      clock: make("output") });
    this.bar = make("input",
      { type: "range", id: "when", step: "any", ariaLabel: "Time in the run", oninput: () => this.play(false) });
    this.button = Object.assign(button("Play", () => this.play(!this.isPlaying)), { className: "main" });
    element.replaceChildren(this.list, this.miners, this.payment,
      make("div", { className: "player" }, this.button, make("label", { className: "wide" }, this.bar), this.clock));
  }

  open(run, { blocks }) {
    const { faults: [fault], seconds, scenario } = this.run = run;
    const { start, end } = fault ?? { start: seconds, end: seconds };
    const [first, second] = ["first", "second"].map(side => blocks.filter(block => this.sideOf(block) === side));
    const lost = [...first, ...second].filter(block => !block.isInChain);

    // A branch is abandoned once its nodes can learn of a longer one.
    const height = Math.max(...lost.map(block => block.height));
    this.settled = Math.max(end, blocks.find(block => block.isInChain && block.height > height)?.found ?? end);
    this.paid = lost[0] ?? first[0];
    this.branch = [...first, ...second].filter(block => this.paid && this.sideOf(block) === this.sideOf(this.paid));
    this.story = new Story(this.list, [
      { time: 0, text: "All ten miners extend one chain." },
      ...fault ? [
        { time: start, text: `${doing(scenario.faults[0].side, "is", "are")} cut off from the others.` },
        ...[...first, ...second]
          .map(block => ({ time: block.found, text: `${block.miner} finds block ${block.height}.` })),
        { time: end, text: "The network is whole again." },
        { time: this.settled, tag: "joined", isWrong: lost.length > 0,
          text: `All follow the longer chain, and drop ${countOf(lost.length, "block")}.` }] : [],
    ], 3);
    found("", { inside: countOf(first.length, "block"), outside: second.length,
      abandoned: countOf(lost.length, "block") }, run);
    if (lost.length >= finalDepth) found("deep", { apart: span(end - start), abandoned: lost.length }, run);
    Object.assign(this.bar, { min: start - 1200, max: Math.min(seconds, this.settled + 1800) });
    const heightAt = time => Math.max(1, ...blocks.filter(block => block.found <= time).map(block => block.height));
    this.heights = [this.bar.min, this.bar.max].map(time => heightAt(Number(time)));
    [this.bar.value, this.blocks, this.drawn] = [this.bar.min, blocks, null];
    this.play(false);
    prediction.then(() => this.play(true));
  }

  get time() { return Number(this.bar.value); }

  // A block as nodes see it now: none if it is not found yet.
  now(block) {
    return block.found > this.time ? null : block.isInChain ? block : { ...block, isOpen: this.time < this.settled };
  }

  play(plays) {
    cancelAnimationFrame(this.frame);
    if (plays && this.time >= Number(this.bar.max) - 1) this.bar.value = this.bar.min;
    this.isPlaying = plays;
    this.button.textContent = plays ? "Pause" : "Play";
    this.draw();
    if (plays) this.advance(performance.now());
  }

  advance(last) {
    this.frame = requestAnimationFrame(now => {
      this.bar.value = this.time + speed * Math.min(Math.max(now - last, 0) / 1000, 0.1);
      if (this.time >= Number(this.bar.max) - 1) return this.play(false);
      this.draw();
      this.advance(now);
    });
  }

  draw() {
    const { time, paid } = this;
    this.clock.value = clock(time);
    for (const { tag } of this.story.draw(time)) if (tag) did(tag, ...this.run.tags);
    showMiners(this.miners, this.run, this.blocks, time);
    const confirmations = this.branch.filter(block => block.height >= paid.height && block.found <= time).length;
    const isGone = paid && !paid.isInChain && time >= this.settled;
    const words = confirmations === 0 ? "" : `Block ${paid.height} pays ${paid.miner} for finding it. `
      + (isGone ? "That block is dropped: the payment is gone."
        : `The payment stands, ${countOf(confirmations, "block")} `
        + `deep${paid.isInChain && time >= this.settled ? " or more" : ""}.`);
    show(this.payment, words, () => [make("span", { className: isGone ? "wrong" : "right" }, words)]);
    const drawn = `${this.blocks.filter(block => block.found <= time).length} ${time >= this.settled}`;
    if (drawn !== this.drawn) this.redraw();
    this.drawn = drawn;
  }
}
