// The queues of servers over time: those of mail servers in an outage, and those of two servers under a flood.
import { shareOf } from "./answers.js";
import { sampleAt, samplesOf } from "./facts.js";
import { found, lesson } from "./lesson.js";
import { countOf, make, show, svg } from "./page.js";

/** @import { Answer, Run, Shown } from "./types.js" */

/** @typedef {{ time: number, length: number, text: string }[]} Queue The text is empty while its server is down. */

const steps = 400;

/** @type {(run: Run) => Promise<Queue[]>} */
async function queuesOf(run) {
  const samples = await samplesOf(run, "Queue", steps);

  // A node words it as "1,200 requests".
  return run.nodes.map((_, node) => samples.map(({ time, values: { [node]: text } }) =>
    ({ time, text, length: Number(text.replace(/\D/g, "")) })));
}

/** @param {Queue[]} queues */
const longestOf = queues => Math.max(...queues.flat().map(({ length }) => length));

/**
 * Draws each queue up to a time, all on one scale.
 * @type {(element: HTMLElement, titles: string[], queues: Queue[], time: number) => void}
 */
function showQueues(element, titles, queues, time) {
  const now = queues.map(queue => sampleAt(queue, time));
  show(element, now[0], () => {
    const top = Math.max(10, longestOf(queues));
    return [make("div", { className: "queues" }, ...queues.map((queue, place) => {
      const points = queue.filter(sample => sample.time <= time).map(({ length }, step) => `${step},${top - length}`);
      const { text, time: sampled } = now[place];
      return make("div", {},
        make("p", {}, `${titles[place]}: `, make("b", {}, text ? `${text} queued` : sampled > 0 ? "down" : "starting")),
        svg("svg", { viewBox: `0 0 ${steps} ${top}`, preserveAspectRatio: "none", "aria-hidden": true },
          svg("polygon", { points: `0,${top} ${points.join(" ")} ${points.length - 1},${top}` })));
    }))];
  });
}

export class MailQueues {
  static load = queuesOf;

  /**
   * @param {HTMLElement} element
   * @param {Shown} shown
   * @param {Queue[]} queues
   */
  constructor(element, { run }, queues) {
    this.element = element;

    // The first node is the name server.
    this.queues = queues.slice(1);
    this.titles = run.nodes.slice(1).map(node => lesson?.labels[node]);
    found("", { queued: countOf(longestOf(this.queues), "mail") }, run);
  }

  /** @param {{ time: number }} scene */
  draw({ time }) { showQueues(this.element, this.titles, this.queues, time); }
}

export class FloodQueues {
  static load = queuesOf;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;

    /** @type {Queue[]} */
    this.queues = [];
  }

  /** @param {{ run: Run, answers: Answer[], loaded: Queue[] }[]} sides */
  open(sides) {
    this.queues = sides.map(({ loaded: [queue] }) => queue);
    sides.forEach(({ run, answers, loaded }, place) => {
      const [flood] = run.faults;
      if (!flood) return;
      found(["first", "second"][place], {
        during: shareOf(answers.filter(({ asked }) => flood.start <= asked && asked < flood.end)),
        afterwards: shareOf(answers.filter(({ asked }) => asked >= flood.end)),
        queued: countOf(longestOf(loaded), "request"),
      }, run);
    });
  }

  /** @param {number} time */
  draw(time) { showQueues(this.element, lesson?.titles, this.queues, time); }
}
