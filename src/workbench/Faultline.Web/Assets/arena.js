// The arena beside a lesson. It has a server of its own, and reports each technique that the player turns on or off.
import { did } from "./lesson.js";

const game = document.querySelector("#game");
addEventListener("message", ({ source, data }) => { if (source === game.contentWindow) did("arena", data); });
