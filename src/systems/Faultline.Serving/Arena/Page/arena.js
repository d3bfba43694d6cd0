// The page of the arena: connects to the server, keeps the game's time, and shows what happens.

import { Client } from "./client.js";
import { Controls } from "./controls.js";
import { rate, size } from "./rules.js";
import { colourOf, Scene } from "./scene.js";
import { drawShot } from "./shot.js";

const mostTicksAtOnce = 8;
const longestSilence = 4000;
const pauseBeforeReturn = 1000;
const ghostTime = 2500;

// The walls that are shown before the game has sent its map.
const lobby = [[300, 300, 420, 420], [640, 500, 1000, 560], [300, 700, 420, 820], [700, 760, 760, 900]];

const find = id => document.getElementById(id);
const [view, start, name, message, health, panel, open] = ["view", "start", "name", "message", "health", "panel", "open"].map(find);
const techniques = ["prediction", "reconciliation", "interpolation", "compensation"].map(one => panel.querySelector(`[name=${one}]`));
const sliders = [...panel.querySelectorAll("[type=range]")];
const scene = new Scene(view);
const isStill = matchMedia("(prefers-reduced-motion: reduce)");
const controls = new Controls(view, find("stick"), find("fire"), number => techniques[number - 1].click());

let socket = null;
let client = null;
let isPlaying = false;
let game = null;
let shownScores = "";
let heardAt = 0;
let due = 0;
let lastFrame = 0;
let killer = null;
let lastShot = null;
let marks = { recoil: -Infinity, hurt: -Infinity, hit: -Infinity };
let counts = { frames: 0, received: 0, sent: 0, since: performance.now() };

const keep = (storage, key, value) => {
  try {
    if (value === undefined) return storage.getItem(key);
    storage.setItem(key, value);
  } catch {
    // Without storage, players lose their place when they reload the page.
  }
  return null;
};

const say = words => socket?.readyState === WebSocket.OPEN && socket.send(JSON.stringify(words));
const enter = () => say({ plays: true, key: keep(sessionStorage, "arena"), lastKey: keep(localStorage, "arena") });

function connect() {
  socket?.close();
  const own = socket = new WebSocket(`ws://${location.host}/play`);
  own.binaryType = "arraybuffer";
  heardAt = performance.now();
  own.onopen = () => {
    if (game) say({ link: link() });
    if (isPlaying) enter();
  };
  own.onmessage = ({ data }) => {
    if (own !== socket) return;
    heardAt = performance.now();
    if (typeof data === "string") hear(JSON.parse(data));
    else if (client) receive(new Uint8Array(data));
  };
  own.onclose = () => own === socket && setTimeout(() => own === socket && connect(), pauseBeforeReturn);
}

function hear(words) {
  if (words.link && !game) {
    game = words;
    for (const slider of sliders) slider.value = words.link[slider.name];
    showLink();
  }
  if (words.compensates !== undefined) techniques[3].checked = words.compensates;
  if (words.full) message.textContent = `All ${words.full} places are taken. Reload the page when somebody has left.`;
  if (!words.key) return;
  keep(sessionStorage, "arena", words.key);
  keep(localStorage, "arena", words.key);
  client ??= new Client(name.value.trim() || "Player", game.delay);
  choose();
}

function receive(bytes) {
  counts.received += bytes.length;
  const [now, before] = [performance.now(), client.own.health];
  for (const notice of client.take(bytes, now)) {
    if (notice.kind === "kill" && notice.victim === client.place) killer = notice.killer;
    if (notice.kind === "shot") showShot(notice, now);
  }
  const own = client.own;
  if (own.health < before) marks.hurt = now;
  if (before <= 0 && own.health > 0) {
    controls.yaw = Math.atan2(size * 16 - own.y, size * 16 - own.x);
    killer = null;
  }
  showScores();
}

function showShot(shot, now) {
  if (shot.hits) marks.hit = now;
  if (!shot.seen) return;
  lastShot = { ...shot, at: now };
  drawShot(find("shot"), shot);
  const apart = Math.round(Math.hypot(shot.server.x - shot.seen.x, shot.server.y - shot.seen.y));
  const how = techniques[3].checked ? `It looked ${Math.round(shot.back)} ms back.` : "It did not look back.";
  find("shot-text").textContent = `${shot.hits ? "Hit" : "Missed"}: for the server, ${nameOf(shot.target)} was ${apart} units from where you saw it. ${how}`;
}

const nameOf = place => place < game.bots ? `Bot ${place + 1}` : client.names[place];

// Shows the scores of all players, including those who have left since this page was opened.
function showScores() {
  const rows = client.scores.map(([kills, deaths], place) => ({ name: nameOf(place), kills, deaths, place })).filter(score => score.name !== undefined)
    .sort((one, other) => other.kills - one.kills || one.deaths - other.deaths || one.place - other.place);
  const text = JSON.stringify(rows);
  if (text === shownScores) return;
  shownScores = text;
  find("scores").tBodies[0].replaceChildren(...rows.map(({ name, kills, deaths, place }) => {
    const row = document.createElement("tr");
    if (place === client.place) row.className = "you";
    for (const text of [name, kills, deaths]) row.insertCell().textContent = text;
    const colour = document.createElement("i");
    colour.style.background = colourOf(place);
    row.cells[0].prepend(colour);
    return row;
  }));
}

