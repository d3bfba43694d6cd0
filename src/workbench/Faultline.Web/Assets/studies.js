// What else a run can be asked: whether it meets objectives, and how other seeds end.
import { $, attempt, button, make } from "./page.js";
import { ask, readLines } from "./player.js";

// ---- objectives

export async function measure(run) {
  const { slo } = Object.fromEntries(new FormData($("#objectives")));
  const measured = await attempt(() => ask(`/runs/${run.run}/objectives?slo=${encodeURIComponent(slo)}`), { isByItself: true });
  if (!measured) return;
  const cells = (...words) => words.map(word => make("td", { className: "number" }, word));
  const rows = measured.objectives.map(one => make("tr", { title: one.spentBy ? `Spent by ${one.spentBy}` : "" },
    make("th", { scope: "row" }, one.name), ...cells(one.achieved, one.spent),
    make("td", {}, make("span", { className: `verdict ${one.isMet ? "held" : "broken"}` }, one.verdict))));
  const head = make("tr", {}, ...["Objective", "Achieved", "Budget spent", "Result"].map(word => make("th", { scope: "col" }, word)));
  $("#measured").replaceChildren(...rows.length > 0 ? [make("table", {}, make("thead", {}, head), make("tbody", {}, ...rows))] : []);
}

// runOf gives the run once its result is there.
export const listenForTargets = runOf => $("#objectives").addEventListener("submit", event => {
  event.preventDefault();
  if (runOf()) measure(runOf());
});

// ---- many seeds: a square for each, which opens its run

let campaign = null;
export const listenForSeeds = (runOf, open) => $("#campaign").addEventListener("submit", event => {
  event.preventDefault();
  campaign?.abort();
  campaign = new AbortController();
  const { signal } = campaign;
  const { seeds, faults } = Object.fromEntries(new FormData(event.target));
  const run = runOf();
  $("#seeds").replaceChildren();
  const counts = {};
  attempt(() => readLines(`/runs/${run.run}/seeds?seeds=${encodeURIComponent(seeds)}&faults=${encodeURIComponent(faults)}`, { signal }, line => {
    const [seed, verdict] = line.split(" ");
    counts[verdict] = (counts[verdict] ?? 0) + 1;
    const square = button("", () => attempt(() => open({ ...run.scenario, seed, faults })), `Seed ${seed}: ${verdict}`);
    square.className = verdict;
    square.ariaLabel = square.title;
    $("#seeds").append(square);
    $("#seeds-told").textContent = Object.entries(counts).map(([verdict, count]) => `${count} ${verdict}`).join(", ");
  }));
});
