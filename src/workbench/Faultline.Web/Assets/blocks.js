// The block tree of a run: branches, intervals, difficulty, and what a change of the past does.
import { showDials, tagsNow, turned } from "./dials.js";
import { showDifficulty } from "./difficulty.js";
import { Growth } from "./growth.js";
import { did, found, lesson } from "./lesson.js";
import { $, attempt, button, clock, countOf, make, svg } from "./page.js";
import { copyOf, pictureButtons } from "./picture.js";
import { ask } from "./player.js";
import { raceOf } from "./race.js";
import { record, saved } from "./recording.js";
import { ownerOf, showShares } from "./shares.js";

const form = $("#settings");
const [step, width, height, rowHeight, left] = [54, 40, 28, lesson?.view ? 54 : 44, lesson ? 4 : 78];
const [cutAt, confirmations, miners] = [2 * 3600, 6, 10];

const forgedText = "n1 pays n2 1,000 coins";

let run = null;
let tree = null;
let forgery = null;
let selected = null;
let settings = null;
let started = 0;

// ---- the run

async function start() {
  // The dials of a lesson also set what the form does not have.
  const wanted = turned({ ...Object.fromEntries(new FormData(form)), miners, side: 3, retarget: 12, shockAt: 6 });
  const { seed, hours, partition, shock, shockAt, names, power, side, votes, retarget } = wanted;
  const [turn, tags] = [++started, tagsNow()];
  const nodes = Array.from({ length: wanted.miners + Number(names) }, (_, place) => `n${place + 1}`);
  const faults = Number(partition) > 0
    ? [{ kind: "partition", start: `${cutAt}s`, end: `${cutAt + 3600 * partition}s`,
      side: nodes.slice(0, side), other: nodes.slice(side) }] : "none";

  // With one vote per name, every name mines, and all have the same chance.
  const scenario = { system: "bitcoin", nodes: String(nodes.length), seed, for: `${hours}h`, faults, options: {
    work: "real", retarget: String(retarget), shock, "shock-at": String(3600 * shockAt),
    miners: String(votes ? nodes.length : wanted.miners), "first-share": String(votes ? 0 : 10 * power) } };

  // A payment in a partition is made just after the cut.
  if (wanted.options) Object.assign(scenario.options, { "attack-at": String(cutAt + 1) }, wanted.options);

  // Many nodes with ten connections each would be slow.
  if (nodes.length > 30) Object.assign(scenario.options, { outbound: "3", "blocks-only": "0" });
  form.querySelector("button").disabled = true;
  $("#tree").replaceChildren(make("p", { className: "note" },
    `Simulating ${hours} hours of ${nodes.length.toLocaleString("en")} nodes ...`));
  try {
    const next = await ask(`/runs${run ? `?replaces=${run.run}` : ""}`, JSON.stringify(scenario));
    if (turn !== started) return;
    [run, settings, forgery, selected] = [{ ...next, tags }, wanted, null, null];
    await load();
  } finally {
    form.querySelector("button").disabled = false;
  }
  $("#block").hidden = true;
  if (!lesson) document.querySelector(".kind-left.block")?.scrollIntoView({ block: "nearest", inline: "center" });
}

const treeWith = forged => ask(`/runs/${run.run}/blocks${forged ? `?edited=${forged.edited}&mined=${forged.mined}&text=${encodeURIComponent(forged.text)}` : ""}`);

async function load() {
  const shown = run;
  const loaded = await treeWith(forgery);
  if (run !== shown) return;
  tree = loaded;
  ({ difficulty: showDifficulty, shares: showShares })[lesson?.view]?.($("#view"), run, tree, settings);
  growth?.open(run, tree);
  $("#view").hidden = !lesson?.view;
  draw();
  tell();
  tellMiners();
}

