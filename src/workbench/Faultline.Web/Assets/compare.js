// Two runs side by side that differ in one setting, with one clock.
import { answersOf, failureOf, plainVerdictOf, pulsesOf, shareOf, verdictOf } from "./answers.js";
import { Budget } from "./budget.js";
import { ChatWindow } from "./chat.js";
import { hasDials, showDials, tagsNow, turned } from "./dials.js";
import { faultsAt } from "./faults.js";
import { Hearing } from "./hearing.js";
import { Lanes } from "./lanes.js";
import { Latencies } from "./latencies.js";
import { did, forget, found, lesson, prediction } from "./lesson.js";
import { $, attempt, clock, fromLink, keepLink, make, speedText, span } from "./page.js";
import { pictureButtons } from "./picture.js";
import { Player, ask } from "./player.js";
import { Price } from "./price.js";
import { FloodQueues } from "./queues.js";
import { isRecorded, record } from "./recording.js";
import { saveButton } from "./save.js";
import { Segments } from "./segments.js";
import { Speech } from "./speech.js";
import { Stage } from "./stage.js";
import {
  Story, crowdEventsOf, failureEventsOf, faultEventsOf, leaderEventsOf, longestOf, waitOf, waitsOf,
} from "./story.js";

const form = $("#pair");
const bar = $("#when");
const cut = $("#cut");
const sides = [...document.querySelectorAll(".pair > section")].map(element => ({ element, run: null }));

// The picture of a lesson. It is opened with both runs, each with its answers and with what the view has loaded for it.
const View = {
  budget: Budget, flood: FloodQueues, hearing: Hearing, latencies: Latencies, price: Price, segments: Segments,
  speech: Speech,
}[lesson?.view];
const view = View && new View($("#view"));

let state = null;
let opened = 0;
let last = performance.now();
let counted = 0;
let playing = false;

// The settings before the slider was moved, with the start of each fault: one that is shortened to nothing comes back.
let unmoved;

// ---- settings

function changed(scenario, { name, value }) {
  if (name !== "options") return { ...scenario, [name]: value };
  return { ...scenario, options: { ...scenario.options, ...Object.fromEntries(value.split(/[,\s]+/).filter(Boolean).map(option => option.split("=", 2))) } };
}

function toForm() {
  for (const field of form.elements) if (field.name && state.scenario[field.name] !== undefined) field.value = state.scenario[field.name];
  form.elements.change.value = state.change.name;
  form.elements.value.value = textOf(state.change.value);
}

// Listed faults have no short text.
const textOf = value => Array.isArray(value) ? "by hand" : value;

// Each system has its own numbers of nodes, options and duration. What was set for another one does not fit.
form.elements.system.addEventListener("change", ({ target }) => {
  for (const name of ["nodes", "rate"]) form.elements[name].value = "";
  form.elements.for.value = target.selectedOptions[0].dataset.for;
  const { options, faults, ...kept } = state.scenario;
  state = { ...state, scenario: { ...kept, faults: "none" } };
});

function fromForm() {
  const { change, value, ...given } = Object.fromEntries(new FormData(form));
  const scenario = { ...state.scenario };
  for (const [name, text] of Object.entries(given)) {
    if (text.trim()) scenario[name] = text.trim();
    else delete scenario[name];
  }
  const isSame = change === state.change.name && value === textOf(state.change.value);
  return { ...state, scenario, change: isSame ? state.change : { name: change, value: value.trim() } };
}

const nameOf = (scenario, { name, value }) => {
  if (name === "system") return scenario.system;
  if (name === "faults") return `${scenario.system}, ${Array.isArray(scenario.faults) ? scenario.faults.map(fault => fault.kind).join(", ") : `faults ${scenario.faults}`}`;
  const own = name === "options" ? value.split(/[,\s]+/).map(option => option.split("=")[0])
    .map(option => `${option}=${scenario.options?.[option] ?? "default"}`).join(", ") : `${name} ${scenario[name] ?? "default"}`;
  return `${scenario.system}, ${own}`;
};

// ---- the faults whose length the slider sets: those of the first kind that is listed, or a partition

const seconds = time => `${Math.round(time * 1e3)}ms`;
const faultNames = { crash: "Crash", flood: "Flood", loss: "Outage", "power-loss": "Power cut", pause: "Pause" };

