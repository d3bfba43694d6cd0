// The parts of a Snowflake id as bits: equal ids have the same time, machine and counter.
import { found } from "./lesson.js";
import { clock, listOf, make, show } from "./page.js";

const parts = [["time", 41, 22n], ["machine", 10, 12n], ["counter", 12, 0n]];
const epoch = 1288834974657;

const partOf = (id, [, length, shift]) => (BigInt(id) >> shift) & ((1n << BigInt(length)) - 1n);
const timeOf = id => new Date(epoch + Number(partOf(id, parts[0]))).toISOString().slice(11, 23);

export const bitsOf = id => make("span", { className: "bits" }, ...parts.map(part => {
  const [[name, length], value] = [part, partOf(id, part)];
  return make("span", { className: `bits-${name}` },
    make("small", {}, `${name} ${name === "time" ? timeOf(id) : value}`), value.toString(2).padStart(length, "0"));
}));

// The latest id of the machine that repeats ids, or whose clock was moved. If the id is not new, the earlier one
// stands below it.
export class Ids {
  constructor(element, { run, answers }) {
    const given = answers.filter(({ what }) => what === "id").sort((one, other) => one.ended - other.ended);
    const first = new Map(given.toReversed().map(one => [one.value, one]));
    const repeated = given.filter(one => first.get(one.value) !== one);
    const machineOf = ({ value }) => partOf(value, parts[1]);
    const moved = run.faults.at(-1)?.clocks?.[0] ?? "n1";
    const machine = repeated.length > 0 ? machineOf(repeated[0]) : BigInt(moved.slice(1)) - 1n;

    // Machine numbers begin at 0, and the names of nodes at 1.
    const numberAt = place => run.scenario.options?.mistake === "shared-worker" ? Math.floor(place / 2) : place;
    this.owners = listOf(run.nodes.filter((_, place) => numberAt(place) === Number(machine)));
    Object.assign(this, { element, machine, first, ids: given.filter(one => machineOf(one) === machine) });
    this.events = repeated.slice(0, 1).map(({ ended, client, value }) =>
      ({ time: ended,
        text: `${client} gets an id that ${first.get(value).client} got at ${clock(first.get(value).ended, 1)}.`,
        isWrong: true }));
    const figures = { repeated: `${repeated.length.toLocaleString("en")} of ${given.length.toLocaleString("en")}` };
    found(run.faults.length === 0 ? "" : run.scenario.options.mistake ? "trusting" : "careful", figures, run);
  }

  draw({ time, pulses }) {
    const latest = this.ids.findLast(({ ended }) => ended <= time + 1e-6);
    if (!latest) return;
    const earlier = this.first.get(latest.value);
    const row = (words, { client, ended, value }) =>
      [make("p", {}, `${words}, for ${client} at ${clock(ended, 2)}: ${value}`), bitsOf(value)];
    show(this.element, `${latest.value} ${latest.ended}`,
      () => [make("div", { className: earlier === latest ? "ids" : "ids wrong" },
      ...row(`The latest id of ${this.owners} (machine number ${this.machine})`, latest),
      ...earlier === latest ? [] : row("The same id before", earlier))]);
    if (earlier === latest) return;
    return { pulses: new Map([...pulses, [latest.client, "old"]]),
      says: new Map([[latest.client, { text: `same id as ${earlier.client}`, isWrong: true }]]) };
  }
}
