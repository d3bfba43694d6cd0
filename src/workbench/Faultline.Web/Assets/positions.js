// A player of the arena from above: where the page shows it, beside where the server has last confirmed it.
import { make, svg } from "./page.js";

/** @import { Point } from "./types.js" */

/** The distance from the middle of the picture to its edge, in units of the arena. */
const reach = 130;

export class Positions {
  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.shown = svg("circle", { r: 17, class: "side-0" });
    this.distance = make("b");
    element.replaceChildren(make("div", { className: "positions" },
      svg("svg", { viewBox: `${-reach} ${-reach} ${2 * reach} ${2 * reach}`, "aria-hidden": true },
        svg("circle", { r: 26, class: "side-1" }), this.shown),
      make("p", {}, "Your ", make("span", { className: "owner owner-0" }, "predicted"), " position is ", this.distance,
        " ahead of the ", make("span", { className: "owner owner-1" }, "confirmed"), " one.")));
  }

  /** @param {{ shown: Point, confirmed: Point }} player */
  draw({ shown, confirmed }) {
    const [x, y] = shown.map((part, axis) => part - confirmed[axis]);
    this.shown.setAttribute("cx", x.toFixed());
    this.shown.setAttribute("cy", y.toFixed());
    this.distance.textContent = `${Math.hypot(x, y).toFixed()} units`;
    this.element.hidden = false;
  }
}
