// The tree of states of a small system: the server runs the real nodes, and the reader chooses each step.
import { did } from "./lesson.js";
import { $, attempt, button, fromLink, keepLink, make, svg } from "./page.js";
import { ask } from "./player.js";
import { pose } from "./question.js";

const form = $("#case");

let place = { system: form.system.value, mistake: "none", crashes: 0, timers: 0, path: [] };
let view = null;
let asked = 0;

// The first path by which each state of this case was reached, so that the page can tell when another order leads there too.
const reached = new Map();
const caseOf = ({ path, ...rest }) => JSON.stringify(rest);
const isReachedOtherwise = (name, path) => (reached.get(caseOf(place) + name) ?? String(path)) !== String(path);

async function go(next) {
  const number = ++asked;
  const answer = await attempt(() => ask("/states/view", JSON.stringify(next)));
  if (!answer || number !== asked) return;
  const hadFocus = $(".states").contains(document.activeElement);
  [place, view] = [next, answer];
  if (!reached.has(caseOf(place) + view.name)) reached.set(caseOf(place) + view.name, String(place.path));
  keepLink(place);
  showCase();
  showSteps();
  showState();
  showGuess();
  draw();
  if (hadFocus) ($("#steps button") ?? $("#back")).focus({ preventScroll: true });
}

const follow = path => go({ ...place, path });

function take(level, choice) {
  const path = [...place.path.slice(0, level), choice];
  const { question } = view.levels[level][choice];
  if (question && level === place.path.length) pose($("#question"), question, () => follow(path));
  else follow(path);
}

// ---- what the page shows

function showCase() {
  form.system.value = place.system;
  form.mistake.replaceChildren(...form.system.selectedOptions[0].dataset.mistakes.split(" ").map(name => make("option", {}, name)));
  for (const name of ["mistake", "crashes", "timers"]) form[name].value = place[name];
  $("#back").disabled = $("#again").disabled = place.path.length === 0;
}

function showSteps() {
  const level = place.path.length;
  $("#question").hidden = true;
  $("#steps").replaceChildren(...view.levels[level].map(({ text, target }, choice) => make("li", {},
    button(text, () => take(level, choice)),
    isReachedOtherwise(target, [...place.path, choice]) ? make("span", { className: "note" }, "You were there, by another order.") : "")));
  if (view.levels[level].length === 0) $("#steps").append(make("li", { className: "note" }, "Nothing within these bounds."));
  $("#way").replaceChildren(...place.path.map((choice, before) => {
    const { text, sends } = view.levels[before][choice];
    return make("li", {},
      button(String(before + 1), () => follow(place.path.slice(0, before + 1)), "Go back to the state after this step"),
      make("div", {}, text, ...sends.map(message => make("div", { className: "note" }, `sends ${message}`))));
  }));
  if (level === 0) $("#way").append(make("li", { className: "note" }, "This is the first state."));
}

function showState() {
  $("#state-title").textContent = `State ${view.name}`;
  $("#verdict").textContent = view.broken ? `It breaks ${view.broken}.` : "No guarantee is broken.";
  $("#verdict").className = view.broken ? "cause" : "";
  const opened = [...$("#nodes").querySelectorAll("[open] summary")].map(summary => summary.textContent);
  $("#nodes").replaceChildren(...view.values.length > 0 ? [acceptors()] : view.hosts.map(({ name, fields }) =>
    make("details", { open: opened.includes(name) }, make("summary", {}, name), make("pre", { tabIndex: 0 }, fields.slice(1).join("\n")))));
  $("#operations").replaceChildren(...view.operations.map(operation => make("li", {}, operation)));
}

function acceptors() {
  const row = (kind, cells) => make("tr", {}, ...cells.map(cell => make(kind, {}, cell)));
  return make("table", {},
    make("thead", {}, row("th", ["Node", "Promised", "Accepted", "Chosen"])),
    make("tbody", {}, ...view.hosts.map(({ name, acceptor: { promised, ballot, value, chosen } }) =>
      row("td", [name, promised ?? "none", value ? `${value} in ${ballot}` : "none", chosen ?? "not known"]))));
}

