// The lesson beside a stage: waits for the reader's prediction, and ticks off each step once it has been done.
import { recorder } from "./recording.js";
import { saveButton } from "./save.js";

const panel = document.querySelector("#lesson");
const key = `lesson ${panel?.dataset.lesson}`;

// A lesson can lead over several pages, so what was done is kept while the window is open.
const { reply = "", ticks = [] } = JSON.parse(sessionStorage.getItem(key) ?? "{}");
const state = { reply, ticks };
const steps = panel ? [...panel.querySelectorAll("[data-done]")] : [];
const { promise, resolve } = Promise.withResolvers();

// Until then, nothing moves that would give the answer away.
export const prediction = promise;
export const isAsking = () => Boolean(panel) && !state.reply;

// Reports what the reader has done, as words: the system, the action, and more about it.
export function did(...words) {
  const all = words.join(" ").split(" ");
  const next = steps.findIndex((step, place) => !state.ticks[place] && step.dataset.done.split(" ").every(word => all.includes(word)));
  if (next < 0) return;
  state.ticks[next] = true;
  show();
}

function show() {
  panel.classList.toggle("asking", isAsking());
  panel.querySelector(".reply").textContent = state.reply;
  for (const choice of panel.querySelectorAll("[data-reply]")) choice.ariaPressed = String(choice.dataset.reply === state.reply);
  steps.forEach((step, place) => {
    step.classList.toggle("ticked", Boolean(state.ticks[place]));
    step.ariaCurrent = place === steps.findIndex((_, other) => !state.ticks[other]) ? "step" : null;
  });
  if (state.reply && steps.every((_, place) => state.ticks[place])) panel.querySelector(".answer").open = true;
  sessionStorage.setItem(key, JSON.stringify(state));
  if (state.reply) resolve();
}

if (panel) {
  panel.addEventListener("click", ({ target }) => {
    if (!target.dataset.reply) return;
    state.reply = target.dataset.reply;
    show();
  });
  for (const place of panel.querySelectorAll(".places a")) if (place.href === location.href) place.ariaCurrent = "page";
  for (const choice of panel.querySelectorAll("[data-reply]")) choice.disabled = false;
  const shown = new URLSearchParams(location.search).get("shown");
  if (shown) state.ticks[shown] = true;
  const addresses = () => [...panel.querySelectorAll(".places a"), ...panel.querySelectorAll(".shows")].map(link => link.href);
  const wants = action => steps.some(step => step.dataset.done === action);
  panel.querySelector(".answer p:last-child").append(saveButton(`lesson-${panel.dataset.lesson}`, addresses, wants));
  show();
} else if (!recorder) {
  resolve();
}
