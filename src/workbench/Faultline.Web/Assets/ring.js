// The keys of a sharded store on its ring, each in the colour of the node that holds it.
import { found } from "./lesson.js";
import { countOf, make, svg } from "./page.js";
import { ask } from "./player.js";

/** @import { Run, Shown } from "./types.js" */
/** @typedef {{ node: string, places: number[], keys: { name: string, angle: number }[] }} Shard */

const [centre, ringRadius, keyRadius] = [210, 132, 160];

/** The node of each key in the picture before this one. @type {Map<string, string>} */
let earlier = new Map();

/** @type {(angle: number, radius: number) => [number, number]} */
const pointAt = (angle, radius) =>
  [centre + radius * Math.sin(angle * Math.PI / 180), centre - radius * Math.cos(angle * Math.PI / 180)];

export class Ring {
  /**
   * A node words them as "12°, 200°" and as "k1 at 30°, k7 at 100°".
   * @param {Run} run
   * @returns {Promise<Shard[]>}
   */
  static async load(run) {
    /** @type {{ samples: [number, string[], string[]][] }} */
    const { samples: [, [, places, keys]] } = await ask(`/runs/${run.run}/facts?name=Places+on+the+ring&name=Keys`);
    return run.nodes.map((node, place) => ({
      node,
      places: places[place].split(", ").map(parseFloat),
      keys: [...keys[place].matchAll(/(\S+) at (\d+)/g)].map(([, name, angle]) => ({ name, angle: Number(angle) })),
    }));
  }

  /**
   * @param {HTMLElement} element
   * @param {Shown} shown
   * @param {Shard[]} shards
   */
  constructor(element, { run }, shards) {
    const owners = new Map(shards.flatMap(({ node, keys }) => keys.map(({ name }) => [name, node])));
    const moved = [...owners.keys()].filter(key => earlier.has(key) && earlier.get(key) !== owners.get(key));
    const share = `${moved.length} of ${owners.size}`;
    if (new Set(earlier.values()).size < shards.length && moved.length > 0) found("", { moved: share }, run);
    earlier = owners;
    element.replaceChildren(make("div", { className: "ring" },
      svg("svg", { viewBox: `0 0 ${2 * centre} ${2 * centre}`, role: "img", "aria-label": "The keys on the ring" },
        ...arcsOf(shards), ...dotsOf(shards, moved),
        svg("text", { x: centre, y: centre, class: "large" }, moved.length > 0 ? share : owners.size),
        svg("text", { x: centre, y: centre + 24 }, moved.length > 0 ? "keys have moved" : "keys")),
      make("ul", {}, ...shards.map(({ node, keys }, place) => make("li", { className: `shard-${place}` },
        make("b", {}, `${node}: ${countOf(keys.length, "key")}`),
        ...keys.map(({ name }) => make("span", { className: moved.includes(name) ? "moved" : "" }, name)))))));
  }

  draw() { }
}

/**
 * A node owns the stretch of the ring that ends at each of its places.
 * @param {Shard[]} shards
 */
function arcsOf(shards) {
  const ends = shards.flatMap(({ places }, shard) => places.map(angle => ({ angle, shard })))
    .sort((one, other) => one.angle - other.angle);
  return ends.map(({ angle, shard }, place) => {
    const from = place > 0 ? ends[place - 1].angle : ends[ends.length - 1].angle - 360;
    const arc = `A${ringRadius},${ringRadius} 0 ${Number(angle - from > 180)} 1 ${pointAt(angle, ringRadius)}`;
    return svg("path", { class: `shard-${shard}`, d: `M${pointAt(from, ringRadius)} ${arc}` });
  });
}

/**
 * Keys that would cover each other are stacked outwards.
 * @param {Shard[]} shards
 * @param {string[]} moved
 */
function dotsOf(shards, moved) {
  const all = shards.flatMap(({ keys }, shard) => keys.map(key => ({ ...key, shard })))
    .sort((one, other) => one.angle - other.angle);

  /** The angle of the last key in each level. @type {number[]} */
  const levels = [];
  return all.map(({ name, angle, shard }) => {
    const level = [...levels, -Infinity].findIndex(last => angle - last > 5);
    levels[level] = angle;
    const [cx, cy] = pointAt(angle, keyRadius + 15 * level - 6);
    return svg("circle", { cx, cy, r: 6, class: `shard-${shard} ${moved.includes(name) ? "moved" : ""}` },
      svg("title", {}, name));
  });
}
