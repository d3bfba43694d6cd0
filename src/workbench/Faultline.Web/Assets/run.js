// The page of a run: settings, stage, faults by hand, result.
import { isHeldSoFar, plainVerdictOf, verdictOf } from "./answers.js";
import { bitsOf } from "./bits.js";
import { hasDials, showDials, tagsNow, turned } from "./dials.js";
import { faultsAt } from "./faults.js";
import { Guide, about, prepared } from "./guide.js";
import { showInside } from "./inside.js";
import { did, isAsking, lesson, prediction } from "./lesson.js";
import { Menu } from "./menu.js";
import { $, attempt, button, clock, fromLink, keepLink, make, moment, speedText, toLink } from "./page.js";
import { copyOf, pictureButtons } from "./picture.js";
import { Player, ask, readLines, request } from "./player.js";
import { isRecorded, record, recorder, saved } from "./recording.js";
import { saveButton } from "./save.js";
import { Stage } from "./stage.js";
import { listenForSeeds, listenForTargets, measure } from "./studies.js";
import { drawTimeline } from "./timeline.js";
import { isWatched, onNewCode } from "./watch.js";

const settings = $("#settings");
const canvas = $("#stage");
const bar = $("#bar");

let run = null;
let player = null;
let stage = null;
let outcome = null;
let guide = null;
let judged = null;
let whole = null;
let wholeAt = 0;
let opening = 1;
let opened = 0;
let load = null;
let selected = null;
let drag = null;
let last = performance.now();

// ---- settings and the address

function fromForm() {
  const scenario = {};
  for (const [name, value] of new FormData(settings)) if (String(value).trim()) scenario[name] = String(value).trim();
  if (scenario.options) {
    scenario.options = Object.fromEntries(scenario.options.split(/[,\s]+/).filter(Boolean).map(option => option.split("=", 2)));
  }
  return scenario;
}

function toForm(scenario) {
  for (const field of settings.elements) {
    if (!field.name) continue;
    const value = scenario[field.name];
    if (field.name === "system" && ![...field.options].some(option => option.value === value)) field.add(new Option(value.split("/").at(-1), value));
    if (field.name === "options") field.value = Object.entries(value ?? {}).map(option => option.join("=")).join(", ");
    else if (field.name === "faults") field.value = Array.isArray(value) ? "by hand" : value ?? "none";
    else if (value !== undefined || field.name !== "system") field.value = value ?? "";
  }
}

// The file that names programs says how many there are, and its clients decide what they do.
const ofNodes = ["nodes", "clients", "rate"];

// Each system has its own numbers of nodes, options and duration. What was set for another one does not fit.
settings.elements.system.addEventListener("change", ({ target }) => {
  for (const name of ofNodes) settings.elements[name].disabled = false;
  for (const name of ["nodes", "rate", "options"]) settings.elements[name].value = settings.elements[name].placeholder = "";
  settings.elements.for.value = target.selectedOptions[0].dataset.for;
  if (settings.elements.faults.value === "by hand") settings.elements.faults.value = "none";
});

const state = () => ({ scenario: run.scenario, at: player.time, speed: Number($("#speed").value), build: run.build });
const link = () => toLink(state());

// A scenario cannot list operations, so a link cannot open a run that was made smaller: the address stays that of the whole run.
// Dials change the scenario of the address, so that stays too.
const keepAddress = () => { if (!run.hasScript && !hasDials) keepLink(state()); };

// ---- starting and changing a run

async function open(scenario, { at = 0, playing = false, operations = null } = {}) {
  const query = new URLSearchParams();
  if (operations) query.set("operations", operations);
  if (run && run !== whole) query.set("replaces", run.run);
  const [turn, tags] = [++opened, tagsNow()];
  const started = await ask(`/runs?${query}`, JSON.stringify(scenario));
  if (turn === opened) await show({ ...started, tags }, { at, playing });
}

