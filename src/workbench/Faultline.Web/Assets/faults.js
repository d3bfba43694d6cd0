// What the faults of a run do at a time, for the stage.

// A fault that lasts until the end of the run is still on in its last picture.
const isOn = (run, { start, end }, time) => start <= time && (time < end || end >= run.seconds);

const between = (sides, one, other) => sides.some(([here, there]) => (here.includes(one) && there.includes(other))
  || (here.includes(other) && there.includes(one)));

// Whether the link between two hosts is cut; null if the faults are not listed.
function cutsOf(run, time) {
  if (!Array.isArray(run.scenario.faults)) return null;
  const sides = run.scenario.faults.flatMap((fault, place) => {
    if (!isOn(run, run.faults[place], time)) return [];
    if (fault.kind === "partition" && fault.side) return [[fault.side, fault.other]];
    if (fault.kind === "partial-partition") return fault.cuts.map(cut => cut.split(/[|>]/).map(host => [host]));
    return [];
  });
  return (one, other) => between(sides, one, other);
}

// The two sides of the partition that divides all hosts at a time; null if there is none.
function sidesOf(run, time) {
  const hosts = [...run.nodes, ...run.clients];
  const fault = Array.isArray(run.scenario.faults) && run.scenario.faults.find(({ side, other, oneWay }, place) =>
    side && !oneWay && isOn(run, run.faults[place], time) && side.length + other.length === hosts.length);
  return fault ? [fault.side, fault.other] : null;
}

// How far the clock of each node is ahead, in runs with faults of clocks.
// What a clock has lost by its drift stays lost.
function clocksOf(run, time) {
  const faults = run.faults.filter(fault => fault.clocks);
  const ahead = fault => time < fault.start ? 0 : fault.drift ? fault.drift * (Math.min(time, fault.end) - fault.start)
    : isOn(run, fault, time) ? fault.jump : 0;
  return faults.length > 0
    && (node => faults.filter(fault => fault.clocks.includes(node)).reduce((sum, fault) => sum + ahead(fault), 0));
}

// The part of a scene that the faults make.
export function faultsAt(run, time) {
  const active = run.faults.flatMap((fault, place) =>
    isOn(run, fault, time) ? [{ ...fault, node: run.scenario.faults[place].node }] : []);
  return {
    cuts: cutsOf(run, time), sides: sidesOf(run, time), clocks: clocksOf(run, time),
    liars: active.flatMap(({ liars }) => liars),
    flooded: active.filter(({ kind }) => kind === "flood").map(({ node }) => node),
  };
}
