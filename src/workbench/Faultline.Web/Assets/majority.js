// Counts the nodes that run, against the majority that they need.
import { make, show } from "./page.js";
import { ask } from "./player.js";

export class Majority {
  // A real program tells of its elections only in its log. These are the words of etcd.
  static async load(run) {
    const elections = [];
    for (let at = 0; run.hasPrograms;) {
      const { time, lines } = await ask(`/runs/${run.run}/find?at=${at}&what=became+leader`);
      if (time === undefined) break;
      elections.push({ time, leader: lines[0].split(" ")[0] });
      at = time + 0.001;
    }
    return elections;
  }

  constructor(element, { run }, elections) {
    Object.assign(this, { element, nodes: run.nodes, elections });

    // Nobody knows by which rule a real program decides.
    element.hidden = run.hasPrograms;
  }

  draw({ hosts, time }) {
    const { element, nodes } = this;
    const [up, needed] = [nodes.filter(node => hosts.get(node)?.up).length, Math.floor(nodes.length / 2) + 1];
    show(element, up, () => [make("p", { className: `majority ${up < needed ? "wrong" : "right"}` },
      make("span", { ariaHidden: "true" }, ...nodes.map((_, place) =>
        make("i", { className: `${place < up ? "up" : ""} ${place === needed ? "spare" : ""}` }))),
      `${up} of ${nodes.length} up, ${needed} needed${up < needed ? ": no majority" : ""}`)]);
    const leader = this.elections.findLast(election => election.time <= time)?.leader;
    return leader && { hosts: new Map([...hosts, [leader, { ...hosts.get(leader), leads: "leader" }]]) };
  }
}