async function show(started, { at, playing }) {
  const isSameCast = run && run.nodes.join() === started.nodes.join() && run.clients.join() === started.clients.join();
  run = started;
  outcome = guide = null;
  judged = Promise.withResolvers();
  player = new Player(run);
  player.onStop = () => told(outcome?.cause ?? "A guarantee fails here.");
  setSpeed();
  if (!isSameCast) {
    // The console and tests find places on the stage with it.
    window.stage = stage = new Stage(canvas, run,
      { isPlain: Boolean(lesson), labels: lesson?.labels, layout: lesson?.layout });
    select(null);
  }
  toForm(run.scenario);
  remark(run.note);
  for (const [name, value] of Object.entries(run.usual)) settings.elements[name].placeholder = value;
  for (const name of ofNodes) settings.elements[name].disabled = run.hasPrograms;
  listHosts();
  listFaults();
  listKeep();
  watchOutcome(run.run);
  await player.go(at);
  player.playing = playing;
  keepAddress();
  if (diagram.open) showMoment();
  if (selected) select(selected);
}

function remark(words) {
  $("#code").hidden = !words;
  $("#code").textContent = words ?? "";
}

$("#file").addEventListener("change", ({ target }) => attempt(async () => {
  const [file] = target.files;
  const body = await file.text();
  target.value = "";
  await show(await ask(`/files?name=${encodeURIComponent(file.name)}`, body), { at: 0, playing: false });
}));

// Faults are a part of the run: one more, or one that ends earlier, makes it another run with the same past.
async function change(edit) {
  const faults = Array.isArray(run.scenario.faults) ? structuredClone(run.scenario.faults) : [];
  edit(faults);
  const playing = player.playing || Boolean(lesson);
  await attempt(() => open({ ...run.scenario, faults: faults.length ? faults : "none" }, { at: player.time, playing, operations: run.hasScript ? run.run : null }));
}

const microseconds = time => `${Math.round(time * 1e6)}us`;

// A fault that has not begun cannot end: it goes.
function endNow(faults, place) {
  if (run.faults[place].start > player.time) faults.splice(place, 1);
  else Object.assign(faults[place], { end: microseconds(player.time), forever: undefined });
}
const heal = place => {
  did(...about(run), "end", run.faults[place].kind);
  return change(faults => endNow(faults, place));
};
async function inject(fault) {
  const target = fault.nodes?.[0];
  const leads = player.scene().hosts.get(target)?.leads ? "leader" : "";
  const now = microseconds(player.time);
  await change(faults => {
    // The same fault cannot strike a node twice at once: the other one ends.
    for (const [place, one] of [...faults.entries()].reverse()) {
      const isSame = target && one.kind === fault.kind && `${one.nodes}` === `${fault.nodes}`;
      if (isSame && run.faults[place].end > player.time) endNow(faults, place);
    }
    faults.push({ start: now, end: microseconds(run.seconds), ...fault });
  });
  const struck = new Set(run.scenario.faults.flatMap((one, place) => one.kind === fault.kind && run.faults[place].end > player.time ? one.nodes ?? [] : []));
  did(...about(run), fault.kind, leads, `${fault.kind}=${struck.size}`);
}

// A word of the reader is one more write of the first client.
$("#write").hidden = !lesson?.controls.includes("write");
$("#write").addEventListener("submit", event => attempt(async () => {
  event.preventDefault();
  const at = player.time > player.end - 2 ? opening : player.time;
  load = { operations: [...load.operations, { at: at + 0.02, client: 1, write: event.target.elements.text.value }] };
  event.target.reset();
  await open({ ...run.scenario, load }, { at, playing: true });
  did("written");
}));

const menu = new Menu($("#menu"), canvas, { inject, heal });
function openMenu(host) {
  if (lesson && (isAsking() || !lesson.controls.includes("hosts") || !run.nodes.includes(host))) return;

  // A fault at the very end would show nothing: a slow reader continues just after the last change.
  if (lesson && player.time > player.end - 2)
    go(Math.max(opening,
      ...run.faults.flatMap(({ start, end }) => [start + 1, end + 1]).filter(time => time < player.end - 2)));
  select(host);
  if (!saved) menu.openHost(host, run, player.time, stage.places.get(host));
}

