// Saves what a stage or a diagram shows as a picture, for slides and papers.
import { button, download, make, svg } from "./page.js";

// Buttons that save a picture; draw gives it as an <svg> element.
export const pictureButtons = (name, draw) => make("span", { className: "pictures" },
  ...["SVG", "PNG"].map(kind => button(`Save as ${kind}`, () => save(draw(), name, kind), `Save this picture as ${kind}`)));

async function save(drawing, name, kind) {
  const text = new XMLSerializer().serializeToString(drawing);
  download(kind === "SVG" ? new Blob([text], { type: "image/svg+xml" }) : await toPng(text, drawing), `${name}.${kind.toLowerCase()}`);
}

// Twice the size on the screen, so that it is sharp on a projector.
async function toPng(text, drawing) {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(text)}`;
  await image.decode();
  const canvas = make("canvas", { width: 2 * drawing.getAttribute("width"), height: 2 * drawing.getAttribute("height") });
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise(done => canvas.toBlob(done));
}

const sheet = (width, height, ground) =>
  svg("svg", { width, height, viewBox: `0 0 ${width} ${height}` }, svg("rect", { width, height, fill: ground }));

const looks = [
  "fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "stroke-linejoin", "paint-order", "opacity", "font-size", "font-family",
  "font-weight", "text-anchor", "visibility", "display",
];

// A copy of a drawing of the page that needs none of the page's styles.
export function copyOf(drawing) {
  const { width, height } = drawing.getBoundingClientRect();
  const copy = drawing.cloneNode(true);
  const [from, to] = [drawing, copy].map(root => [root, ...root.querySelectorAll("*")]);
  const { getComputedStyle } = drawing.ownerDocument.defaultView;
  from.forEach((one, place) => {
    const style = getComputedStyle(one);
    to[place].setAttribute("style", looks.map(look => `${look}:${style.getPropertyValue(look)}`).join(";"));
  });
  const ground = getComputedStyle(drawing.ownerDocument.body).backgroundColor;
  const made = sheet(Math.ceil(width), Math.ceil(height), ground);
  copy.setAttribute("width", width);
  copy.setAttribute("height", height);
  made.append(copy);
  return made;
}

// Has what a stage needs of a canvas's context, and writes elements in place of pixels.
export class SvgPen {
  fillStyle = "";
  strokeStyle = "";
  lineWidth = 1;
  globalAlpha = 1;
  font = "";
  textAlign = "start";
  dashes = [];
  shapes = [];

  constructor(width, height, ground) { this.drawing = sheet(width, height, ground); }

  clearRect() { }
  setLineDash(dashes) { this.dashes = dashes; }
  beginPath() { this.shapes = []; }
  moveTo(x, y) { this.shapes.push(["path", { d: `M${x},${y}` }]); }
  lineTo(x, y) { this.shapes.at(-1)[1].d += ` L${x},${y}`; }
  arc(cx, cy, r) { this.shapes.push(["circle", { cx, cy, r }]); }

  fill() { for (const [name, place] of this.shapes) this.add(name, { ...place, fill: this.fillStyle }); }

  stroke() {
    for (const [name, place] of this.shapes) {
      this.add(name, { ...place, fill: "none", stroke: this.strokeStyle, "stroke-width": this.lineWidth, "stroke-dasharray": this.dashes.join(" ") });
    }
  }

  fillRect(x, y, width, height) { this.add("rect", { x, y, width, height, fill: this.fillStyle }); }

  fillText(words, x, y) {
    const [, size, family] = this.font.match(/^([\d.]+)px (.*)$/) ?? [];
    this.add("text", { x, y, fill: this.fillStyle, "font-size": size, "font-family": family, "text-anchor": this.textAlign === "center" ? "middle" : "start" }, words);
  }

  add(name, attributes, text = "") {
    const all = Object.entries({ ...attributes, opacity: this.globalAlpha < 1 ? this.globalAlpha : undefined });
    const given = all.filter(([, value]) => value !== undefined && value !== "");
    this.drawing.append(svg(name, Object.fromEntries(given), ...text ? [text] : []));
  }
}
