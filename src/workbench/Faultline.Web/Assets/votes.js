// What each node says to a read, and what the client takes. The run writes one value, so all others are lies.
import { found } from "./lesson.js";
import { make, show } from "./page.js";
import { ask } from "./player.js";
import { doing } from "./story.js";

const quoted = value => /^\d+$/.test(value) ? value : `"${value}"`;

export class Votes {
  static load = run => ask(`/runs/${run.run}/replies`);

  // Who leads plays no part in a read.
  hidesLeaders = true;

  constructor(element, { run, answers }, { polls }) {
    const truth = answers.find(({ what }) => what === "write").value;
    Object.assign(this, { element, run, polls, truth });
    const isLie = ({ taken }) => taken !== null && taken !== truth;
    const fooled = polls.find(isLie);
    const reads = answers.filter(({ what }) => what === "read");
    const starved = reads.find(({ isAnswered, ended }) => !isAnswered && ended < Infinity);
    this.events = [
      ...fooled ? [{ time: fooled.time, text: `${fooled.client} believes a lie.`, isWrong: true }] : [],
      ...starved
        ? [{ time: starved.ended, text: `${starved.client} gives up a read, because too few nodes agree.` }]
        : [],
    ];

    // The figures are those of the time in which all liars lie.
    const lies = run.faults.filter(({ liars, end }) => liars.length > 0 && end >= run.seconds);
    const since = Math.max(...lies.map(({ start }) => start));
    const later = reads.filter(({ asked, ended }) => asked >= since && ended < Infinity);
    const count = is => `${later.filter(is).length} of ${later.length}`;
    if (later.length === 0) return;
    found(`${run.system}.${new Set(lies.flatMap(({ liars }) => liars)).size}`,
      { wrong: count(one => one.isAnswered && one.value !== truth), none: count(one => !one.isAnswered) });
  }

  draw({ time, hosts, pulses }) {
    const { element, run, truth } = this;
    const poll = this.polls.findLast(one => one.time <= time + 1e-6);
    const equals = new Map([...hosts].map(([name, host]) => [name, { ...host, leads: null }]));
    if (!poll) {
      show(element, "", () => [make("p", { className: "votes" }, `The true value is ${truth}.`)]);
      return { hosts: equals };
    }
    const { client, said, taken } = poll;
    const groups = Map.groupBy(run.nodes.filter(node => node in said), node => said[node]);
    const marked = (value, words) => make("span", { className: value === truth ? "right" : "wrong" }, words);
    show(element, JSON.stringify(poll), () => [make("p", { className: "votes" },
      ...[...groups].flatMap(([value, nodes]) =>
        [marked(value, `${doing(nodes, "says", "say")} ${quoted(value)}.`), " "]),
      taken === null ? make("b", {}, `Too few agree, so ${client} waits.`) : make("b", {},
        marked(taken, `${client} takes ${quoted(taken)}${taken === truth ? "." : `, but the truth is ${truth}.`}`)))]);
    const bubble = (host, verb, value) => [host, { text: `${verb} ${quoted(value)}`, isWrong: value !== truth }];
    return {
      hosts: equals,
      says: new Map([...Object.entries(said).map(([node, value]) => bubble(node, "says", value)),
        taken === null ? [client, { text: "waits" }] : bubble(client, "takes", taken)]),
      ...taken !== null && taken !== truth && { pulses: new Map([...pulses, [client, "old"]]) },
    };
  }
}