function tell() {
  const chain = tree.blocks.filter(block => block.isInChain);
  const refused = tree.blocks.filter(block => block.problem).length;
  if (forgery?.mined === 0) found("", { refused: `${refused} of ${tree.blocks.length}` }, run);
  else if (forgery)
    found("", { mined: countOf(forgery.mined, "block"), hashes: tree.hashes.toLocaleString("en"), left: refused }, run);
  $("#summary").textContent = refused > 0
    ? `Nodes refuse ${countOf(refused, "block")}, and ignore this version of the past.`
    : `${chain.length} blocks in the chain, ${tree.blocks.length - chain.length} abandoned. One in ${clock((chain.at(-1).found - chain[0].found) / (chain.length - 1) / 60, 0).replace("s", "min")} on average.`
      + (forgery ? ` Your version is valid after ${tree.hashes.toLocaleString("en")} hashes, but it counts only if it is longer than everybody else's.` : "");
}

// How many blocks each kind of participant has found.
function tellMiners() {
  const count = (from, until) => tree.blocks.filter(({ miner }) => Number(miner.slice(1)) >= from && Number(miner.slice(1)) < until).length;
  const newcomers = run.nodes.length - miners;
  const share = Math.round(100 * count(1, 2) / tree.blocks.length);
  $("#miners").textContent = `n1 found ${count(1, 2)} of ${tree.blocks.length} blocks (${share}%), and n2 to n${miners} found ${count(2, miners + 1)}.`
    + (newcomers > 0 ? ` The ${newcomers.toLocaleString("en")} new names found ${count(miners + 1, Infinity)}.` : "");
}

// ---- the drawing

const sideOf = ({ found, miner }) => {
  const [fault] = run.faults;
  if (!fault || found < fault.start || found >= fault.end) return "plain";
  return run.scenario.faults[0].side.includes(miner) ? "first" : "second";
};

const growth = lesson?.view === "growth" ? new Growth($("#view"), sideOf, draw) : null;

// The chain is the first row; a branch takes the first one that is free at its heights.
function rows() {
  const ends = [];
  const taken = [];
  tree.blocks.forEach((block, place) => {
    if (block.isInChain) taken[place] = 0;
    else if (block.parent >= 0 && taken[block.parent] > 0 && ends[taken[block.parent]] === block.height - 1) taken[place] = taken[block.parent];
    else taken[place] = [1, 2, 3, 4, 5, 6, 7, 8, 9].find(row => (ends[row] ?? -1) < block.height - 1) ?? 9;
    if (taken[place] > 0) ends[taken[place]] = block.height;
  });
  return taken;
}

function draw() {
  const taken = rows();
  const chain = tree.blocks.filter(block => block.isInChain);
  const blocks = tree.blocks.map(block => growth ? growth.now(block) : block);

  // A lesson about a partition shows the same stretch of the chain all the time, from the fork on.
  const [lowest, highest] = growth?.heights ?? [1, Math.max(1, ...blocks.map(block => block.height))];
  const x = block => left + step * (block.height - lowest);
  const y = place => 12 + rowHeight * taken[place];
  const bottom = 12 + rowHeight * (Math.max(...taken) + 1) + 12;
  const total = left + step * (highest - lowest + 1) + 10;
  const tall = lesson ? bottom - 8 : bottom + 190;

  // A lesson shows its branches large, or its whole chain at once, unless the screen is narrow.
  const room = $("#tree").clientWidth;
  const zoom = growth ? Math.max(0.7, Math.min(1.7, room / total))
    : !lesson || room < 600 ? 1 : Math.max(0.7, Math.min(1, room / total));
  const drawing = svg("svg", { width: total * zoom, height: tall * zoom, viewBox: `0 0 ${total} ${tall}` });

  blocks.forEach((block, place) => {
    if (!block || block.parent < 0) return;
    const [from, to] = [tree.blocks[block.parent], block];
    drawing.append(svg("path", {
      d: `M${x(to)},${y(place) + height / 2} C${x(to) - 12},${y(place) + height / 2} ${x(from) + width + 12},${y(block.parent) + height / 2} ${x(from) + width},${y(block.parent) + height / 2}`,
      class: `link${!block.isLinked ? " refused" : ""}`,
    }));
  });
  blocks.forEach((block, place) => {
    if (!block) return;
    const kind = block.problem ? "refused"
      : lesson?.view === "shares" && block.isInChain ? ["first", "second", "stranger"][ownerOf(block.miner)]
      : block.isInChain || block.isOpen ? sideOf(block) : "left";
    const box = svg("g", {
      class: `block kind-${kind} of-${sideOf(block)}`, role: "img",
      "aria-label": `Block ${block.height} `
        + `of ${block.miner}${block.isInChain || block.isOpen ? "" : ", abandoned"}${block.problem ? ", refused" : ""}`,
    }, svg("rect", { x: x(block), y: y(place), width, height, rx: 5 }),
      svg("text", { x: x(block) + width / 2, y: y(place) + 18, "text-anchor": "middle" }, block.problem ? `${block.height} ×` : String(block.height)));
    drawing.append(box);
    if (block.holds)
      box.append(svg("text",
        { x: x(block), y: y(place) + height + 14, class: "small" },
        block.holds.toLowerCase()));

    // Blocks can be edited unless a lesson is about something else.
    if (lesson?.view) return;
    for (const [name, value] of Object.entries({ tabindex: 0, role: "button", "aria-pressed": place === selected }))
      box.setAttribute(name, value);
    box.addEventListener("click", () => select(place));
    box.addEventListener("keydown", event => {
      if (!["Enter", " "].includes(event.key)) return;
      event.preventDefault();
      select(place);
    });
  });
  if (!lesson) annotate(drawing, chain, x, bottom, Math.max(...taken) > 0);
  const scrolled = $("#tree").scrollLeft;
  $("#tree").replaceChildren(drawing);
  $("#tree").scrollLeft = scrolled;
  followScroll();
}

