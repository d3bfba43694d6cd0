// Saves a lesson or a run as one HTML file that works without the server.
import { attempt, button, download, make } from "./page.js";

const savable = ["/run", "/compare", "/paxos", "/blocks"];

// addresses gives the pages of the file, the first one first. wants says whether readers will do something, such as "slider".
export function saveButton(name, addresses, wants = () => true) {
  const words = "Save as web page";
  const made = button(words, async () => {
    made.disabled = true;
    await attempt(async () => download(await pack(addresses(), wants, news => { made.textContent = news; }), `${name}.html`));
    [made.disabled, made.textContent] = [false, words];
  }, "Save one HTML file that plays this without the server");
  made.className = "live";
  return made;
}

async function pack(addresses, wants, tell) {
  const places = addresses.map(address => new URL(address, location.href)).filter(place => savable.includes(place.pathname));
  const content = { first: inFile(places[0]), pages: {}, modules: {}, answers: {} };
  for (const [number, place] of places.entries()) {
    tell(`Recording ${number + 1} of ${places.length} ...`);
    content.pages[place.pathname.slice(1)] ??= await pageAt(place, content.modules);
    await recordAt(place, content.answers, wants);
  }
  const packed = await new Response(new Blob([JSON.stringify(content)]).stream().pipeThrough(new CompressionStream("gzip"))).blob();
  return new Blob([`<!DOCTYPE html>\n<meta charset="utf-8">\n<title>Faultline</title>\n<noscript>This page needs JavaScript.</noscript>\n`
    + `<script>(${unpack})("${await toBase64(packed)}");</script>\n`], { type: "text/html" });
}

const textAt = async address => (await fetch(address)).text();
const inFile = ({ pathname, search, hash }) => `?page=${pathname.slice(1)}${search.replace("?", "&")}${hash}`;

const toBase64 = blob => new Promise(resolve => {
  const reader = Object.assign(new FileReader(), { onload: () => resolve(reader.result.split(",")[1]) });
  reader.readAsDataURL(blob);
});

// The page with its styles, and with links only to the other pages of the file.
async function pageAt(place, modules) {
  const page = new DOMParser().parseFromString(await textAt(place), "text/html");
  for (const sheet of page.querySelectorAll("link[rel=stylesheet]")) sheet.replaceWith(make("style", {}, await textAt(sheet.getAttribute("href"))));
  for (const link of page.querySelectorAll("a[href]")) {
    const goal = new URL(link.getAttribute("href"), place);
    if (savable.includes(goal.pathname) && link.closest("#lesson") && !link.closest(".answer, .live")) {
      link.setAttribute("href", inFile(goal));
      continue;
    }
    for (const step of page.querySelectorAll("[data-done]")) if (step.textContent.includes(`Open "${link.textContent}"`)) step.remove();
    link.remove();
  }
  page.querySelector("nav").replaceWith(make("header", { className: "note" }, "A recording made with Faultline. To break things yourself, run faultline web."));
  page.body.toggleAttribute("data-saved", true);
  page.body.removeAttribute("data-watched");
  const script = page.querySelector("script[src]");
  const name = script.getAttribute("src").split("/").at(-1);
  script.removeAttribute("src");
  script.textContent = `import "${name}";`;
  await addModule(name, modules);
  return `<!DOCTYPE html>${page.documentElement.outerHTML}`;
}

async function addModule(name, modules) {
  if (name in modules) return;
  const needed = [];
  modules[name] = (await textAt(`/assets/${name}`)).replace(/^(import [^;]* from )"\.\/(.+)";$/gm,
    (_, start, other) => `${start}"${needed[needed.push(other) - 1]}";`);
  for (const other of needed) await addModule(other, modules);
}

async function recordAt(place, answers, wants) {
  const { promise, resolve, reject } = Promise.withResolvers();
  const frame = make("iframe", { src: place, recorder: { answers, wants, resolve, reject } });
  frame.style.display = "none";
  document.body.append(frame);
  await promise.finally(() => frame.remove());
}

// The script of the file itself. Its text is copied there, so it can use nothing else of this module.
async function unpack(packed) {
  const bytes = Uint8Array.from(atob(packed), letter => letter.charCodeAt(0));
  const { first, pages, modules, answers } = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
  const page = pages[new URLSearchParams(location.search).get("page")];
  if (!page) return location.replace(first);
  if (document.readyState === "loading") await new Promise(resolve => document.addEventListener("DOMContentLoaded", resolve));
  window.savedAnswers = answers;
  const imports = Object.fromEntries(Object.entries(modules).map(([name, code]) => [name, `data:text/javascript,${encodeURIComponent(code)}`]));
  document.open();
  document.write(page.replace("<head>", () => `<head><script type="importmap">${JSON.stringify({ imports })}<\/script>`));
  document.close();
}
