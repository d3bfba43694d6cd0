// The packets of one transfer by their sequence numbers: as they are sent, as they arrive, and as they are read.
import { found, lesson } from "./lesson.js";
import { countOf, make, show } from "./page.js";
import { ask } from "./player.js";

/** @import { Run } from "./types.js" */

/** @typedef {[time: number, kind: string, number: number]} Step */
/** @typedef {{ number: number, isLost?: boolean, isRepeated?: boolean, isMisplaced?: boolean }} Packet */

/**
 * The acknowledgments tell how many packets the receiver has passed to its application.
 * @type {(run: Run, steps: Step[]) => Record<"sent" | "arrived" | "read", Packet[]>}
 */
function packetsOf(run, steps) {
  const sorts = run.scenario.options.mistake !== "any-order";

  /** @type {Packet[][]} */
  const [sent, arrived, read] = [[], [], []];
  for (const [, kind, number] of steps) {
    if (kind === "sent" || kind === "retransmitted") sent.push({ number, isRepeated: kind === "retransmitted" });
    const lost = kind === "lost" && sent.findLast(packet => packet.number === number);
    if (lost) lost.isLost = true;
    if (kind === "arrived") arrived.push({ number });
    while (kind === "acknowledged" && read.length < number) {
      const expected = read.length + 1;
      const taken = sorts ? expected : arrived[arrived.length - 1].number;
      read.push({ number: taken, isMisplaced: taken !== expected });
    }
  }
  return { sent, arrived, read };
}

/** @param {Packet} packet */
const boxOf = ({ number, isLost, isRepeated, isMisplaced }) =>
  make("i", { className: isLost ? "lost" : isMisplaced ? "misplaced" : isRepeated ? "repeated" : "" }, `${number}`);

/** @type {(title: string, packets: Packet[]) => HTMLElement} */
const rowOf = (title, packets) => make("p", { className: "packets" }, make("span", {}, title), ...packets.map(boxOf));

export class Segments {
  /** @param {Run} run */
  static load = run => ask(`/runs/${run.run}/segments`);

  // Transfers take seconds on this slow network, which is no event.
  isQuiet = true;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;

    /** @type {{ run: Run, loaded: { steps: Step[] } }[]} */
    this.sides = [];
  }

  /** @param {{ run: Run, loaded: { steps: Step[] } }[]} sides */
  open(sides) {
    this.sides = sides;
    sides.forEach(({ run, loaded }, place) => {
      const count = loaded.steps.filter(([, kind]) => kind === "retransmitted").length;
      found(["first", "second"][place], { retransmitted: countOf(count, "retransmission") }, run);
    });
  }

  /** @param {number} time */
  draw(time) {
    const both = this.sides.map(({ run, loaded }) => packetsOf(run, loaded.steps.filter(([at]) => at <= time)));
    show(this.element, JSON.stringify(both), () => [
      make("div", { className: "halves" }, ...both.map(({ sent, arrived, read }, place) => make("div", {},
        make("h2", {}, `${lesson?.titles[place]}: the first file`),
        rowOf("c1 sends", sent), rowOf("n1 receives", arrived), rowOf("Its application reads", read)))),
      make("p", { className: "packets key" }, make("i", { className: "lost" }, "lost"),
        make("i", { className: "repeated" }, "retransmitted"), make("i", { className: "misplaced" }, "wrong place"))]);
  }
}
