// Plays the blocks of a partition in time, and follows a payment on the side that is cut off.
import { did, found, prediction } from "./lesson.js";
import { showMiners } from "./miners.js";
import { button, clock, countOf, make, show, span } from "./page.js";
import { confirmationsOf, spendingsIn } from "./payment.js";
import { Story, doing } from "./story.js";

// Seconds of the run in one of playback.
const speed = 480;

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
    const { first: paid, final, rival } = this.spendings = spendingsIn(blocks);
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
    if (final && final !== paid) found("", { again: final.height }, run);
    if (paid && rival?.isInChain)
      found("", { apart: span(end - start), depth: countOf(confirmationsOf(paid, blocks), "confirmation") }, run);
    const lastEvent = Math.max(this.settled, final?.found ?? 0);
    Object.assign(this.bar, { min: start - 1200, max: Math.min(seconds, lastEvent + 900) });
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

  // What has become of the payment by now: a style and a sentence.
  fate() {
    const { time, blocks, spendings: { first, final, rival } } = this;
    const isSettled = time >= this.settled;
    if (time < this.run.faults[0].start) return ["", ""];
    if (isSettled && rival?.isInChain && rival.found <= time)
      return ["wrong", `Block ${rival.height} has spent the same coin, so the payment to n2 is gone for good.`];
    if (!first || time < first.found) return ["", "You pay n2 a coin. The payment waits for a block."];
    if (first.isInChain || !isSettled) {
      const depth = countOf(confirmationsOf(first, blocks, time), "confirmation");
      return ["right", `Your payment to n2 is in block ${first.height}, with ${depth}.`];
    }
    return final?.found <= time ? ["right", `Your payment was mined again, in block ${final.height}. n2 has its coin.`]
      : ["", "The block with your payment is dropped. The payment waits for a new one."];
  }

  draw() {
    const { time } = this;
    this.clock.value = clock(time);
    for (const { tag } of this.story.draw(time)) if (tag) did(tag, ...this.run.tags);
    showMiners(this.miners, this.run, this.blocks, time);
    const [className, words] = this.fate();
    show(this.payment, words, () => [make("span", { className }, words)]);
    const drawn = `${this.blocks.filter(block => block.found <= time).length} ${time >= this.settled}`;
    if (drawn !== this.drawn) this.redraw();
    this.drawn = drawn;
  }
}
