// One round of Paxos: the server runs the real nodes, and this page shows one message after another.
import { did, found } from "./lesson.js";
import { $, attempt, button, fromLink, keepLink, make, svg } from "./page.js";
import { copyOf, pictureButtons } from "./picture.js";
import { ask } from "./player.js";
import { pose } from "./question.js";
import { record } from "./recording.js";

const kinds = ["Prepare", "Promise", "Accept", "Accepted", "Nack"];
const wishes = { n1: "Monday", n2: "Wednesday", n3: "Friday" };

let actions = { proposals: [], losses: [], ignoresAccepted: false };
let round = null;
let at = 0;
let answered = -1;

// ---- the round

async function play(next, place) {
  const played = await attempt(() => ask("/paxos/round", JSON.stringify(next)));
  if (!played) return;
  [actions, round] = [next, played];
  show(Math.min(place, round.steps.length - 1));
}

// Actions after the current time are discarded: a user who went back does something else.
function act(change) {
  const { time } = round.steps[at];
  const next = {
    ...actions,
    proposals: actions.proposals.filter(one => one.at <= time),
    losses: actions.losses.filter(one => one.sentAt <= time),
  };
  change(next, time);
  return next;
}

const propose = node => play(act((next, time) => next.proposals.push({ node: Number(node.slice(1)), at: time + 1 })), at + 1);
const drop = ({ from, to, sentAt }) => play(act(next => next.losses.push({ from, to, sentAt })), at);

function next() {
  const { question } = round.steps[at + 1] ?? {};
  if (question && answered !== at + 1) {
    pose($("#question"), question, () => show(at + 1), () => { answered = at + 1; });
    $("#next").disabled = true;
  } else if (at + 1 < round.steps.length) {
    show(at + 1);
  }
}

// ---- what the page shows

function show(place) {
  const hadFocus = $("#question").contains(document.activeElement);
  at = place;
  const step = round.steps[at];
  $("#question").hidden = true;
  $("#told").textContent = step.text;
  step.acceptors.forEach((acceptor, index) => {
    const name = `n${index + 1}`;
    const card = document.querySelector(`[data-node=${name}]`);
    const set = (is, text) => {
      const field = card.querySelector(`[data-is=${is}]`);
      field.classList.toggle("new", field.textContent !== text && at > 0);
      field.textContent = text;
    };
    card.classList.toggle("active", step.node === name);
    set("promised", acceptor.promised ?? "none");
    set("accepted", acceptor.value ? `${acceptor.value} in ${acceptor.ballot}` : "none");
    card.classList.toggle("differs", Boolean(acceptor.chosen && acceptor.value && acceptor.chosen !== acceptor.value));
    const isChosenTwice = step.problem && acceptor.chosen && chosenBy(at).size > 1;
    card.querySelector("dt:last-of-type").textContent = isChosenTwice ? "Chosen by now" : "Knows as chosen";
    set("chosen", isChosenTwice ? [...chosenBy(at).keys()].join(" and ") : acceptor.chosen ?? "nothing");
    const start = card.querySelector("button");
    start.textContent = `Propose ${wishes[name]}`;
    start.disabled = actions.proposals.some(one => `n${one.node}` === name && one.at <= step.time);
  });
  $("#disagreement").hidden = !step.problem;
  $("#disagreement").textContent = step.problem ?? "";
  if (step.problem) did("broken");
  if (at > 0 && at + 1 === round.steps.length && new Set(actions.proposals.map(one => one.node)).size > 1
    && !actions.ignoresAccepted) {
    const chosen = new Set(step.acceptors.map(acceptor => acceptor.chosen));
    const rival = actions.proposals.map(one => `n${one.node}`).findLast(node => !chosen.has(wishes[node]));
    if (chosen.size === 1 && !chosen.has(null)) found("", { rival, wish: wishes[rival], chosen: [...chosen][0] });
    did("rivals", "agreed");
  }

  const flying = round.messages.filter(one => one.sent <= at && !one.isLost && (one.arrived ?? Infinity) > at);
  $("#flying").replaceChildren(...flying.map(message => make("li", {},
    make("span", { className: `name name-${kinds.indexOf(message.name)}` }, `n${message.from} to n${message.to}: ${message.text}`),
    Object.assign(button("Drop", () => drop(message)), { className: "live" }))));
  if (flying.length === 0) $("#flying").append(make("li", { className: "note" }, "None."));
  $("#mistake").checked = actions.ignoresAccepted;
  $("#back").disabled = at === 0;
  $("#next").disabled = at + 1 >= round.steps.length;
  if (hadFocus) $("#next").focus();
  draw();
  keepLink({ ...actions, step: at });
}

