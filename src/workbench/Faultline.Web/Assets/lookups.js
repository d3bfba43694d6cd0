// The first DNS lookup on its way down the tree, and what the caches leave of that way for later ones.
import { countOf, make, show } from "./page.js";
import { ask } from "./player.js";

/** @import { Run, Shown, StoryEvent } from "./types.js" */

/** @typedef {{ time: number, from: string, to: string, name: string, response: string | null }} DnsMessage */

/** @type {Record<string, string>} */
const roles = { n1: "root", n2: "test", n3: "zones", n4: "zones", n5: "resolver" };

/** @param {string} host */
const isClient = host => host.startsWith("c");

export class Lookups {
  /** @param {Run} run */
  static load = run => ask(`/runs/${run.run}/lookups`);

  /**
   * @param {HTMLElement} element
   * @param {Shown} shown
   * @param {{ messages: DnsMessage[] }} loaded
   */
  constructor(element, shown, { messages }) {
    this.element = element;
    this.queries = messages.filter(({ response }) => !response);
    const [first] = this.queries;
    const responses = messages.filter(({ name, response }) => response && name === first.name);
    const way = responses.slice(0, responses.findIndex(({ to }) => isClient(to)));
    this.cards = [
      { time: first.time, title: `${first.from} asks the resolver`, text: `What is the address of ${first.name}?` },
      ...way.map(({ time, from, response }) => ({ time, title: `${from} (${roles[from]}) says`, text: response })),
    ];

    /** @type {StoryEvent[]} */
    this.events = [
      { time: 0, text: "The resolver knows only the root." },
      { time: responses[way.length].time, tag: "resolved", text: "The resolver answers, and caches all it has heard." },
    ];
  }

  /** @param {{ time: number }} scene */
  draw({ time }) {
    const cards = this.cards.map(card => card.time <= time && card);
    const sent = Object.groupBy(this.queries.filter(query => query.time <= time), ({ to }) => roles[to]);
    const [resolver, root, test, zones] = ["resolver", "root", "test", "zones"].map(role => sent[role]?.length ?? 0);
    const counts = `So far, the resolver was asked ${countOf(resolver, "time")}, the root ${root}, `
      + `the server of "test" ${test}, and those of the zones ${zones}.`;
    show(this.element, JSON.stringify([cards, counts]), () => [
      make("ol", { className: "cards-in-order" }, ...cards.map(card => card
        ? make("li", {}, make("b", {}, card.title), make("span", {}, card.text))
        : make("li", { className: "later" }, "?"))),
      make("p", { className: "note" }, counts)]);
    return { labels: roles };
  }
}