// ---- panels

function listHosts() {
  $("#hosts").replaceChildren(...run.nodes.concat(run.clients.slice(0, lesson ? 0 : 12)).map(host =>
    make("button", { type: "button", onclick: () => openMenu(host), ariaPressed: String(host === selected) }, host)));
}

// What a saved page leaves out.
const live = (...content) => make("span", { className: "live" }, ...content);

async function select(host) {
  selected = host;
  for (const one of $("#hosts").children) one.ariaPressed = String(one.textContent === host);
  const panel = $("#host");
  panel.hidden = !host;
  if (!host || lesson) return;
  if (saved) return panel.replaceChildren(make("h2", { id: "host-title" }, host), make("p", {}, factsOf(host)));
  const inside = await attempt(() => ask(`/runs/${run.run}/hosts/${host}?at=${player.time}`), { isByItself: true });
  if (inside && selected === host) showInside(panel, run, host, factsOf(host), inside);
}

// What a host is doing, in the words of the stage.
function factsOf(host) {
  const { up, leads, index } = player.scene().hosts.get(host) ?? {};
  if (!up) return "It is down.";
  const role = leads ? `It is ${leads.replace("becomes ", "")}.` : run.nodes.includes(host) ? "It runs." : "A client.";
  return index > 0 ? `${role} It has decided ${index.toLocaleString("en")} log entries.` : role;
}

function listFaults() {
  $("#faults").replaceChildren(...run.faults.map((fault, place) => {
    const effect = outcome?.faults[place]?.effect;
    return make("li", {},
      `${fault.kind}${fault.liars.length > 0 ? " (a lie)" : ""}: ${fault.where}, ${moment(fault.start)} `
      + `to ${moment(fault.end)}${effect ? ` (${effect})` : ""} `,
      live(button("End now", () => heal(place), "End this fault at the current time"),
        button("Remove", () => change(faults => faults.splice(place, 1)), "Run as if this fault had never been")));
  }));
  if (run.faults.length === 0) $("#faults").append(make("li", { className: "note" }, "None. ", live("Select a node on the stage to break it.")));
}

function listKeep() {
  const file = (name, words) => make("a", { href: `/runs/${run.run}/${name}`, className: "button" }, words);
  $("#keep").replaceChildren(live(
    make("a", { href: `/runs/${run.run}/report.html`, target: "_blank", className: "button" }, "Full report"),
    file("run.json", "run.json"), file("test.cs", "xunit test"),
    ...run.hasScript ? [make("span", { className: "note" }, "run.json and the test list the operations of this run.")] : [
      file("scenario.yaml", "Scenario"),
      button("Copy link", () => navigator.clipboard.writeText(location.origin + location.pathname + link())),
      make("a", { href: "/compare" + toLink({ scenario: run.scenario }), className: "button" }, "Compare"),
      saveButton(run.system.split("/").at(-1), () => [`/run${link()}`]),
    ]));
  $("#keep").append(pictureButtons(`${run.system}-stage`, () => stage.picture()));
}

// The result stays in view above the stage. The panel beside it has the details.
function headline(...content) {
  const back = whole && run !== whole ? [button("Back to the whole run", leaveSmall)] : [];
  $("#headline").replaceChildren(...content, " ", ...back);
}