// ---- the drawing: a line for each node, a column for each step, an arrow for each message

const [row, top, labelWidth] = [84, 70, 58];

// An arrow fades once it has arrived so many steps ago.
const fresh = 3;

function draw() {
  // The columns shrink, so that the whole round stays in view.
  const room = $("#drawing").clientWidth;
  const column = Math.max(11, Math.min(66, Math.floor((room - 44) / (at + 1))));
  const width = Math.max(column * (at + 1) + 44, room);
  const [x, y] = [step => 28 + column * step, node => top + row * (node - 1)];
  const drawing = svg("svg", { width, height: top + 2 * row + 42, role: "presentation" });
  for (const node of [1, 2, 3]) drawing.append(svg("line", { x1: 0, x2: width, y1: y(node), y2: y(node), class: "life" }));
  drawing.append(...bands(x, y, width), ...choices(x, width));
  for (const { from, to, name, text, sent, arrived, isLost } of round.messages) {
    if (sent > at) break;
    const isHere = arrived !== null && arrived <= at;
    const [x1, y1] = [x(sent), y(from)];
    const way = isHere ? 1 : isLost ? 0.4 : 0.7;
    const [dx, dy] = [x(isHere ? arrived : Math.max(at, sent) + 0.9) - x1, y(to) - y1];

    // An arrow ends before the dot of the step in which it arrives.
    const length = Math.hypot(dx, dy);
    const [x2, y2] = [x1 + dx * (way - 9 / length), y1 + dy * (way - 9 / length)];
    const opacity = (isLost ? sent : arrived ?? at) <= at - fresh ? 0.25 : 1;
    const line = svg("line",
      { x1, y1, x2, y2, opacity, class: `way way-${kinds.indexOf(name)}${isHere ? "" : " open"}` });
    line.append(svg("title", {}, `n${from} to n${to}: ${text}`));
    drawing.append(line);
    if (isLost) drawing.append(svg("text", { x: x2 - 5, y: y2 + 6, class: "lost" }, "×"));
    else drawing.append(svg("path", { d: "M0,0 l-10,-4 v8 z", opacity,
      transform: `translate(${x2},${y2}) rotate(${Math.atan2(dy, dx) * 180 / Math.PI})`,
      class: `head way-${kinds.indexOf(name)}` }));
  }
  round.steps.slice(1, at + 1).forEach(({ node }, place) =>
    drawing.append(svg("circle", { cx: x(place + 1), cy: y(Number(node.slice(1))), r: place + 1 === at ? 7 : 4, class: "done" })));

  drawing.append(...labels(x, y), ...shared(x, y));
  $("#drawing").replaceChildren(drawing);
  $("#drawing").scrollLeft = width;
}

// The line of a node has the colour of the value that it has accepted.
function bands(x, y, width) {
  return round.steps.slice(0, at + 1).flatMap(({ acceptors }, step) => acceptors.flatMap(({ value }, index) => {
    const [x1, x2, y1] = [x(step), step === at ? width : x(step + 1), y(index + 1)];
    return value ? [svg("line", { x1, x2, y1, y2: y1, class: `band day-${value}` })] : [];
  }));
}

// A value is chosen in the first step by which two of the three nodes have accepted it in one ballot.
// Gives each with that step and the nodes that have accepted it in that ballot.
function chosenBy(last) {
  const [voters, chosen] = [new Map(), new Map()];
  round.steps.slice(0, last + 1).forEach(({ acceptors }, step) => acceptors.forEach(({ value, ballot }, node) => {
    if (!value) return;
    voters.set(ballot, (voters.get(ballot) ?? new Set()).add(node + 1));
    if (voters.get(ballot).size > 1 && !chosen.has(value)) chosen.set(value, { step, by: voters.get(ballot) });
  }));
  return chosen;
}

