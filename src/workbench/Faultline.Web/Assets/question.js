// The question which value a proposer must propose.
import { button, make } from "./page.js";

// Shows it in a box. Once it is answered, the reader can go on.
export function pose(box, { text, choices, answer, reason }, goOn, answered = () => { }) {
  const reply = make("p", { role: "status" });
  const go = button("Go on", goOn);
  go.className = "main";
  go.hidden = true;
  box.replaceChildren(make("p", { className: "question" }, text), make("p", {}, ...choices.map(choice => button(choice, event => {
    for (const other of event.target.parentElement.children) other.ariaPressed = String(other === event.target);
    reply.textContent = `${choice === answer ? "Right." : `No, it must propose ${answer}.`} ${reason}`;
    answered();
    go.hidden = false;
    go.focus();
  }))), reply, go);
  box.hidden = false;
  box.querySelector("button").focus();
}
