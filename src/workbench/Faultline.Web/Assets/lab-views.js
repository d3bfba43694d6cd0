// The picture of each lab's lesson, drawn from what the student's nodes have responded.
import { blockTreeOf } from "./lab-blocks.js";
import { Lanes } from "./lanes.js";
import { clock, make, show } from "./page.js";

/**
 * @typedef {object} LabAnswer
 * @property {number} asked
 * @property {number} ended
 * @property {string} node
 * @property {boolean} isAnswered
 * @property {boolean} isWrong
 * @property {string | null} key The key or the instance of Paxos.
 * @property {any} value What the response shows: a value, an id, a block, a post, or a list of posts.
 * @property {import("./lab-blocks.js").LabBlock | null} block
 */

/** @typedef {{ element: HTMLElement, run: any, answers: LabAnswer[], stage: import("./stage.js").Stage }} Replay */

/** @typedef {(replay: Replay) => (scene: any) => object | void} View Draws a scene, and may add to the stage. */

/** @type {(answers: LabAnswer[], time: number) => LabAnswer[]} */
const knownAt = (answers, time) => answers.filter(({ ended, value }) => ended <= time + 1e-6 && value !== null)
  .sort((one, other) => one.ended - other.ended);

/** @param {LabAnswer[]} known */
const valuesOf = known => new Map(known.map(({ node, value }) =>
  [node, { text: value.slice(0, 8), isNewest: value === known.at(-1)?.value }]));

/**
 * Writes into each node its value of the key that the failure is about.
 * @type {View}
 */
function values({ element, answers }) {
  const key = answers.find(({ isWrong }) => isWrong)?.key;
  if (key) element.append(make("p", { className: "note" }, `A node shows the last value that it gave for ${key}.`));
  const own = answers.filter(answer => answer.key === key);
  return ({ time }) => ({ values: valuesOf(knownAt(own, time)) });
}

/**
 * Lessons 5 and 16: a row of responses for each node, over the faults.
 * @type {View}
 */
function store(replay) {
  const { element, run, answers, stage } = replay;
  const drawValues = values(replay);
  const canvas = make("canvas", { className: "lanes", role: "img", ariaLabel: "The responses of each node over time" });
  element.append(canvas);

  // The wrong response is the last, and needs a margin to be seen.
  const lanes = new Lanes(canvas, { ...run, seconds: 1.03 * run.seconds }, answers.map(answer =>
    ({ ...answer, client: answer.node, kind: !answer.isAnswered ? "none" : answer.isWrong ? "old" : "ok" })));
  return scene => {
    lanes.draw(scene.time, stage.colours);
    return drawValues(scene);
  };
}

/**
 * Lesson 8: a chat window for each node, with its last read and the posts that it has acknowledged since.
 * @type {View}
 */
function chat({ element, run, answers }) {
  /** @type {string[]} */
  const nodes = run.nodes;

  /** @type {(node: string, known: LabAnswer[]) => HTMLElement} */
  const windowOf = (node, known) => {
    const read = known.findLast(({ value }) => Array.isArray(value));
    const texts = known.slice(read ? known.indexOf(read) : 0).flatMap(({ value }) => value);
    const status = read ? `read at ${clock(read.ended, 1)}` : "not read yet";
    return make("div", { className: "chat" },
      make("p", {}, node, make("span", { className: read?.isWrong ? "away" : "" }, status)),
      make("ol", {}, ...texts.map(text =>
        make("li", { className: known.some(({ value }) => value === text) ? "own" : "" }, text))));
  };
  return ({ time }) => {
    const known = knownAt(answers, time);
    show(element, known.length, () => [make("div", { className: "chats" },
      ...nodes.map(node => windowOf(node, known.filter(answer => answer.node === node))))]);
  };
}

/**
 * Lesson 13: the tree of the submitted blocks, and the block that each node follows.
 * @type {View}
 */
function chain({ element, answers }) {
  Object.assign(element, { className: "scrolled", tabIndex: 0, role: "region", ariaLabel: "Block tree" });
  return ({ time }) => {
    const blocks = answers.filter(({ asked }) => asked <= time + 1e-6).flatMap(({ block }) => block ?? []);
    const tips = knownAt(answers, time);
    const latest = [...new Map(tips.map(tip => [tip.node, tip])).values()];
    show(element, `${blocks.length} ${tips.length}`, () => [blockTreeOf(blocks, latest)]);
    return { values: valuesOf(tips) };
  };
}

/**
 * Lesson 15: the bits of the latest id, below those of an equal one, or else of the greatest one before it.
 * The layout is the student's own, so the parts have no names.
 * @type {View}
 */
function ids({ element, answers }) {
  /** @type {(title: string, answer: LabAnswer) => HTMLElement[]} */
  const rowOf = (title, { node, ended, value }) => [
    make("p", {}, `${title}, from ${node} at ${clock(ended, 3)}: ${value}`),
    make("span", { className: "bits" }, make("span", {}, BigInt(value).toString(2).padStart(63, "0")))];
  return ({ time }) => {
    const known = knownAt(answers, time);
    show(element, known.length, () => {
      const latest = known.find(({ isWrong }) => isWrong) ?? known.at(-1);
      const earlier = known.filter(answer => answer !== latest);
      const same = earlier.find(({ value }) => value === latest?.value);
      const [greatest] = earlier.toSorted((one, other) => Number(BigInt(other.value) - BigInt(one.value)));
      const before = same ? rowOf("The same id before", same) : greatest && rowOf("The greatest id before", greatest);
      return [make("div", { className: latest?.isWrong ? "ids wrong" : "ids" },
        ...before ?? [], ...latest ? rowOf("The latest id", latest) : [])];
    });
  };
}

/** @type {Record<string, View>} */
export const views = { checkpoint: store, chat, paxos: values, chain, ids, available: store };
