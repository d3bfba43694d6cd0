// Plays the failing run of a lab. Its events can be milliseconds or minutes apart, so each gets the same time to play.
import { faultsAt } from "./faults.js";
import { Lifelines } from "./lab-lifelines.js";
import { views } from "./lab-views.js";
import { $, clock } from "./page.js";
import { Player } from "./player.js";
import { Stage } from "./stage.js";
import { Story } from "./story.js";

const millisecondsPerEvent = 2000;

/** The seconds after an event in which the messages that it causes are on their way. */
const reaction = 0.03;

/**
 * @type {{ lab: string, answers: import("./lab-views.js").LabAnswer[], seconds: number, planned: any[],
 *   faults: [number, number, number | null][], frames: any, lifelines: any }}
 */
const { lab, answers, seconds, planned, faults, frames, lifelines } = JSON.parse($("#stage").dataset.run);

/** @type {string[]} */
const hosts = frames.hosts.map((/** @type {string[]} */ [host]) => host);

// A client sits next to its node, so the node speaks for it.
const run = {
  seconds,
  nodes: hosts.filter(host => host.startsWith("n")),
  clients: [],
  scenario: { faults: planned },
  faults: faults.map(([start, end, jump], place) =>
    ({ start, end, jump, kind: planned[place].kind, clocks: jump && planned[place].nodes, liars: [] })),
};

const events = [...$("#events").children].map(row => ({
  row,
  time: Number(row.dataset.time),
  node: row.dataset.node,
  words: row.dataset.text,
  text: [row.dataset.node, row.dataset.text].filter(Boolean).join(": "),
  isWrong: row.matches(".wrong"),
}));

const stage = new Stage($("#stage"), run);
const drawView = views[lab]({ element: $("#view"), run, answers, stage });
const diagram = new Lifelines($("#lifelines"), run.nodes, lifelines);
const story = new Story($("#story"), events, 2);
const player = Object.assign(new Player(run), { parts: [frames] });
const last = events.length - 1;

/** The index of the latest event, plus the share of the way to the next. */
let position = 0;
let isPlaying = !matchMedia("(prefers-reduced-motion: reduce)").matches;
let drawnAt = performance.now();

/** Most of the way from one event to the next shows the reaction to it. */
function timeNow() {
  const slowShare = 0.7;
  const from = events[Math.floor(position)].time;
  const gap = events[Math.ceil(position)].time - from;
  const share = position % 1;
  if (gap <= reaction) return from + gap * share;
  if (share <= slowShare) return from + reaction * share / slowShare;
  return from + reaction + (gap - reaction) * (share - slowShare) / (1 - slowShare);
}

/** The latest request or response of each node. A long one is shortened to its ends. */
function bubbles() {
  const half = $("#stage").clientWidth < 500 ? 10 : 16;
  const told = events.slice(0, Math.floor(position) + 1).filter(event => event.node);
  return new Map(told.map(({ node, words, isWrong }) => {
    const text = words.length > 2 * half ? `${words.slice(0, half)}…${words.slice(-half)}` : words;
    return [node, { text, isWrong }];
  }));
}

function show() {
  const time = timeNow();
  player.time = time;
  const scene = player.scene();
  stage.draw({ ...scene, ...drawView(scene), ...faultsAt(run, time), says: bubbles() });
  story.draw(time);
  diagram.show(time);
  events.forEach(({ row }, place) => { row.ariaCurrent = place === Math.floor(position) ? "step" : null; });
  $("#seek").value = position;
  $("#time").value = clock(time, 3);
}

/** @param {number} now */
function animate(now) {
  const passed = Math.max(0, Math.min(now - drawnAt, 100));
  drawnAt = now;
  if (isPlaying) go(Math.min(last, position + passed / millisecondsPerEvent), true);
  if (stage.isStale(position)) show();
  requestAnimationFrame(animate);
}

/** @type {(place: number, plays: boolean) => void} */
function go(place, plays) {
  position = place;
  isPlaying = plays && place < last;
  const label = isPlaying ? "Pause" : "Play";
  if ($("#play").textContent !== label) $("#play").textContent = label;
}

matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => stage.readColours());
$("#seek").max = last;
$("#seek").addEventListener("input", () => go($("#seek").valueAsNumber, false));
$("#play").addEventListener("click", () => go(position < last ? position : 0, !isPlaying));
events.forEach(({ row }, place) => row.querySelector("button").addEventListener("click", () => go(place, false)));
requestAnimationFrame(animate);