// Marks the promise of a node that is in two majorities: it has accepted the chosen value, and tells a later proposer.
function shared(x, y) {
  const [[value, { by }] = [null, {}]] = chosenBy(at);
  const promise = round.messages.find(({ name, text, from, arrived }) =>
    value && name === "Promise" && text.includes(value) && by.has(from) && arrived !== null && arrived <= at);
  if (!promise) return [];
  const [cx, cy] = [x(promise.sent), y(promise.from)];
  return [svg("circle", { cx, cy, r: 10, class: "shared" }),
    svg("text", { x: Math.max(90, cx), y: cy + (promise.from === 3 ? -20 : 29), class: "label shared" },
      `n${promise.from} is in both majorities`)];
}

function choices(x, width) {
  return [...chosenBy(at)].flatMap(([value, { step }], place) => {
    const left = x(step);
    const where = { x: Math.max(70, Math.min(left, width - 70)), y: place % 2 ? 29 : 14 };
    return [
      svg("line", { x1: left, x2: left, y1: where.y + 4, y2: top + 2 * row + 10, class: `choice day-${value}` }),
      svg("text", { ...where, class: `label choice day-${value}` }, `${value} is chosen`),
    ];
  });
}

// A step is labelled with what it sends, and with the value in that, or else the ballot.
// Where labels would cover each other, those that bring a value to a proposer or from it come first.
function labels(x, y) {
  const sending = Map.groupBy(round.messages.filter(one => one.sent <= at), one => one.sent);
  const all = [...sending].map(([sent, messages]) => {
    const { from, text } = messages.find(one => one.name === "Accept") ?? messages[0];
    const [name, ballot] = text.split(/,? /);
    const value = Object.values(wishes).find(wish => text.includes(wish));
    const rank = name === "Accept" ? 0 : name === "Promise" && value ? 1 : 2;
    return { left: x(sent), from, name, ballot, value, rank };
  });
  const kept = [];
  for (const one of all.sort((first, second) => first.rank - second.rank)) {
    if (!kept.some(other => other.from === one.from && Math.abs(other.left - one.left) < labelWidth)) kept.push(one);
  }
  return kept.flatMap(({ left, from, name, ballot, value }) => {
    const above = y(from) + (from === 3 ? 22 : -26);
    return [
      svg("text", { x: left, y: above, class: "label" }, name),
      svg("text", { x: left, y: above + 13, class: `label ${value ? "value" : ""}` }, value ?? ballot),
    ];
  });
}

// ---- buttons

$(".lines").after(pictureButtons("paxos", () => copyOf($("#drawing svg"))));

for (const start of document.querySelectorAll("[data-propose]")) start.addEventListener("click", () => propose(start.dataset.propose));
$("#next").addEventListener("click", next);
$("#back").addEventListener("click", () => show(at - 1));
$("#again").addEventListener("click", () => {
  answered = -1;
  play({ ...actions, proposals: [], losses: [] }, 0);
});
$("#mistake").addEventListener("change", event => play({ ...actions, ignoresAccepted: event.target.checked }, at));
document.addEventListener("keydown", event => {
  if (event.key === "." && !$("#next").disabled) next();
  if (event.key === "," && at > 0) show(at - 1);
});

await attempt(async () => {
  const { step = 0, ...given } = location.hash.length > 1 ? fromLink(location.hash) : actions;
  await play({ ...actions, ...given }, step);
});

// A saved page has each round with one or two proposals, and without losses.
await record(async () => {
  for (const ignoresAccepted of [false, true]) {
    const roundOf = proposals => ask("/paxos/round", JSON.stringify({ ...actions, proposals, losses: [], ignoresAccepted }));
    const { steps: [start] } = await roundOf([]);
    for (const node of [1, 2, 3]) {
      const first = { node, at: start.time + 1 };
      for (const { time } of (await roundOf([first])).steps.slice(1)) {
        for (const rival of [1, 2, 3].filter(other => other !== node)) await roundOf([first, { node: rival, at: time + 1 }]);
      }
    }
  }
});