async function watchOutcome(name) {
  const settled = judged;
  for (;;) {
    const answer = await attempt(() => ask(`/runs/${name}/outcome`), { isByItself: true });
    if (run.run !== name) return;
    if (!answer) return headline("This run has no result.");
    if (answer.verdict && lesson) return teach(answer, settled);
    if (answer.verdict) {
      outcome = answer;
      break;
    }
    headline(`Running to the end: ${Math.round(100 * answer.progress)}%`);
    await new Promise(resolve => setTimeout(resolve, 150));
  }
  const { violation } = outcome;
  const isFailure = violation !== undefined && violation !== null;
  headline(verdictOf(run, outcome),
    `: ${isHeldSoFar(run, outcome) ? "End the fault to see whether clients recover." : outcome.meaning} `,
    ...isFailure ? [button(`Go to ${moment(violation)}`, () => go(Math.max(0, violation - 0.005)), "Go to the violation")] : [],
    ...isFailure && !run.hasScript ? [button("Why?", explainFailure, "Find the smallest run that still fails, and show all its messages")] : []);
  const percent = Math.floor(outcome.availability * 10000) / 100;
  const parts = [make("p", {}, `${percent}% of operations succeeded. Latency: median ${outcome.median}, p99 ${outcome.p99}.`)];
  if (outcome.cause) parts.push(make("p", { className: "cause" }, outcome.cause));
  if (outcome.notCovered) parts.push(make("p", { className: "not-covered" }, outcome.notCovered));
  const list = make("ul", { className: "plain" });
  for (const guarantee of outcome.guarantees) {
    const row = make("li", {}, make("strong", { className: `verdict ${guarantee.verdict}` }, guarantee.name), ` ${guarantee.verdict}. `);
    if (guarantee.verdict !== "held") row.append(guarantee.detail);
    else row.title = guarantee.detail;
    if (guarantee.evidence?.length) {
      row.append(make("details", { open: true }, make("summary", {}, "Operations that prove it"), make("ol", { className: "proof" }, ...guarantee.evidence.map(asOperation))));
    }
    list.append(row);
  }
  parts.push(list);
  if (isFailure) player.stopAt = violation;
  $("#outcome").replaceChildren(...parts);
  listFaults();
  settled.resolve();
  if (!isRecorded) await measure(run);
  if (isWatched) fingerprints = await (await fetch(`/runs/${name}/fingerprints`)).arrayBuffer();
}

// A lesson has its own words for the result, and its own picture.
async function teach(result, settled) {
  const shown = run;
  const begin = await attempt(() => Guide.open(shown, result), { isByItself: true });
  if (run !== shown || !begin) return;
  [outcome, guide] = [result, begin()];
  const { time } = guide.wrong ?? {};
  player.stopAt = time ?? null;
  headline("In the whole run: ", plainVerdictOf(outcome),
    ...guide.wrong ? [" ", button("Go to the first", () => go(time))] : []);
  settled.resolve();
}

// ---- why a run failed: the smallest one that still does, with all its messages

async function explainFailure() {
  const large = run;
  player.playing = false;
  headline("Looking for the smallest run that still fails ...");
  let smaller = null;
  await attempt(() => readLines(`/runs/${large.run}/shrink`, { method: "POST" }, line => {
    smaller = JSON.parse(line);
    if (smaller.left && run === large) headline(`Looking for the smallest run that still fails. Left: ${smaller.left}.`);
  }));
  if (run !== large) return;
  if (!smaller?.run) return watchOutcome(large.run);
  [whole, wholeAt] = [large, player.time];
  if (!recorder) history.pushState(null, "", location.href);
  await show(smaller, { at: 0, playing: false });
  await judged.promise;
  if (run !== smaller) return;
  await go(outcome.violation ?? 0);
  told(outcome.cause ?? "");
  showMoment();
  $("#moment").scrollIntoView({ block: "start" });
}

function leaveSmall() {
  const large = whole;
  whole = null;
  return attempt(() => show(large, { at: wholeAt, playing: false }));
}
addEventListener("popstate", () => { if (whole) leaveSmall(); });

// ---- what clients get now, and why

const isSnowflake = () => run.system === "ids" && (run.scenario.options?.kind ?? "snowflake") === "snowflake";
const asOperation = ([words, index, since, time]) => make("li", {}, `${words} `,
  live(button("Messages", () => explain(index, since, time), "Show all messages and steps that led to this result")),
  ...isSnowflake() && /-> \d+$/.test(words) ? [bitsOf(words.match(/\d+$/)[0])] : []);

const figures = [...document.querySelectorAll("#service dd")];
const diagram = $("#diagram");
const frame = diagram.querySelector("iframe");
let figured = null;
let lastLook = 0;

