// What the nodes of a run know over time, in their own words: values, leases, timers.
import { ask } from "./player.js";

/** @typedef {{ time: number, values: string[] }} Sample One fact of each node; empty where a node does not have it. */

/**
 * Reads one fact at even steps through a run.
 * @param {import("./types.js").Run} run
 * @param {string} name
 * @param {number} steps
 * @returns {Promise<Sample[]>}
 */
export async function samplesOf(run, name, steps) {
  /** @type {{ samples: [number, string[]][] }} */
  const { samples } = await ask(`/runs/${run.run}/facts?name=${encodeURIComponent(name)}&steps=${steps}`);
  return samples.map(([time, values]) => ({ time, values }));
}

/** @type {<T extends { time: number }>(samples: T[], time: number) => T} */
export const sampleAt = (samples, time) => samples.findLast(sample => sample.time <= time + 1e-6) ?? samples[0];

/**
 * A node that is down says nothing, but keeps what it had.
 * @param {Sample[]} samples
 * @returns {Sample[]}
 */
export function keptWhileDown(samples) {
  let last = samples[0].values;
  return samples.map(({ time, values }) => {
    last = values.map((value, place) => value || last[place]);
    return { time, values: last };
  });
}

/**
 * The content of the nodes on a stage. The newest value has a colour, so that it can be seen to spread.
 * @param {string[]} nodes
 * @param {string[]} values
 * @param {string | null | undefined} newest
 */
export const contentsOf = (nodes, values, newest) =>
  new Map(nodes.map((node, place) => [node, { text: values[place], isNewest: values[place] === newest }]));