// ---- every run from here

const wordsFor = values => values.length === 0 ? "None" : values.length === 1 ? `Only ${values[0]}` : values.join(" or ");

function showGuess() {
  const guesses = [...view.values.map(value => [value]), view.values].map(wordsFor);
  $("#future").replaceChildren();
  $("#guess").replaceChildren(...view.values.length === 0 || place.mistake !== "none"
    ? [make("p", {}, button("Explore them all", () => explore()))]
    : [make("p", {}, "Which values can still be chosen?"), make("p", {}, ...guesses.map(guess => button(guess, ({ target }) => {
      for (const other of target.parentElement.children) other.ariaPressed = String(other === target);
      explore(guess);
    })))]);
}

async function explore(guess) {
  const number = ++asked;
  $("#future").replaceChildren(make("p", { className: "note" }, "Exploring…"));
  const future = await attempt(() => ask("/states/future", JSON.stringify(place)));
  if (number !== asked) return;
  $("#future").replaceChildren();
  if (!future) return;
  const { text, chosen, path } = future;
  if (guess && chosen) {
    const answer = wordsFor(chosen);
    $("#future").append(make("p", { className: "answer" }, `${guess === answer ? "Right." : "No."} ${answer} can still be chosen.`));
    if (chosen.length === 1) did("settled", chosen[0]);
  }
  $("#future").append(make("p", { className: path ? "cause" : "note" }, text));
  if (path) $("#future").append(Object.assign(button("Go there", () => follow(path)), { className: "main" }));
}

// ---- the drawing: a column for each step, with all states that the one before can lead to

const [column, row, margin] = [64, 26, 18];

function draw() {
  const most = Math.max(3, ...view.levels.map(steps => steps.length));
  const [width, height] = [column * view.levels.length + 2 * margin, row * (most - 1) + 2 * margin];
  const [lines, dots] = [svg("g", {}), svg("g", {})];
  const dot = (x, y, kind, name, title, action) => {
    const one = svg("g", { class: `dot ${kind}` }, svg("title", {}, title), svg("circle", { cx: x, cy: y, r: 11 }), svg("text", { x, y }, name));
    one.addEventListener("click", action);
    dots.append(one);
  };
  const kindAt = level => level < place.path.length ? "taken" : view.broken ? "here broken" : "here";
  let from = height / 2;
  dot(margin, from, kindAt(0), "", "The first state", () => follow([]));
  view.levels.forEach((steps, level) => {
    const [left, right] = [margin + column * level, margin + column * (level + 1)];
    const top = Math.min(Math.max(from - row * (steps.length - 1) / 2, margin), height - margin - row * (steps.length - 1));
    steps.forEach(({ host, text }, choice) => {
      const [y, middle] = [top + row * choice, (left + right) / 2];
      const isTaken = place.path[level] === choice;
      lines.append(svg("path", { d: `M${left} ${from}C${middle} ${from} ${middle} ${y} ${right} ${y}`, class: isTaken ? "taken" : "" }));
      dot(right, y, isTaken ? kindAt(level + 1) : level === place.path.length ? "next" : "", host, text, () => take(level, choice));
    });
    from = top + row * place.path[level];
  });
  $("#tree").replaceChildren(svg("svg", { width, height, "aria-hidden": true }, lines, dots));
  $("#tree").scrollLeft = width;
}

// ---- buttons

form.addEventListener("change", ({ target }) => go({
  system: form.system.value,
  mistake: target === form.system ? "none" : form.mistake.value,
  crashes: Number(form.crashes.value),
  timers: Number(form.timers.value),
  path: [],
}));
$("#back").addEventListener("click", () => follow(place.path.slice(0, -1)));
$("#again").addEventListener("click", () => follow([]));

const given = location.hash.length > 1 ? await attempt(async () => fromLink(location.hash)) : {};
if (given) await go({ ...place, ...given });