// Numbers that change with every frame cannot be read.
function showService(now) {
  const part = player.part();
  if (!part || now - lastLook < 250 || figured === part) return;
  [figured, lastLook] = [part, now];
  const { service, from, until, messages, leftOut } = part;
  const rate = value => Math.round(value).toLocaleString("en");
  const values = service ? [rate(service.rate), `${Math.floor(service.availability * 100)}%`, service.median, service.slowest, service.waiting] : ["-", "-", "-", "-", "-"];
  values.push(player.speed > 10 ? "-" : rate((messages.length + leftOut) / (until - from)));
  figures.forEach((figure, place) => { figure.textContent = values[place]; });
  if (part.operations.length > 0) {
    $("#operations").replaceChildren(...part.operations.slice(-5).reverse()
      .map(([since, time, , , words, index]) => asOperation([words, index, since, time])));
  }
}

function showDiagram(query) {
  diagram.open = true;
  frame.src = `/runs/${run.run}/moment?${query}`;
}
const explain = (index, since, time) => {
  player.playing = false;
  showDiagram(`at=${time}&operation=${index}&since=${since}`);
  diagram.scrollIntoView({ block: "nearest" });
};

// A recording has the messages of one moment: that of the violation, or the middle of the run.
async function showRecordedMoment() {
  await judged.promise;
  const page = await attempt(async () => (await request(`/runs/${run.run}/moment?at=${outcome.violation ?? run.seconds / 2}`)).text());
  if (!page || !saved) return;
  const styled = page.replace(/<link rel="stylesheet"[^>]*>/, () => document.querySelector("style:last-of-type").outerHTML);
  if (frame.srcdoc !== styled) frame.srcdoc = styled;
  diagram.open = true;
}
const showMoment = () => isRecorded ? showRecordedMoment() : showDiagram(`at=${player.time}`);
diagram.append(pictureButtons("messages", () => copyOf(frame.contentDocument.querySelector("svg.diagram"))));
diagram.addEventListener("toggle", () => {
  if (!diagram.open) frame.removeAttribute("src");
  else if (!frame.hasAttribute("src")) showMoment();
});
frame.addEventListener("load", () => {
  const inside = frame.contentDocument?.documentElement;
  if (inside) new ResizeObserver(() => { frame.style.height = `${inside.offsetHeight + 4}px`; }).observe(inside);
});

// ---- code that changes while the page is open

let fingerprints = null;
onNewCode(async () => {
  if (!fingerprints) return false;
  if (run.hasScript) return true;
  const [note, before] = [$("#code"), fingerprints];
  remark("The code has changed. Running the same seed again ...");
  await attempt(async () => {
    await open(run.scenario, { at: player.time });
    note.hidden = false;
    const found = await ask(`/runs/${run.run}/difference`, before);
    if (found.time === undefined) {
      note.textContent = `The new code does the same in all ${found.events.toLocaleString("en")} events.`;
      return;
    }
    const words = found.lines.join("; ") || "an event without a visible effect";
    note.replaceChildren(`The new code behaves differently from event ${found.event.toLocaleString("en")} on, at ${clock(found.time)}: ${words}. `,
      button("Go there", () => go(found.time)));
  });
  return true;
});

// ---- studies of this run

listenForTargets(() => outcome ? run : null);
listenForSeeds(() => run, scenario => open(scenario, { playing: true }));

// ---- time

const told = words => { $("#moment").textContent = words; };

function setSpeed() {
  const power = Number($("#speed").value);
  const value = 10 ** power;
  if (player) player.speed = value;
  $("#speed-text").value = speedText(value);
}

async function go(time) {
  player.playing = false;
  await attempt(() => player.go(time));
  keepAddress();
  if (selected) select(selected);
  if (diagram.open) showMoment();
}

async function step(by) {
  const place = await attempt(() => ask(`/runs/${run.run}/step?at=${player.time + (by > 0 ? 1e-7 : 0)}&by=${by}`));
  if (!place) return;
  await go(place.time);
  told(place.lines.join("; ") || "An event without a visible effect.");
}

