// What the faults of a run do at a time, for the stage.

// A fault that lasts until the end of the run is still on in its last picture.
const isOn = (run, { start, end }, time) => start <= time && (time < end || end >= run.seconds);

const between = (sides, one, other) => sides.some(([here, there]) => (here.includes(one) && there.includes(other))
  || (here.includes(other) && there.includes(one)));

// Whether the link between two hosts is cut; null if the faults are not listed.
export function cutsOf(run, time) {
  if (!Array.isArray(run.scenario.faults)) return null;
  const sides = run.scenario.faults.flatMap((fault, place) => {
    if (!isOn(run, run.faults[place], time)) return [];
    if (fault.kind === "partition" && fault.side) return [[fault.side, fault.other]];
    if (fault.kind === "partial-partition") return fault.cuts.map(cut => cut.split(/[|>]/).map(host => [host]));
    return [];
  });
  return (one, other) => between(sides, one, other);
}

// How far the clock of each node is ahead, in runs with faults of clocks.
// What a clock has lost by its drift stays lost.
export function clocksOf(run, time) {
  const faults = run.faults.filter(fault => fault.clocks);
  const ahead = fault => time < fault.start ? 0 : fault.drift ? fault.drift * (Math.min(time, fault.end) - fault.start)
    : isOn(run, fault, time) ? fault.jump : 0;
  return faults.length > 0
    && (node => faults.filter(fault => fault.clocks.includes(node)).reduce((sum, fault) => sum + ahead(fault), 0));
}

export const liarsOf = (run, time) => run.faults.flatMap(fault => isOn(run, fault, time) ? fault.liars : []);
