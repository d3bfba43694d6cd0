// The arena beside a lesson. It has a server of its own, and reports the player's position, and each technique that the
// player turns on or off.
import { did, lesson } from "./lesson.js";
import { $, button, make } from "./page.js";
import { Positions } from "./positions.js";

const game = $("#game");
const positions = new Positions($("#view"));
addEventListener("message", ({ source, data }) => {
  if (source !== game.contentWindow) return;
  if (typeof data === "string") did("arena", data);
  else positions.draw(data);
});

const replies = {
  "At once": "Right: you see your step at once, because the game predicts what the server will say.",
  "When the server has confirmed it": "That would feel slow, so the game predicts your step. Try it both ways.",
};

/** @param {keyof replies} choice */
function guess(choice) {
  $("#guess").replaceChildren(make("p", { role: "status" }, replies[choice]));
  did("arena", "asked");
}

$("#guess").hidden = !lesson;
$("#guess").append("Only the server decides where you are. When do you see your own step? ",
  ...Object.keys(replies).map(choice => button(choice, () => guess(choice))));
