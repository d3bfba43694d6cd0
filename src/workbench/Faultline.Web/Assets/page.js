// Shared by the scripts of several pages: elements, texts for times, and links that open the same run again.
import { recorder, saved } from "./recording.js";

export const $ = selector => document.querySelector(selector);

export const make = (name, properties = {}, ...content) => {
  const element = Object.assign(document.createElement(name), properties);
  element.append(...content);
  return element;
};

export const svg = (name, attributes, ...content) => {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  element.append(...content);
  return element;
};

// Fills an element anew, unless it shows the same already: pages call this for each frame.
export function show(element, same, content) {
  if (element.shown === same) return;
  element.shown = same;
  element.replaceChildren(...content());
}

export const listOf = names => new Intl.ListFormat("en-GB").format(names);
export const countOf = (count, noun) => `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;

// A length of time in a sentence.
export function span(seconds) {
  const [size, unit] = seconds >= 7200 ? [3600, "h"] : seconds >= 120 ? [60, "min"]
    : seconds >= 0.1 || seconds === 0 ? [1, "s"] : [0.001, "ms"];
  return `${seconds / size >= 100 ? Math.round(seconds / size) : Number((seconds / size).toPrecision(2))}\u00a0${unit}`;
}

export const button = (words, action, title = "") => make("button", { type: "button", title, onclick: action }, words);

export function download(content, name) {
  const link = make("a", { href: URL.createObjectURL(content), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

export const clock = (time, digits = 4) => time >= 3600
  ? `${Math.floor(time / 3600)}:${String(Math.floor(time / 60) % 60).padStart(2, "0")} h`
  : `${time.toFixed(time >= 100 ? 1 : digits)} s`;

export const speedText = speed => speed >= 1 ? `${Math.round(speed)}×` : `1/${Math.round(1 / speed).toLocaleString("en")}`;

// A time of the run in a sentence: without digits that say nothing.
export const moment = time => clock(time).replace(/\.?0+ s$/, " s");

// Does something, and shows in the page why it failed. What a page does by itself does not hide why an action of the user failed.
let wasByItself = false;
export async function attempt(work, { isByItself = false } = {}) {
  const problem = document.querySelector("#problem");
  const clear = () => { if (!isByItself || wasByItself) problem.hidden = true; };
  if (!isByItself) clear();
  try {
    const result = await work();
    clear();
    return result;
  } catch (error) {
    recorder?.reject(error);
    problem.textContent = error.message;
    problem.hidden = false;
    wasByItself = isByItself;
    return null;
  }
}

// A link to another run of the same page changes only the fragment, which a browser does not load.
addEventListener("hashchange", () => location.reload());

export const toLink = state => "#" + btoa(String.fromCharCode(...new TextEncoder().encode(JSON.stringify(state))));

// A saved page can open only the addresses that were recorded.
export const keepLink = state => { if (!saved) history.replaceState(null, "", toLink(state)); };

export function fromLink(hash) {
  try {
    return JSON.parse(new TextDecoder().decode(Uint8Array.from(atob(decodeURIComponent(hash.slice(1))), letter => letter.charCodeAt(0))));
  } catch {
    throw new Error("This link is incomplete: copy it again.");
  }
}
