// The window of one user of a chat: the messages that this client has read or sent by a time of the run.
import { make, moment } from "./page.js";

// Simulated users write only numbers. Each stands for one of these.
// A line of the reader follows its number and a colon.
const remarks = ["Hello!", "Anybody there?", "Lunch at noon?", "Good idea.", "On my way.", "See you soon.", "The build is green.", "Thanks!", "Coffee?", "One moment.", "Done."];
const shown = 5;

export class ChatWindow {
  // chat: { user, messages: [[seen, number, author, text, confirmed, givenUp]], waits: [[asked, answered]] }
  constructor(element, chat) {
    Object.assign(this, { element, chat, drawn: null });
  }

  draw(time) {
    const { user, messages, waits } = this.chat;
    const isSent = ([, , , , confirmed]) => confirmed <= time;
    const fateOf = message => isSent(message) ? "" : message[5] <= time ? " not confirmed" : " sending ...";
    const rank = message => isSent(message) ? message[1] : Number.MAX_SAFE_INTEGER;
    const all = messages.filter(([seen]) => seen <= time).sort((one, other) => rank(one) - rank(other));

    // The reader's last line stays in view.
    const own = all.findLast(([, , , text]) => text.includes(":"));
    const lines = own && all.indexOf(own) < all.length - shown ? [own, ...all.slice(1 - shown)] : all.slice(-shown);
    const wait = waits.find(([asked, answered]) => asked + 1 <= time && time < answered);
    const status = wait ? `No answer for ${moment(Math.floor(time - wait[0]))}` : "Connected";
    const drawn = `${status} ${lines.map(line => [line[3], fateOf(line)])}`;
    if (drawn === this.drawn) return;
    this.drawn = drawn;
    this.element.replaceChildren(
      make("p", {}, `User ${user} `, make("span", { className: wait ? "away" : "here" }, status)),
      make("ol", {}, ...lines.map(line => {
        const [, , author, text] = line;
        const [writer, number] = text.split(".").map(Number);
        const typed = text.match(/^\d+: (.*)/)?.[1];
        return make("li", { className: typed ? "own typed" : author === user ? "own" : "", title: `Message ${text}` },
          make("b", {}, author), ` ${typed ?? remarks[(4 * writer + number) % remarks.length]}`,
          make("small", {}, fateOf(line)));
      })));
  }
}
