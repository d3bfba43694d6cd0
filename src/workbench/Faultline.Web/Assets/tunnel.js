// A message passes an attacker, as it is or encrypted with AES-GCM, a cipher of both SSH and TLS.
import { did, found } from "./lesson.js";
import { $, attempt, make } from "./page.js";

/** @type {HTMLFormElement} */
const form = $("#tunnel");

/** Only the two nodes have it. */
const key = crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, ["encrypt", "decrypt"]);

let sent = 0;

async function send() {
  const own = ++sent;
  const given = new FormData(form);
  const [text, tampers, encrypts] = [String(given.get("text")), given.has("tampers"), given.has("encrypts")];
  const plain = new TextEncoder().encode(text);
  const cipher = { name: "AES-GCM", iv: crypto.getRandomValues(new Uint8Array(12)) };
  const wire = encrypts ? new Uint8Array(await crypto.subtle.encrypt(cipher, await key, plain)) : plain;

  // The bit that turns the first 1 of an amount into a 9.
  const passed = wire.slice();
  if (tampers) passed[Math.max(0, plain.indexOf("1".charCodeAt(0)))] ^= 8;
  const opened = encrypts ? await crypto.subtle.decrypt(cipher, await key, passed).catch(() => null) : passed;
  if (own !== sent) return;
  const got = opened && new TextDecoder().decode(opened);
  const seen = encrypts ? [...wire].map(byte => byte.toString(16).padStart(2, "0")).join(" ") : text;

  /** @type {(title: string, words: string, className: string) => HTMLElement} */
  const card = (title, words, className) => make("li", { className }, make("b", {}, title), make("code", {}, words));
  $("#view").replaceChildren(make("ol", { className: "cards-in-order" },
    card("n1 sends", text, ""),
    card(`The attacker reads${tampers ? ", and flips a bit" : ""}`, seen, encrypts ? "right" : "wrong"),
    got === null ? card("n2 refuses it", "It was changed on the way.", "right")
      : card("n2 receives", got, got === text ? "" : "wrong")));
  if (!tampers) return;
  if (!encrypts) found("", { sent: `"${text}"`, received: `"${got}"` });
  did(encrypts ? "encrypts" : "tampers");
}

form.addEventListener("input", () => attempt(send));
form.addEventListener("submit", event => event.preventDefault());
await attempt(send);