// Adds the line from which blocks are final, two charts, and the names of the rows.
function annotate(drawing, chain, x, bottom, hasBranches) {
  const names = [["chain", 30], ["minutes", bottom + 70], ["hashes", bottom + 160],
    ...hasBranches ? [["abandoned", 30 + rowHeight]] : []];
  const final = chain.at(-confirmations);
  if (final) {
    drawing.append(svg("line", { x1: x(final) + width + 7, x2: x(final) + width + 7, y1: 4, y2: bottom - 6, class: "final" }),
      svg("text", { x: x(final) + width + 3, y: bottom - 2, "text-anchor": "end", class: "small" }, `final: ${confirmations} confirmations`));
  }

  // Interval and difficulty, below the blocks that they belong to.
  const intervals = chain.map((block, place) => (block.found - (chain[place - 1]?.found ?? 0)) / 60);
  bars(drawing, chain.map(x), intervals, bottom + 14, value => Math.round(value), 10);
  bars(drawing, chain.map(x), chain.map(block => block.work), bottom + 104, value => value < 1000 ? Math.round(value) : `${(value / 1000).toFixed(1)}k`);

  // The names of the rows stay where they are while the blocks scroll.
  labels = svg("g", {}, svg("rect", { width: left - 4, height: bottom + 190, class: "margin" }), ...names.map(([name, y]) => svg("text", { x: 4, y }, name)));
  drawing.append(labels);
}

let labels = null;
const followScroll = () => labels?.setAttribute("transform", `translate(${$("#tree").scrollLeft},0)`);
$("#tree").addEventListener("scroll", followScroll);

function bars(drawing, places, values, top, words, wanted) {
  const [most, size] = [Math.max(...values), 56];
  values.forEach((value, place) => {
    const tall = Math.max(1, size * value / most);
    drawing.append(svg("rect", { x: places[place] + 8, y: top + size - tall, width: width - 16, height: tall, class: "bar" }),
      svg("text", { x: places[place] + width / 2, y: top + size - tall - 3, "text-anchor": "middle", class: "small" }, String(words(value))));
  });
  if (wanted) drawing.append(svg("line", { x1: left, x2: places.at(-1) + width, y1: top + size * (1 - wanted / most), y2: top + size * (1 - wanted / most), class: "wanted" }));
}

// ---- a block

