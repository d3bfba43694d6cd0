// What each node says to a read, and what the client takes. A value is true if it is that of the last confirmed
// write, or of one that is under way.
import { contentsOf } from "./facts.js";
import { found } from "./lesson.js";
import { listOf, make, show } from "./page.js";
import { ask } from "./player.js";
import { doing, operationEventsOf } from "./story.js";

const quoted = value => `"${value}"`;

export class Votes {
  static load = run => ask(`/runs/${run.run}/replies`);

  // Who leads plays no part in a read.
  hidesLeaders = true;

  constructor(element, { run, answers }, { polls }) {
    const writes = answers.filter(({ what }) => what === "write").sort((one, other) => one.ended - other.ended);
    Object.assign(this, { element, run, polls, writes });
    const reads = answers.filter(({ what }) => what === "read");
    const isLie = ({ isAnswered, kind, value }) =>
      isAnswered && (kind === "old" || !writes.some(write => write.value === value));
    const seen = answers.filter(({ isAnswered }) => isAnswered).sort((one, other) => one.ended - other.ended);
    Object.assign(this, { seen, isLie });
    const fooled = reads.find(isLie);
    const starved = reads.find(({ isAnswered, ended }) => !isAnswered && ended < Infinity);
    this.events = [
      ...operationEventsOf(writes),
      ...fooled ? [{ time: fooled.ended, text: `${fooled.client} accepts a wrong answer.`, isWrong: true }] : [],
      ...starved
        ? [{ time: starved.ended, text: `${starved.client} gives up a read, because too few nodes agree.` }]
        : [],
    ];

    // The figures are those of the time since the last lie began.
    const later = reads.filter(({ asked, isAnswered }) => asked >= run.faults.at(-1)?.start && isAnswered);
    if (later.length > 0) found("", { wrong: `${later.filter(isLie).length} of ${later.length}` }, run);
  }

  // The values that the receivers of a second history have seen so far, and those that the other clients have.
  historiesAt(time) {
    const { faults: [fault], scenario, clients } = this.run;
    if (fault?.kind !== "twins" || time < fault.start) return [];
    const sides = Map.groupBy(clients, client => scenario.faults[0].towards.includes(client));
    return [...sides.values()].map(side => {
      const own = this.seen.filter(({ client, ended }) =>
        ended <= time + 1e-6 && (ended < fault.start || side.includes(client)));
      const values = own.map(({ value }) => value).filter((value, place, all) => value !== all[place - 1]);
      return { side, values, isWrong: own.some(this.isLie) };
    });
  }

  draw({ time, hosts, pulses }) {
    const { element, run, writes } = this;
    const poll = this.polls.findLast(one => one.time <= time + 1e-6);
    const equals = new Map([...hosts].map(([name, host]) => [name, { ...host, leads: null }]));
    if (!poll) {
      show(element, "", () => [make("p", { className: "votes" }, "Nobody has read yet.")]);
      return { hosts: equals };
    }
    const { client, said, taken } = poll;
    const truth = writes.findLast(({ ended, isAnswered }) => isAnswered && ended <= poll.time)?.value;
    const open = writes.filter(one => one.asked <= poll.time && (poll.time < one.ended || !one.isAnswered));
    const isTrue = value => value === truth || open.some(write => write.value === value);
    const groups = Map.groupBy(run.nodes.filter(node => node in said), node => said[node]);
    const marked = (value, words) => make("span", { className: isTrue(value) ? "right" : "wrong" }, words);
    const histories = this.historiesAt(time);
    show(element, JSON.stringify([poll, histories]), () => [make("p", { className: "votes" },
      ...[...groups].flatMap(([value, nodes]) =>
        [marked(value, `${doing(nodes, "says", "say")} ${quoted(value)}.`), " "]),
      taken === null ? make("b", {}, `Too few agree, so ${client} waits.`) : make("b", {},
        marked(taken,
          `${client} takes ${quoted(taken)}${isTrue(taken) ? "." : `, but the last write was "${truth}".`}`))),
    make("div", { className: "histories" }, ...histories.map(({ side, values, isWrong }) =>
      make("p", { className: isWrong ? "wrong" : "" }, `History of ${listOf(side)}: `,
        make("b", {}, values.join(" → ")))))]);
    return {
      hosts: equals,
      values: contentsOf(run.nodes, run.nodes.map(node => said[node]), truth),
      says: new Map([[client,
        taken === null ? { text: "waits" } : { text: `takes ${quoted(taken)}`, isWrong: !isTrue(taken) }]]),
      ...taken !== null && !isTrue(taken) && { pulses: new Map([...pulses, [client, "old"]]) },
    };
  }
}
