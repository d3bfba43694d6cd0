// A cluster of real processes on the stage: looks at it each second, and does things to its nodes.
import { $, attempt, button, make } from "./page.js";
import { ask } from "./player.js";
import { Stage } from "./stage.js";

let stage = null;
let state = null;
let before = null;
let busy = null;

const act = (node, action) => attempt(async () => {
  busy = node;
  list();
  try {
    await ask(`/cluster/nodes/${node}/${action}`, "");
  } finally {
    busy = null;
    await look();
  }
});

// The possible actions depend on the state of the node.
const actionsOf = ({ name, state: is, cut }) => [
  ...is === "down" ? [["Start", "start"]] : is === "no answer" ? [["Resume", "resume"], ["Crash", "crash"]] : [["Crash", "crash"], ["Pause", "pause"]],
  ...cut.length > 0 ? [["Heal", "heal"]] : is === "down" ? [] : [["Isolate", "isolate"]],
].map(([words, action]) => Object.assign(button(words, () => act(name, action)), { disabled: busy !== null, ariaLabel: `${words} ${name}` }));

let listed = "";
function list() {
  const now = JSON.stringify([state.nodes.map(({ name, state: is, cut }) => [name, is, cut]), state.findings, busy]);
  if (now === listed) return;
  listed = now;
  $("#nodes").replaceChildren(...state.nodes.map(node => make("li", {},
    make("strong", {}, node.name), ` ${busy === node.name ? "..." : node.state}${node.cut.length > 0 ? `, cut off from ${node.cut.join(", ")}` : ""} `, ...actionsOf(node))));
  $("#findings").replaceChildren(...state.findings.map(finding => make("li", {}, finding)));
  if (state.findings.length === 0) $("#findings").append(make("li", { className: "note" }, "None."));
}

async function look() {
  const now = await ask("/cluster/state");
  if (now.missing) {
    $("#what").textContent = now.missing;
    document.querySelector(".bench").hidden = true;
    return;
  }
  state = { ...now, at: performance.now() };
  $("#what").textContent = `${state.system}, ${state.nodes.length} processes on this machine. ${state.canServe ? "Clients get answers." : "Clients get no answers."}`;
  document.querySelector(".bench").hidden = false;
  const nodes = state.nodes.map(node => node.name);
  if (stage?.cast.nodes.join() !== nodes.join()) stage = new Stage($("#stage"), { nodes, clients: [] });
  const most = ({ nodes }) => Math.max(...nodes.map(node => node.index));
  const sum = ({ nodes }) => nodes.reduce((total, node) => total + node.messages, 0);
  if (before) {
    const seconds = (state.at - before.at) / 1000;
    const rate = (now, then) => Math.max(0, Math.round((now - then) / seconds)).toLocaleString("en");
    $("#rate").textContent = `${rate(most(state), most(before))} log entries and ${rate(sum(state), sum(before))} messages per second.`;
  }
  before = state;
  list();
  draw();
}

function draw() {
  if (!stage || !state) return;
  const cut = new Map(state.nodes.map(({ name, cut }) => [name, cut]));
  stage.draw({
    time: 0, messages: [], names: [], pulses: new Map(), selected: null,
    hosts: new Map(state.nodes.map(({ name, state: is, index }) => [name, { up: ["leads", "runs"].includes(is), leads: is === "leads" ? "leader" : null, index }])),
    cuts: (one, other) => cut.get(one).includes(other) || cut.get(other).includes(one),
  });
}

addEventListener("resize", () => {
  stage?.fit();
  draw();
});
for (;;) {
  await attempt(look, { isByItself: true });
  await new Promise(resolve => setTimeout(resolve, 1000));
}