function select(place) {
  selected = place;
  const block = tree.blocks[place];
  const panel = $("#block");
  const isEdited = forgery?.edited === place;
  const text = make("input", { value: isEdited ? forgery.text : forgedText, readOnly: Boolean(saved), size: 30, ariaLabel: "New content" });
  const edit = make("form", { className: "settings" }, text, make("button", {}, "Change its content"));
  edit.addEventListener("submit", event => {
    event.preventDefault();
    forge({ edited: place, text: text.value, mined: 0 });
  });
  const facts = [["Found", `by ${block.miner} after ${clock(block.found)}`], ["Hash", block.hash], ["Previous block", block.previous], ["Hash of its content", block.content]];
  let shown = place;
  for (let mined = 1; isEdited && mined < forgery.mined && childOf(shown) >= 0; mined++) shown = childOf(shown);
  panel.replaceChildren(make("h2", {}, `Block ${block.height}`),
    make("p", { className: "told-step" }, eventAt(shown, isEdited)), neighbours(shown),
    ...lesson ? [] : [make("dl", { className: "known" },
      ...facts.flatMap(([name, value]) => [make("dt", {}, name), make("dd", {}, value)]))]);
  if (block.problem) panel.append(make("p", { className: "cause" }, `Nodes refuse it. ${block.problem}`));
  panel.append(edit);
  if (forgery) {
    panel.append(make("p", {}, button(forgery.mined === 0 ? "Mine the edited block again" : "Mine the next block as well", () => forge({ ...forgery, mined: forgery.mined + 1 })),
      button("Undo", () => forge(null))),
    make("p", { className: "note" }, (forgery.mined > 0
      ? `${tree.hashes.toLocaleString("en")} attempts so far, for ${countOf(forgery.mined, "block")}. `
      : "")
      + "Mining tries one nonce after another, until the hash begins with enough zeros."));
  }
  if (lesson && forgery?.mined > 0) panel.append(raceOf(run, tree.blocks, forgery));
  panel.hidden = false;
  draw();
  panel.scrollIntoView({ block: "nearest" });
}

// The place of the block that follows one; -1 if none does.
function childOf(place) {
  const inChain = tree.blocks.findIndex(block => block.parent === place && block.isInChain);
  return inChain >= 0 ? inChain : tree.blocks.findIndex(block => block.parent === place);
}

// What has just happened to a block, and what that means for the next one.
function eventAt(place, isEdited) {
  const [{ height }, next] = [tree.blocks[place], tree.blocks[childOf(place)]];
  if (!isEdited) return "Each block holds the hash of the block before it.";
  const done = forgery.mined === 0
    ? `You changed block ${height}, and so its hash.`
    : `You mined block ${height} again, and it has a new nonce and a new hash.`;
  return next ? `${done} Block ${next.height} still holds the old one.` : done;
}

// A block between the one before it and the one after it, each with the hash that ties it to its neighbour.
function neighbours(place) {
  const { blocks } = tree;
  const three = [blocks[blocks[place].parent], blocks[place], blocks[childOf(place)]].filter(Boolean);
  const field = (className, name, value) => make("div", { className }, make("dt", {}, name), make("dd", {}, value));
  const print = (name, hash, isRight) =>
    field(name, `${name} hash`, make("code", { className: isRight ? "right" : "wrong" }, hash.slice(0, 8)));
  return make("div", { className: "neighbours" }, ...three.map((block, at) => {
    const [before, after] = [blocks[block.parent], three[at + 1]];
    const isTied = !before || before.hash === block.previous;
    const className = `${block === blocks[place] ? "chosen" : ""} ${isTied ? "" : "torn"}`;
    return make("div", { className }, make("b", {}, `Block ${block.height}`), make("dl", {},
      print("previous", block.previous, isTied),
      field("content", "content", blocks[forgery?.edited] === block ? forgery.text : `payments, by ${block.miner}`),
      field("nonce", "nonce", block.nonce.toLocaleString("en")),
      print("own", block.hash, !after || after.previous === block.hash)));
  }));
}

async function forge(next) {
  forgery = next;
  await attempt(load);
  select(selected);
  if (forgery) did(forgery.mined > 0 ? "mined" : "edited");
}

form.addEventListener("submit", event => {
  event.preventDefault();
  attempt(start);
});
$("#tree").after(pictureButtons("blocks", () => copyOf($("#tree svg"))));
for (const [name, value] of new URLSearchParams(location.search)) if (form.elements[name]) form.elements[name].value = value;
showDials(start);
await attempt(start);

// A saved page lets each block be edited, and two blocks be mined again.
await record(async wants => {
  for (let edited = 0; wants("edited") && edited < tree.blocks.length; edited++) {
    for (const mined of [0, 1, 2]) await treeWith({ edited, mined, text: forgedText });
  }
});