// A new partition begins at a sixth of the run: the smaller half of the nodes and every second client on one side.
function newPartition() {
  const { nodes, clients, seconds: end } = sides[0].run;
  const minority = nodes.slice(0, Math.max(1, Math.floor((nodes.length - 1) / 2)));
  return {
    kind: "partition", start: seconds(end / 6),
    side: [...minority, ...clients.filter((_, place) => place % 2 === 0)],
    other: [...nodes.filter(node => !minority.includes(node)), ...clients.filter((_, place) => place % 2 === 1)],
  };
}

function withFaults(length) {
  const { settings, runs } = unmoved;
  const resized = (faults, run) => {
    const isListed = Array.isArray(faults) && faults.length > 0;
    const all = isListed ? faults.map((fault, place) => [fault, run.faults[place].start]) : [[newPartition(), run.seconds / 6]];
    const left = all.flatMap(([fault, start]) => fault.kind !== all[0][0].kind ? [fault]
      : length > 0 ? [{ ...fault, start: seconds(start), end: seconds(Math.min(start + length, run.seconds)) }] : []);
    return left.length > 0 ? left : "none";
  };
  const { scenario, change } = settings;
  return {
    scenario: { ...scenario, faults: resized(scenario.faults, runs[0]) },
    change: Array.isArray(change.value) ? { ...change, value: resized(change.value, runs[1]) } : change,
  };
}

// ---- runs

async function open(next, { isMoved = false } = {}) {
  const [turn, tags] = [++opened, tagsNow()];
  const at = sides[0].player?.time ?? next.at ?? 0;
  const start = (scenario, side, query = "") => ask(`/runs?${query}${side.run ? `&replaces=${side.run.run}` : ""}`, JSON.stringify(scenario));

  // A dial may set an option that only the second system has.
  const first = await start(next.scenario, sides[0], hasDials ? "fit" : "");

  // Unset values depend on the system, and must not differ for that reason. A single server says nothing about the size of others.
  const { usual, system } = first;
  const scenario = { ...usual.nodes > 1 ? { nodes: String(usual.nodes) } : {}, rate: String(usual.rate), for: usual.for, ...next.scenario, system };
  const second = await start(changed(scenario, next.change), sides[1], "fit");
  if (turn !== opened) return;
  state = { ...next, scenario };
  first.tags = second.tags = tags;
  if (!isMoved) unmoved = { settings: state, runs: [first, second] };
  [first, second].forEach((run, place) => show(sides[place], run, place === 0 ? scenario : changed(scenario, next.change)));
  toForm();
  const end = Math.min(first.seconds, second.seconds);
  [bar.max, bar.step] = [end, end / 1000];
  [cut.max, cut.step] = [end * 2 / 3, end / (isRecorded ? 6 : 30)];
  const [fault] = first.faults;
  $("#cut-name").textContent = faultNames[unmoved.runs[0].faults[0]?.kind] ?? "Partition";
  if (!isMoved) cut.value = fault ? fault.end - fault.start : 0;
  const length = isMoved ? Number(cut.value) : fault ? fault.end - fault.start : 0;
  $("#cut-text").value = length >= 120 ? span(length) : length > 0 ? clock(length, 0) : "none";
  Promise.all(sides.map(side => side.followed)).then(() => {
    if (!view || turn !== opened || !sides.every(side => side.answers)) return;
    view.open(sides.map(side => ({ ...side })));
    $("#view").hidden = false;
    view.draw(sides[0].player.time);
  });
  await go(Math.min(at, end));
  setPlaying(playing);
  if (!hasDials) keepLink({ ...state, at: Number(bar.value), speed: Number($("#speed").value) });
}

function show(side, run, scenario) {
  forget(side === sides[0] ? "first" : "second");
  Object.assign(side, { run, player: Object.assign(new Player(run), { time: side.player?.time ?? 0 }), answers: null,
    lanes: null, chat: null, story: null });
  Object.assign(side.player, { speed: speed(), playing });
  side.element.querySelector(".chat").hidden = !isChat(run);
  side.stage = new Stage(side.element.querySelector(".small-stage"), run,
    { isPlain: Boolean(lesson), labels: lesson?.labels });
  side.element.querySelector("h2").textContent = lesson?.titles[sides.indexOf(side)] || nameOf(scenario, state.change);
  side.element.querySelector("table").hidden = true;
  side.followed = follow(side, run);
}

const isChat = run => run.system.startsWith("chat-");

