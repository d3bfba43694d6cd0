// A forger against the honest miners, who extend their chain while the forger mines old blocks again.
import { did, found } from "./lesson.js";
import { countOf, make } from "./page.js";

/** @import { Block, Run } from "./types.js" */

/** The forger's possible shares of all computing power, in percent. */
const shares = [10, 30, 45, 60, 75];

const slider = make("input", { type: "range", id: "power", max: shares.length - 1, value: 0 });

/** @type {(title: string, height: number, longest: number, side: number) => HTMLElement[]} */
const laneOf = (title, height, longest, side) => [
  make("span", {}, `${title}: ${countOf(height, "block")}`),
  make("div", { className: `meter side-${side}` }, make("i", { style: `width: ${100 * height / longest}%` }))];

/**
 * Shows the race as it goes on average: each side finds blocks in proportion to its power.
 * @type {(run: Run, blocks: Block[], forgery: { edited: number, mined: number }) => HTMLElement}
 */
export function raceOf(run, blocks, { edited, mined }) {
  const [power, lanes, result] = [make("b"), make("div", { className: "bands" }), make("p", { role: "status" })];
  const tip = Math.max(...blocks.map(({ height }) => height));
  const kept = blocks[edited].height - 1;
  const draw = () => {
    const share = shares[slider.valueAsNumber];
    const [own, honest] = [kept + mined, tip + Math.round(mined * (100 - share) / share)];
    slider.ariaValueText = power.textContent = `${share}%`;
    lanes.replaceChildren(...laneOf("Your valid chain", own, Math.max(own, honest), 0),
      ...laneOf("The honest chain by now", honest, Math.max(own, honest), 1));
    if (share <= 50) {
      result.textContent = "On average, the others find blocks faster than you, so you fall further behind.";
      return;
    }
    const needed = countOf(Math.floor((tip - kept) * share / (2 * share - 100)) + 1, "block");
    result.textContent = `You are faster than all others together. On average, you lead after mining ${needed}.`;
    found("", { power: `${share}%`, needed }, run);
    did("overtakes");
  };
  slider.oninput = draw;
  draw();
  return make("div", { className: "race" },
    make("label", { className: "dial" }, make("span", {}, "Your computing power"), slider, power), lanes, result);
}
