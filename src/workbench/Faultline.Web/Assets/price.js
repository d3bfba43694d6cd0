// The lines of code that each of the two chats needs beyond what they share.
import { found, lesson } from "./lesson.js";
import { make } from "./page.js";
import { ask } from "./player.js";

/** @import { Run } from "./types.js" */

const counted = ["without SQLite", "with Paxos, disks and network"];

export class Price {
  /** @param {Run} run */
  static load = run => ask(`/lines/${run.system.replace("chat-", "")}`);

  /** @param {HTMLElement} element */
  constructor(element) { this.element = element; }

  /** @param {{ run: Run, loaded: { lines: number } }[]} sides */
  open(sides) {
    const most = Math.max(...sides.map(({ loaded }) => loaded.lines));
    this.element.replaceChildren(make("div", { className: "halves price" }, ...sides.map(({ run, loaded }, place) => {
      const lines = loaded.lines.toLocaleString("en");
      found(["first", "second"][place], { lines }, run);
      return make("div", {},
        make("p", {}, `${lesson?.titles[place]}: `, make("b", {}, lines), ` lines of code, ${counted[place]}`),
        make("div", { className: `meter side-${place}` },
          make("i", { style: `width: ${100 * loaded.lines / most}%` })));
    })));
  }

  draw() { }
}