async function follow(side, run) {
  const result = side.element.querySelector(".result");
  for (;;) {
    const outcome = await attempt(() => ask(`/runs/${run.run}/outcome`), { isByItself: true });
    if (side.run !== run || !outcome) return;
    if (outcome.verdict) {
      const answers = await attempt(() => answersOf(run));
      const loaded = View?.load && await attempt(() => View.load(run));
      const chat = isChat(run) && await attempt(() => ask(`/runs/${run.run}/chat`));
      if (side.run !== run || !answers) return;
      if (chat?.user) side.chat = new ChatWindow(side.element.querySelector(".chat"), chat);
      side.lanes = new Lanes(side.element.querySelector(".lanes"), run, answers);
      Object.assign(side, { answers, loaded });
      side.element.querySelector("thead th").textContent = side.lanes.cut ? "In the partition" : "Operations";
      const share = `${shareOf(answers)} answered within 1\u00a0s.`;
      if (lesson) teach(side, outcome);
      result.replaceChildren(...lesson
        ? [make("p", {}, "In the whole run: ", plainVerdictOf(outcome, answers), `, ${share}`)]
        : [
        make("p", {}, verdictOf(run, outcome), ` ${share} Median latency ${outcome.median}.`),
        ...outcome.cause ? [make("p", { className: "cause" }, outcome.cause)] : []]);
      return count(side);
    }
    result.replaceChildren(make("p", { className: "note" }, `Running to the end: ${Math.round(100 * outcome.progress)}%`));
    await new Promise(resolve => setTimeout(resolve, 150));
  }
}

// Tells the events of one side, and gives the lesson the figures that its table has at the end.
function teach(side, outcome) {
  const { element, run, answers, lanes } = side;
  const events = [...faultEventsOf(run),
    ...view?.isQuiet ? [] : [...leaderEventsOf(run, outcome), ...crowdEventsOf(run, answers)]];
  side.story = new Story(element.querySelector(".story"),
    [{ time: 0, text: "The run begins." }, ...events, ...view?.isQuiet ? [] : failureEventsOf(outcome, events)], 2);
  const total = kind =>
    lanes.groups.reduce((sum, group) => sum + lanes.count(group, run.seconds)[kind], 0).toLocaleString("en");
  const longest = longestOf(waitsOf(run, answers));
  found(side === sides[0] ? "first" : "second", {
    none: total("none"), old: total("old"), share: shareOf(answers),
    longest: longest ? waitOf(run, longest) : "no noticeable time",
    check: failureOf(outcome) ? "wrong data" : "nothing wrong",
  }, run);
}

function count({ lanes, element, player }) {
  const table = element.querySelector("table");
  table.hidden = false;
  table.tBodies[0].replaceChildren(...lanes.groups.map(group => {
    const { ok, none, old } = lanes.count(group, player.time);
    return make("tr", {}, make("th", { scope: "row" }, group.title),
      ...[[ok, "answered"], [none, "no-answer"], [old, "outdated"]].map(([number, kind]) => make("td", { className: `number ${kind}` }, number.toLocaleString("en"))));
  }));
}

// ---- time

const speed = () => 10 ** Number($("#speed").value);
function setPlaying(plays) {
  playing = plays;
  for (const { player } of sides) if (player) player.playing = playing;
  $("#play").textContent = playing ? "Pause" : "Play";
}

async function go(time) {
  bar.value = time;
  await attempt(() => Promise.all(sides.map(({ player }) => player.go(time))));
  for (const side of sides) if (side.lanes) count(side);
}

const toggle = () => !playing && Number(bar.value) >= Number(bar.max) ? go(0).then(() => setPlaying(true)) : setPlaying(!playing);
$("#play").addEventListener("click", toggle);
bar.addEventListener("input", () => {
  setPlaying(false);
  go(Number(bar.value)).then(() => { if (Number(bar.value) >= Number(bar.max)) did("end"); });
});
$("#speed").addEventListener("input", setSpeed);
function setSpeed() {
  $("#speed-text").value = speedText(speed());
  for (const { player } of sides) if (player) player.speed = speed();
}
const slide = () => open(withFaults(Number(cut.value)), { isMoved: true });
cut.addEventListener("change", () => attempt(() => slide()
  .then(() => Promise.all(sides.map(side => side.followed))).then(() => did("slider"))));