// The next violation is known only with the result.
async function next() {
  const { time } = player;
  player.playing = false;
  if (!outcome) told("Running to the end, to find the next event ...");
  await judged.promise;
  if (player.time !== time) return;
  const marks = [...(outcome?.events ?? []), ...run.faults.flatMap(fault => [
    [fault.start, "", `${fault.kind} begins: ${fault.where}`], [fault.end, "", `${fault.kind} ends: ${fault.where}`]])];
  if (outcome?.violation) marks.push([outcome.violation, "", outcome.cause ?? "A guarantee fails here."]);
  const found = marks.filter(([time]) => time > player.time + 1e-6 && time < player.end).sort((one, other) => one[0] - other[0])[0];
  if (!found) return told("Nothing more happens until the end.");
  return go(found[0]).then(() => told(`${clock(found[0])}: ${found[1]} ${found[2]}`));
}

const commands = {
  play: async () => {
    if (lesson && player.time >= player.end) await go(opening);
    player.playing = !player.playing && player.time < player.end;
    if (!player.playing && selected) select(selected);
  },
  back: () => step(-1),
  forward: () => step(1),
  next,
  diagram: () => { if (diagram.open) diagram.open = false; else showMoment(); },
};

document.querySelector(".player").addEventListener("click", event => commands[event.target.dataset.do]?.());
$("#speed").addEventListener("input", setSpeed);
$("#search").addEventListener("submit", async event => {
  event.preventDefault();
  const what = new FormData(event.target).get("what");
  const found = await attempt(() => ask(`/runs/${run.run}/find?at=${player.time + 1e-7}&what=${encodeURIComponent(what)}`));
  if (!found) return;
  if (found.time === undefined) return told(`No later event has the words "${what}". Try words such as "n2 leads", "n2 goes down" or "is lost".`);
  await go(found.time);
  told(`${clock(found.time)}: ${found.lines.join("; ")}`);
});
settings.addEventListener("submit", event => {
  event.preventDefault();
  const scenario = fromForm();
  if (scenario.faults === "by hand") scenario.faults = run?.scenario.faults ?? "none";
  attempt(() => open(scenario, { playing: true }));
});
document.addEventListener("keydown", event => {
  if (/INPUT|SELECT|BUTTON|TEXTAREA/.test(event.target.tagName) || event.ctrlKey || event.metaKey || event.altKey) return;
  if (player && run.nodes.includes(`n${event.key}`)) return openMenu(`n${event.key}`);
  const command = { " ": "play", ",": "back", ".": "forward", n: "next", d: "diagram" }[event.key];
  if (!command || !player || (lesson && command !== "play")) return;
  event.preventDefault();
  commands[command]();
});

// ---- the stage under the pointer

const at = event => {
  const box = canvas.getBoundingClientRect();
  return [event.clientX - box.left, event.clientY - box.top];
};
canvas.addEventListener("pointerdown", event => {
  const host = stage?.hostAt(...at(event));
  menu.close();
  if (!host) return;
  drag = { from: host, to: at(event) };
  canvas.setPointerCapture(event.pointerId);
});
canvas.addEventListener("pointermove", event => {
  const place = at(event);
  if (drag) drag.to = place;
  canvas.style.cursor = stage?.hostAt(...place) || (!lesson && stage?.linkAt(...place)) ? "pointer" : "";
});
canvas.addEventListener("click", event => {
  const link = !stage || lesson || stage.hostAt(...at(event)) ? null : stage.linkAt(...at(event));
  if (link && !saved) menu.openLink(...link, run, player.time, at(event));
});
canvas.addEventListener("pointerup", event => {
  if (!drag) return;
  const [from, to] = [drag.from, stage.hostAt(...at(event))];
  drag = null;
  if (from === to) openMenu(from);
  else if (to && !saved && !lesson) menu.openLink(from, to, run, player.time, at(event));
});
addEventListener("resize", () => stage?.fit());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => stage?.readColours());

// ---- the bar: what users got over the whole run, with faults and violations

