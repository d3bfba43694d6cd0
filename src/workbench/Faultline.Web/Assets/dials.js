// The sliders and menus of a lesson. Each position is a change to the settings of its runs.
import { did, lesson } from "./lesson.js";
import { attempt, make } from "./page.js";
import { saved } from "./recording.js";

/**
 * @typedef {object} Position
 * @property {string} text
 * @property {object} [set] A JSON merge patch (RFC 7386), in which a number names an item of a list.
 * @property {string} [tag] The word by which steps wait for this position, and answers name its figures.
 */

/**
 * @typedef {object} Dial
 * @property {string} name
 * @property {string} label
 * @property {Position[]} positions
 * @property {number} [at] The present position.
 * @property {"slider" | "code"} [form] Without one, it is a row of buttons. Code is a line to edit.
 */

/** A slider that is being dragged starts no run for the positions that it only passes. In milliseconds. */
const rest = 120;

const forms = { slider: sliderOf, code: editorOf, menu: menuOf };

/** @type {Dial[]} */
const dials = lesson?.dials ?? [];

// "Show me" names positions in the address: turn=crash:2,lie:0.
for (const turn of new URLSearchParams(location.search).get("turn")?.split(",") ?? []) {
  const [name, place] = turn.split(":");
  const dial = dials.find(one => one.name === name);
  if (dial?.positions[Number(place)]) dial.at = Number(place);
}

/** @param {Dial} dial */
const positionOf = dial => dial.positions[dial.at ?? 0];

export const hasDials = dials.length > 0;

export const tagsNow = () => dials.flatMap(dial => positionOf(dial).tag ?? []);

/**
 * Gives a copy of settings, changed as the dials say.
 * @template T
 * @param {T} settings
 * @returns {T}
 */
export const turned = settings => dials.reduce((all, dial) => merged(all, positionOf(dial).set ?? {}), settings);

/**
 * @param {any} target
 * @param {any} patch
 */
function merged(target, patch) {
  if (typeof patch !== "object" || Array.isArray(patch)) return patch;
  const result = typeof target === "object" ? structuredClone(target) : {};
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) delete result[name];
    else result[name] = merged(result[name], value);
  }
  return result;
}

/**
 * Shows the dials above the stage.
 * @param {() => Promise<unknown>} rerun Starts the runs again, and ends when their results are shown.
 */
export function showDials(rerun) {
  if (!hasDials) return;
  const progress = make("progress", { ariaLabel: "Running" });
  const panel = make("div", { className: "dials" });
  let turns = 0;

  /** @type {(dial: Dial, place: number) => Promise<void>} */
  const turn = async (dial, place) => {
    const own = ++turns;
    [dial.at, panel.ariaBusy] = [place, "true"];
    await new Promise(resolve => setTimeout(resolve, rest));
    if (own === turns) await attempt(rerun);
    if (own !== turns) return;
    panel.ariaBusy = "false";
    did(dial.name, ...tagsNow());
  };
  panel.append(...dials.map(dial => forms[dial.form ?? "menu"](dial, place => turn(dial, place))), progress);
  document.querySelector(".taught")?.prepend(panel);
}

/** @type {(dial: Dial, turn: (place: number) => void) => HTMLElement} */
function sliderOf(dial, turn) {
  const { name, label, positions, at = 0 } = dial;
  const text = make("b");
  const input = make("input", { type: "range", name, max: positions.length - 1, value: at, disabled: Boolean(saved) });
  const tell = () => { input.ariaValueText = text.textContent = positions[input.valueAsNumber].text; };
  input.addEventListener("input", () => {
    tell();
    turn(input.valueAsNumber);
  });
  tell();
  return make("label", { className: "dial" }, make("span", {}, label), input, text);
}

/** @type {(dial: Dial, turn: (place: number) => void) => HTMLElement} */
function menuOf({ name, label, positions, at = 0 }, turn) {
  return make("div", { className: "dial menu", role: "radiogroup", ariaLabel: label },
    make("span", {}, label), ...positions.map(({ text }, place) => make("label", {},
      make("input", { type: "radio", name, checked: place === at, disabled: Boolean(saved),
        onchange: () => turn(place) }),
      text)));
}

/**
 * The positions are the versions of the line that the tool contains.
 * @type {(dial: Dial, turn: (place: number) => void) => HTMLElement}
 */
function editorOf({ name, label, positions, at = 0 }, turn) {
  const input = make("input", { name, value: positions[at].text, ariaLabel: label, spellcheck: false });
  const problem = make("span", { role: "status" });
  const form = make("form", { className: "dial code" }, make("span", {}, label), input, make("button", {}, "Run"),
    problem);
  form.addEventListener("submit", (/** @type {Event} */ event) => {
    event.preventDefault();
    const place = positions.findIndex(({ text }) => text.replace(/\s/g, "") === input.value.replace(/\s/g, ""));
    problem.textContent = place >= 0 ? "" : "This page has no compiler, so make other changes in a checkout. "
      + `It can run only these lines: ${positions.map(({ text }) => text).join(" and ")}`;
    if (place >= 0) turn(place);
  });
  return form;
}