// A line of the reader is one more operation of the first user, in both chats.
$("#line").hidden = !lesson?.controls.includes("line");
$("#line").addEventListener("submit", event => attempt(async () => {
  event.preventDefault();
  const { run, player } = sides[0];
  if (player.time > run.seconds - 2) await go((run.faults[0]?.start ?? 0) + 1);
  const at = player.time;
  const load = { lines: [...state.scenario.load?.lines ?? [], { at, text: event.target.elements.text.value }] };
  event.target.reset();
  unmoved.settings = { ...unmoved.settings, scenario: { ...unmoved.settings.scenario, load } };
  playing = true;
  await open({ ...state, scenario: { ...state.scenario, load } }, { isMoved: true });
  did("typed", run.faults.some(({ start, end }) => start <= at && at < end) ? "down" : "");
}));
form.addEventListener("submit", event => {
  event.preventDefault();
  attempt(() => open(fromForm()));
});
document.addEventListener("keydown", event => {
  if (event.key !== " " || /INPUT|SELECT|BUTTON|A|SUMMARY/.test(event.target.tagName) || !sides[0].player) return;
  event.preventDefault();
  toggle();
});
const readColours = () => sides.forEach(({ stage }) => stage?.readColours());
addEventListener("resize", () => sides.forEach(({ stage }) => stage?.fit()));
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", readColours);

function frame(now) {
  const passed = Math.min((now - last) / 1000, 0.1);
  last = now;
  if (sides.every(({ player }) => player)) {
    // A lesson may hide the runs until the reader has guessed.
    if (playing && bar.offsetParent && (!lesson || sides.every(({ story }) => story))) advance(passed);
    for (const { player, stage, answers, lanes, chat, story, run } of sides) {
      lanes?.draw(player.time, stage.colours);
      if (!player.hasScene || !stage.isStale(player.time, player.part(), answers)) continue;
      const scene = player.scene();
      stage.draw({ ...scene, pulses: answers ? pulsesOf(answers, player.time) : scene.pulses,
        ...faultsAt(run, player.time) });
      chat?.draw(player.time);
      story?.draw(player.time);
      if (player !== sides[0].player) continue;
      if (!$("#view").hidden) view.draw(player.time);
      $("#time").value = `${clock(player.time, 1)} of ${clock(Number(bar.max), 0)}`;
    }
    if (now - counted > 250 && playing) {
      counted = now;
      for (const side of sides) if (side.lanes) count(side);
    }
  }
  requestAnimationFrame(frame);
}

// Both continue together: if one has to wait for the server, the other waits too.
function advance(passed) {
  const players = sides.map(({ player }) => player);
  if (!players.every(player => player.part())) return players.forEach(player => player.load().catch(() => setPlaying(false)));
  for (const player of players) player.advance(passed);
  const time = Math.min(...players.map(player => player.time));
  for (const player of players) player.time = time;
  bar.value = time;
  const isEnd = time >= Number(bar.max) - 1e-9;
  if (isEnd || players.some(player => !player.playing)) {
    setPlaying(false);
    if (isEnd) did("end");
    for (const side of sides) if (side.lanes) count(side);
  }
}

// ---- start

for (const side of sides) side.element.append(pictureButtons("run", () => side.stage.picture()));
form.append(saveButton("comparison", () => [location.href]));

const usual = { system: "kv-async", nodes: "5", clients: "8", for: "30s", faults: "none" };
await attempt(async () => {
  const linked = location.hash.length > 1 ? fromLink(location.hash) : {};
  const given = state = { scenario: usual, change: { name: "system", value: "kv-paxos" }, ...linked };
  if (given.speed !== undefined) $("#speed").value = given.speed;
  setSpeed();
  const turnedState = () => ({ ...given, scenario: turned(given.scenario) });
  await open(turnedState());
  showDials(async () => {
    [sides[0].player.time, playing] = [given.at ?? 0, true];
    await open(turnedState());
    await Promise.all(sides.map(side => side.followed));
  });
  prediction.then(() => { if (location.hash.length > 1) setPlaying(true); });
});
requestAnimationFrame(frame);

await record(async wants => {
  const recordBoth = messages => Promise.all(sides.map(side => side.followed.then(() => side.player.record(messages))));
  await recordBoth(40_000);
  for (let place = 0; wants("slider") && place <= Math.round(cut.max / cut.step); place++) {
    cut.value = place * cut.step;
    await slide();
    await recordBoth(3_000);
  }
});
