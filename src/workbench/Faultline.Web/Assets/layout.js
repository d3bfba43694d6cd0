// The positions of a run's hosts: on a circle, in data centres, or by the topology of their network.

const turn = (count, place, from = -Math.PI / 2) => from + 2 * Math.PI * place / Math.max(count, 1);
const pairs = (count, earlier) => Array.from({ length: count }, (_, place) => [earlier(place), place]).filter(([one]) => one >= 0);

// Shares of the width and height for each node, and the links between nodes by their places.
const shapes = {
  line: count => ({ at: place => [(place + 0.5) / count, 0.45], links: pairs(count, place => place - 1) }),
  tree: count => {
    const levels = Math.floor(Math.log2(count)) + 1;
    return {
      at: place => {
        const level = Math.floor(Math.log2(place + 1));
        return [(place + 1.5 - 2 ** level) / 2 ** level, (level + 0.4) / levels];
      },
      links: pairs(count, place => Math.ceil(place / 2) - 1),
    };
  },
  grid: count => {
    const columns = Math.ceil(Math.sqrt(count));
    const rows = Math.ceil(count / columns);
    return {
      at: place => [(place % columns + 0.5) / columns, (Math.floor(place / columns) + 0.4) / rows],
      links: [...pairs(count, place => place % columns > 0 ? place - 1 : -1), ...pairs(count, place => place - columns)],
    };
  },
};

// Gives the places of all hosts, the sites, and the links to draw; null for links between all nodes.
export function arrange({ nodes, clients, topology = "mesh" }, width, height, maxStretch = 1.25) {
  const [shape, number] = topology.split(/[()]/);
  const places = new Map();
  const [x, y] = [width / 2, height / 2];
  const stretch = Math.min(maxStretch, x / y);
  const around = (hosts, [left, top], radius, from, wide = 1) => hosts.forEach((host, place) => {
    const angle = turn(hosts.length, place, from);
    places.set(host, [left + radius * Math.cos(angle) * wide, top + radius * Math.sin(angle)]);
  });

  if (shape === "datacenters") {
    const count = Number(number) || 5;
    const reach = Math.min(x * 1.25, y);
    const size = reach * (count === 1 ? 0.85 : count === 2 ? 0.5 : 0.36);
    const sites = Array.from({ length: count }, (_, site) => {
      const centre = count === 1 ? [x, y] : [x + (reach - size) * Math.cos(turn(count, site)) * stretch, y + (reach - size) * Math.sin(turn(count, site))];
      const here = hosts => hosts.filter((_, place) => place % count === site);
      const [own, users] = [here(nodes), here(clients)];
      if (own.length === 1) places.set(own[0], centre);
      else around(own, centre, size * 0.45);
      around(users, centre, size * 0.85, 0);
      return [...centre, size, `site ${site + 1}`];
    });
    return { places, sites, links: [], room: size * 1.4 };
  }

  if (shape in shapes) {
    const { at, links } = shapes[shape](nodes.length);
    nodes.forEach((host, place) => {
      const [left, top] = at(place);
      places.set(host, [left * width, top * height]);
    });

    // Clients live at the nodes, in turn.
    clients.forEach((host, place) => {
      const [left, top] = places.get(nodes[place % nodes.length]);
      places.set(host, [left + (Math.floor(place / nodes.length) - 0.5) * 24, top + 44]);
    });
    return { places, sites: [], links, room: Math.min(width, height) / 2 };
  }

  const outer = Math.min(x * 1.25, y) - 14;
  const inner = clients.length > 0 ? outer * 0.62 : outer * 0.82;
  if (nodes.length === 1) places.set(nodes[0], [x, y]);
  else around(nodes, [x, y], inner, undefined, stretch);
  around(clients, [x, y], outer, -Math.PI / 2 + Math.PI / Math.max(clients.length, 1), stretch);
  const ring = shape === "ring" ? [...pairs(nodes.length, place => place - 1), [nodes.length - 1, 0]] : null;
  return { places, sites: [], links: ring, room: inner };
}

/**
 * Gives the same for a layout that a lesson has drawn by hand.
 * @param {{ places: Record<string, number[]>, links: string[][] }} layout Places are shares of the width and height.
 * @param {{ nodes: string[] }} cast
 * @param {number} width
 * @param {number} height
 */
export function arrangeAs({ places, links }, { nodes }, width, height) {
  return {
    places: new Map(Object.entries(places).map(([host, [left, top]]) => [host, [left * width, top * height]])),
    links: links.map(ends => ends.map(node => nodes.indexOf(node))),
    sites: [],
    room: Math.min(width, height) / 2,
  };
}
