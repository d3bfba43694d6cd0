// The menu that opens at a node, a client or a link of the stage: what can happen to it, and what ends now.
import { lesson } from "./lesson.js";
import { button, make } from "./page.js";

const endings = {
  crash: "Restart", "power-loss": "Restart", absent: "Join again", "disk-loss": "Restart", pause: "Resume",
  "wrong-computation": "Tell the truth", "clock-jump": "Correct the clock",
};
const others = (run, host) => run.nodes.filter(node => node !== host);

const faultsOfNode = [
  ["Crash", host => ({ kind: "crash", nodes: [host] }), "Stop its process. What it has on disk is kept"],
  ["Cut power", host => ({ kind: "power-loss", nodes: [host] }), "Stop its process. What it has not synced to disk is lost"],
  ["Leave", host => ({ kind: "absent", nodes: [host] }), "It shuts down gracefully"],
  ["Pause", host => ({ kind: "pause", nodes: [host] }), "It stands still, and continues later as if nothing had happened"],
  ["Isolate", (host, run) => ({ kind: "partition", side: [host], other: [...others(run, host), ...run.clients] }), "Nobody can reach it"],
  ["Split network", (host, run) => {
    const half = Math.ceil(run.clients.length / 2);
    return { kind: "partition", side: [host, ...run.clients.slice(0, half)], other: [...others(run, host), ...run.clients.slice(half)] };
  }, "Only half of the clients can reach it, and the other half reaches the other nodes"],
  ["Cut off with its client", (host, run, time) => {
    const side = [host, `c${host.slice(1)}`].filter(one => one === host || run.clients.includes(one));
    const end = `${Math.round(1000 * Math.min(time + 10, run.seconds))}ms`;
    return { kind: "partition", side, other: [...run.nodes, ...run.clients].filter(one => !side.includes(one)), end };
  }, "For 10 s, only the client with the same number can reach it"],
  ["Slow links", host => ({ kind: "slow-links", node: host, chance: "100%", delay: "200ms" }), "Each message takes 200 ms longer"],
  ["Fill disk", host => ({ kind: "disk-full", nodes: [host] })],
  ["Clock +10 s", host => ({ kind: "clock-jump", nodes: [host], jump: "10s" })],
  ["Clock -10 s", host => ({ kind: "clock-jump", nodes: [host], jump: "-10s" })],
  ["Lie", host => ({ kind: "wrong-computation", nodes: [host], chance: "100%" }), "It computes wrong results"],
];

// Programs cannot be made to lie, and only their clients have a node of their own.
const isOffered = (words, run) => words !== (run.hasPrograms ? "Lie" : "Cut off with its client")
  && (!lesson || lesson.controls.includes(words));

const faultsOfLink = [
  ["Cut", (from, to) => ({ kind: "partial-partition", cuts: [`${from}|${to}`] })],
  ["Cut one way", (from, to) => ({ kind: "partial-partition", cuts: [`${from}>${to}`] })],
  ["Slow (200 ms)", (from, to) => ({ kind: "slow-links", node: from, peer: to, chance: "100%", delay: "200ms" })],
  ["Lose half", (from, to) => ({ kind: "loss", node: from, peer: to, chance: "50%" })],
];

// Which hosts a fault of a scenario names, in any of its fields.
const names = (fault, host) => new RegExp(`\\b${host}\\b`).test(JSON.stringify(fault));

export class Menu {
  // inject and heal change the run; element is a dialog with a title and a place for buttons.
  constructor(element, stage, { inject, heal }) {
    Object.assign(this, { element, stage, inject, heal });
    element.addEventListener("keydown", event => { if (event.key === "Escape") this.close(); });
  }

  close() {
    if (this.element.hidden) return;
    this.element.hidden = true;
    this.opener?.focus();
  }

  // Ends the faults that are active at a time and name all these hosts.
  ends(run, time, ...hosts) {
    const given = Array.isArray(run.scenario.faults) ? run.scenario.faults : [];
    return run.faults.flatMap(({ kind, start, end }, place) =>
      start <= time && time < end && given[place] && hosts.every(host => names(given[place], host))
        ? [this.does(endings[kind] ?? `End ${kind}`, () => this.heal(place), "", "main")] : []);
  }

  does(words, action, title, style = "") {
    const made = button(words, () => { this.close(); action(); }, title);
    made.className = style;
    return made;
  }

  openHost(host, run, time, place) {
    const faults = run.nodes.includes(host) ? faultsOfNode.filter(([words]) => isOffered(words, run)) : [];
    const other = make("select", {}, ...run.nodes.concat(run.clients.slice(0, 12)).filter(one => one !== host).map(one => make("option", {}, one)));
    this.open(host, place, [
      make("p", {}, ...this.ends(run, time, host),
        ...faults.map(([words, fault, title]) => this.does(words, () => this.inject(fault(host, run, time)), title))),
      ...other.length > 0 && !lesson
        ? [make("p", {}, make("label", {}, "Link to ", other), " ", ...this.linkFaults(host, () => other.value))]
        : [],
    ]);
  }

  openLink(from, to, run, time, place) {
    this.open(`Link between ${from} and ${to}`, place, [make("p", {}, ...this.ends(run, time, from, to), ...this.linkFaults(from, () => to))]);
  }

  linkFaults(from, to) {
    return faultsOfLink.map(([words, fault]) => this.does(words, () => this.inject(fault(from, to()))));
  }

  // The menu stays within the stage, beside the point that was chosen.
  open(title, [x, y], content) {
    const { element, stage } = this;
    this.opener = document.activeElement === document.body ? null : document.activeElement;
    element.replaceChildren(make("p", { id: "menu-title" }, title), ...content, button("Close", () => this.close()));
    element.hidden = false;
    const within = (wanted, size, all) => Math.max(0, Math.min(wanted, all - size));
    element.style.left = `${within(x + 14, element.offsetWidth, stage.clientWidth)}px`;
    element.style.top = `${stage.offsetTop + within(y + 14, element.offsetHeight, stage.clientHeight)}px`;
    element.querySelector("button").focus({ preventScroll: true });
  }
}