bar.addEventListener("pointerdown", event => seek(event));
bar.addEventListener("pointermove", event => { if (event.buttons) seek(event); });
bar.addEventListener("keydown", event => {
  const by = { ArrowLeft: -0.01, ArrowRight: 0.01, PageDown: 0.1, PageUp: -0.1, Home: -1, End: 1 }[event.key];
  if (by && player) {
    event.preventDefault();
    go(player.time + by * player.end);
  }
});
function seek(event) {
  if (!player) return;
  const box = bar.getBoundingClientRect();
  go(player.end * Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)));
}

// ---- frames

// Nodes that must agree cannot answer unless more than half of them run and reach each other.
function lacksMajority({ hosts, cuts: isCut }) {
  if (run.nodes.length < 2 || !outcome?.guarantees.some(({ name }) => name === "agreement") || !(player.part()?.service?.waiting > 0)) return false;
  const running = run.nodes.filter(node => hosts.get(node)?.up);
  return running.every(node => 2 * running.filter(other => !isCut?.(node, other)).length <= run.nodes.length);
}

let names = "";
function draw(now) {
  const passed = Math.min((now - last) / 1000, 0.1);
  last = now;
  if (player) {
    // A lesson tells each event, so it waits until it knows them.
    if (!lesson || guide) player.advance(passed);
    if (player.error) {
      told(player.error);
      player.error = null;
    }
    showService(now);
  }
  if (player?.hasScene && stage.isStale(player.time, player.playing, player.part(), outcome, selected, drag?.to)) {
    const scene = player.scene();
    stage.draw({ ...guide?.draw(scene) ?? scene, ...faultsAt(run, player.time), selected, link: drag });
    $("#stalled").hidden = !lacksMajority(stage.scene);
    drawTimeline(bar, { run, outcome, time: player.time, colours: stage.colours, isPlain: stage.isPlain });
    $("#time").value = lesson ? `${clock(player.time, 1)} of ${clock(player.end, 0)}`
      : `${clock(player.time)} of ${clock(player.end)}`;
    bar.ariaValueNow = (player.time / player.end).toFixed(3);
    bar.ariaValueText = clock(player.time);
    const label = player.playing ? "Pause" : "Play";
    const play = document.querySelector("[data-do=play]");
    if (play.textContent !== label) play.textContent = label;
    if (names !== scene.names.join()) {
      names = scene.names.join();
      $("#legend").replaceChildren(...scene.names.slice(0, 12).map((name, place) =>
        make("span", { className: `name name-${place % 6}${place % 12 < 6 ? "" : " circle"}` }, name)));
    }
  }
  requestAnimationFrame(draw);
}

// ---- start

// It does not wait for the first run: that never gets its frames if a quick fault replaces it.
requestAnimationFrame(draw);
await attempt(async () => {
  const given = location.hash.length > 1 ? fromLink(location.hash) : null;
  const system = new URLSearchParams(location.search).get("system");
  if (given?.speed !== undefined) $("#speed").value = given.speed;
  if (system) settings.elements.system.value = system;
  const choice = settings.elements.system.selectedOptions[0];
  const scenario = given?.scenario ?? { system: choice.value, for: choice.dataset.for, faults: "none" };

  // A second after the start there is a leader, and clients get answers.
  opening = given?.at ?? opening;
  load = scenario.load;
  await open(prepared(turned(scenario)), { at: opening });
  showDials(() => open(prepared(turned(scenario)), { at: opening, playing: true }).then(() => judged.promise));

  // Real programs are slow to run again, so a lesson leaves time to break them at the right moment.
  prediction.then(() => {
    player.playing = player.time < player.end && !(lesson && run.hasPrograms && run.faults.length === 0);
  });
  if (given?.build && given.build !== run.build)
    remark(`This link was made with version ${given.build}. This is another one, so the run can take another course.`);
});

await record(async wants => {
  const recordRun = async () => {
    await (lesson ? judged.promise : showRecordedMoment());
    await player.record(60_000);
  };
  await recordRun();
  if (typeof outcome.violation === "number" && wants("why") && !run.hasScript) await explainFailure().then(recordRun);
});
