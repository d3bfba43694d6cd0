// The arena beside a lesson. It has a server of its own, and reports the player's position, and each technique that the
// player turns on or off.
import { did } from "./lesson.js";
import { $ } from "./page.js";
import { Positions } from "./positions.js";

const game = $("#game");
const positions = new Positions($("#view"));
addEventListener("message", ({ source, data }) => {
  if (source !== game.contentWindow) return;
  if (typeof data === "string") did("arena", data);
  else positions.draw(data);
});
