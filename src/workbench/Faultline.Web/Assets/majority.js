// Counts the nodes that run, against the majority that they need.
import { make, show } from "./page.js";

export class Majority {
  constructor(element, { run }) {
    Object.assign(this, { element, nodes: run.nodes });

    // Nobody knows by which rule a real program decides.
    element.hidden = run.hasPrograms;
  }

  draw({ hosts }) {
    const { element, nodes } = this;
    const [up, needed] = [nodes.filter(node => hosts.get(node)?.up).length, Math.floor(nodes.length / 2) + 1];
    show(element, up, () => [make("p", { className: `majority ${up < needed ? "wrong" : "right"}` },
      make("span", { ariaHidden: "true" }, ...nodes.map((_, place) =>
        make("i", { className: `${place < up ? "up" : ""} ${place === needed ? "spare" : ""}` }))),
      `${up} of ${nodes.length} up, ${needed} needed${up < needed ? ": no majority" : ""}`)]);
  }
}
