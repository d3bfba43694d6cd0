// The lesson beside a stage: waits for the reader's prediction, ticks off each step,
// and puts the figures of the runs into its answer.
import { make, show } from "./page.js";
import { recorder, saved } from "./recording.js";
import { saveButton } from "./save.js";

const panel = document.querySelector("#lesson");
const key = `lesson ${panel?.dataset.lesson}`;

// What the lesson asks of its page; null on a page without one.
export const lesson = panel && { view: panel.dataset.view, controls: panel.dataset.controls.split("|"),
  titles: panel.dataset.titles.split("|"), dials: JSON.parse(panel.dataset.dials ?? "[]"),
  labels: JSON.parse(panel.dataset.labels ?? "{}"), layout: JSON.parse(panel.dataset.layout ?? "null") };

// A lesson can lead over several pages, so what was done is kept while the window is open. A hidden copy keeps nothing.
const keptOf = name => recorder ? {} : JSON.parse(sessionStorage.getItem(name) ?? "{}");
const state = { reply: "", ticks: [], figures: {}, runs: {}, isDone: false, ...keptOf(key) };
const steps = panel ? [...panel.querySelectorAll("[data-done]")] : [];
steps.forEach((step, place) => { if (saved && step.matches(".live")) state.ticks[place] = true; });
const { promise, resolve } = Promise.withResolvers();

// Until then, nothing moves that would give the answer away.
export const prediction = promise;
export const isAsking = () => Boolean(panel?.querySelector("[data-reply]")) && !state.reply;

// Reports what the reader has done, as words: the system, the action, and more about it.
export function did(...words) {
  const all = words.join(" ").split(" ");
  const next = steps.findIndex((step, place) => !state.ticks[place] && step.dataset.done.split(" ").every(word => all.includes(word)));
  if (next < 0) return;
  state.ticks[next] = true;
  update();
  if (state.isDone) panel.querySelector(".answer").open = true;
}

// Reports figures of a run. The answer names each as {owner.name}, or as {name} if the owner is empty.
// With a tag in front, as in {tag.owner.name}, it names the figure of the run in which a dial had that position,
// and with the tags of all dials, as in {one-other.name}, that of the run in which they had these.
export function found(owner, figures, run) {
  if (!panel) return;
  for (const tag of ["", ...run?.tags ?? [], run?.tags?.join("-")]) {
    for (const [name, value] of Object.entries(figures)) {
      const path = [tag, owner, name].filter(Boolean).join(".");
      [state.figures[path], state.runs[path]] = [String(value), run?.run];
    }
  }
  update();
}

// Forgets the figures of a run that another one replaces. Those of a dial's position stay.
export function forget(owner) {
  if (!panel) return;
  for (const path of Object.keys(state.figures)) if (path.startsWith(`${owner}.`)) delete state.figures[path];
  update();
}

// The page of the lessons shows what is done. CourseProgress.cs reads this cookie.
function remember(id) {
  const done = document.cookie.match(/(?:^|; )faultline-lessons=([^;]*)/)?.[1].split(".") ?? [];
  if (done.includes(id)) return;
  document.cookie = `faultline-lessons=${[...done, id].join(".")}; path=/; max-age=31536000; samesite=strict`;
}

function update() {
  state.isDone = steps.every((_, place) => state.ticks[place]);
  panel.classList.toggle("asking", isAsking());
  panel.querySelector(".reply").textContent = state.reply;
  for (const choice of panel.querySelectorAll("[data-reply]")) choice.ariaPressed = String(choice.dataset.reply === state.reply);
  steps.forEach((step, place) => {
    step.classList.toggle("ticked", Boolean(state.ticks[place]));
    step.ariaCurrent = place === steps.findIndex((_, other) => !state.ticks[other]) ? "step" : null;
  });

  // The figures are those of whole runs, so they wait until the reader has played the runs to their end.
  const figures = steps.some((step, place) => step.dataset.done === "end" && !state.ticks[place]) ? {} : state.figures;
  for (const sentence of panel.querySelectorAll("[data-says]")) {
    const parts = sentence.dataset.says.split(/[{}]/).map((part, place) => place % 2 ? figures[part] : part);
    show(sentence, parts.join("|"), () => parts.includes(undefined) ? []
      : [...parts.map((part, place) => place % 2 ? make("b", {}, part) : part), " "]);
  }
  if (!recorder) sessionStorage.setItem(key, JSON.stringify(state));
  if (state.isDone && !recorder && !saved) remember(panel.dataset.lesson);
  for (const link of panel.querySelectorAll("[data-subject]"))
    link.classList.toggle("done", Boolean(keptOf(`lesson ${link.dataset.subject}`).isDone));
  if (!isAsking()) resolve();
}

// The same page without the lesson.
function leave() {
  const place = new URL(location);
  for (const name of ["lesson", "shown", "turn"]) place.searchParams.delete(name);
  location.assign(place);
}

if (panel) {
  panel.addEventListener("click", ({ target }) => {
    if (!target.dataset.reply) return;
    state.reply = target.dataset.reply;
    update();
  });
  for (const control of document.querySelectorAll("[data-control]")) {
    if (control.dataset.control && lesson.controls.includes(control.dataset.control))
      control.removeAttribute("data-control");
  }
  for (const place of panel.querySelectorAll(".places a")) if (place.href === location.href) place.ariaCurrent = "page";
  for (const choice of panel.querySelectorAll("[data-reply]")) choice.disabled = false;

  // A step that waits for an event is ticked off when that happens.
  const shown = new URLSearchParams(location.search).get("shown");
  if (shown && !steps[shown]?.dataset.done.endsWith(" wrong")) state.ticks[shown] = true;
  const addresses = () => [...panel.querySelectorAll(".places a"), ...panel.querySelectorAll(".shows")].map(link => link.href);
  const wants = action => steps.some(step => step.dataset.done === action);
  panel.querySelector("#leave")?.addEventListener("click", leave);
  panel.querySelector("#leave")?.after(saveButton(`lesson-${panel.dataset.lesson}`, addresses, wants));
  update();
  panel.querySelector(".answer").open = state.isDone;
} else if (!recorder) {
  resolve();
}