const link = () => Object.fromEntries(sliders.map(slider => [slider.name, Number(slider.value)]));

function showLink() {
  for (const slider of sliders) slider.previousElementSibling.textContent = `${slider.value} ${slider.dataset.unit}`;
}

const choose = () => techniques.forEach(one => { client.techniques[one.name] = one.checked; });

function frame(now) {
  requestAnimationFrame(frame);
  const passed = Math.min(now - lastFrame, 250);
  lastFrame = now;
  counts.frames++;
  if (client && now - heardAt > longestSilence) connect();
  const isReady = client?.isReady;
  if (isReady) act(now, passed);
  if (client) send(client.packet(now));
  if (!isReady) {
    const yaw = isStill.matches ? 0.4 : 0.4 + Math.sin(now / 9000) / 2;
    scene.draw({ walls: lobby, at: [130, 560], yaw, others: [], now, recoil: 0, hurt: 0, hit: 0 });
    return;
  }

  const fading = (since, time) => Math.max(0, 1 - (now - since) / time);
  const isAlive = client.own.health > 0;
  scene.draw({
    walls: client.walls, at: client.view(due, passed), yaw: controls.yaw, others: client.others(now), nameOf, isAlive, now, ghosts: ghosts(now),
    recoil: fading(marks.recoil, 160), hurt: fading(marks.hurt, 500), hit: fading(marks.hit, 350),
  });
  tell(isAlive);

  // A lesson around this page draws both.
  if (parent !== window) parent.postMessage({ shown: client.view(due, 0), confirmed: client.confirmed }, "*");
}

function act(now, passed) {
  controls.turn(passed / 1000);

  // After a long pause, most ticks are skipped: to execute them all would only delay the next frame as well.
  due = Math.min(due + passed * rate / 1000 * client.speed, mostTicksAtOnce);
  for (; due >= 1; due--) {
    const fires = client.own.health > 0 && client.own.reload === 0 && controls.takeFire();
    if (fires) marks.recoil = now;
    client.tick(controls.wanted, controls.yaw, fires, now);
  }
}

function send(bytes) {
  if (!bytes || socket.readyState !== WebSocket.OPEN) return;
  counts.sent += bytes.length;
  socket.send(bytes);
}

function ghosts(now) {
  if (!lastShot || now - lastShot.at > ghostTime) return null;
  const style = getComputedStyle(document.documentElement);
  return [["server", lastShot.server], ["judged", lastShot.judged]]
    .map(([label, { x, y }]) => ({ x, y, label, colour: style.getPropertyValue(`--${label}`) }));
}

function tell(isAlive) {
  const { health: left } = client.own;
  health.hidden = !isAlive;
  health.querySelector("meter").value = left;
  health.querySelector("output").value = left;
  const by = killer === null ? "" : ` by ${nameOf(killer)}`;
  const words = client.isSilent ? "The server does not answer." : isAlive ? "" : `You were shot${by}. You return in a moment.`;
  if (message.textContent !== words) message.textContent = words;
}

function showFigures() {
  const now = performance.now();
  const seconds = (now - counts.since) / 1000;
  const figures = { frames: `${Math.round(counts.frames / seconds)}/s` };
  if (client) {
    client.corrections = client.corrections.filter(one => now - one.at < 5000);
    const jump = Math.max(0, ...client.corrections.map(one => one.distance));
    Object.assign(figures, {
      trip: `${Math.round(client.trip)} ms`,
      corrections: `${(client.corrections.length / 5).toFixed(1)}/s`,
      jump: `${jump.toFixed(jump < 10 ? 1 : 0)} units`,
      received: `${(counts.received / 1000 / seconds).toFixed(1)} kB/s`,
      sent: `${(counts.sent / 1000 / seconds).toFixed(1)} kB/s`,
    });
  }
  for (const [key, text] of Object.entries(figures)) panel.querySelector(`[data-is=${key}]`).textContent = text;
  counts = { frames: 0, received: 0, sent: 0, since: now };
}

function play() {
  start.hidden = true;
  keep(localStorage, "arena-name", name.value);
  view.focus();
  isPlaying = true;
  enter();
}

start.addEventListener("submit", event => {
  event.preventDefault();
  play();
});
open.addEventListener("click", () => open.setAttribute("aria-expanded", panel.classList.toggle("open")));
view.addEventListener("pointerdown", () => {
  panel.classList.remove("open");
  open.setAttribute("aria-expanded", false);
});
for (const slider of sliders) {
  slider.addEventListener("input", () => {
    showLink();
    say({ link: link() });
  });
}
for (const one of techniques) {
  one.addEventListener("change", () => {
    if (client) choose();
    // A lesson around this page ticks its step off.
    if (parent !== window) parent.postMessage(one.name, "*");
    if (one.name === "compensation") say({ compensates: one.checked });
  });
}

// The player's view of the game, for scripts that control the player.
globalThis.arena = {
  look() {
    if (!client?.isReady) return { isReady: false };
    const [x, y] = client.view(due, 0);
    const { isWaiting, corrected: corrections } = client;
    return { isReady: true, x, y, yaw: controls.yaw, others: client.others(performance.now()), isWaiting, corrections };
  },
};
name.value = keep(localStorage, "arena-name") ?? "";
setInterval(showFigures, 1000);
requestAnimationFrame(frame);
connect();
if (keep(sessionStorage, "arena")) play();
else name.focus();
