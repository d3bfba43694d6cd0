// Draws the hosts of a run and the messages between them.
import { islandsOf } from "./islands.js";
import { arrange, arrangeAs } from "./layout.js";
import { SvgPen } from "./picture.js";

const palette = ["--ok", "--p99", "--event", "--unknown", "--exceeded", "--fault"];
const results = { ok: "--held", failed: "--failed", unknown: "--unknown", none: "--unknown", old: "--broken" };

// The milliseconds in which hosts move to their islands, or back.
const moveTime = matchMedia("(prefers-reduced-motion: reduce)").matches ? 1 : 350;

export class Stage {
  // A plain stage leaves out what a beginner need not read: kinds of messages, ballots and log indexes.
  // Labels say what some hosts are. A layout replaces the places that follow from the network.
  constructor(canvas, cast, { isPlain = false, labels = {}, layout = null } = {}) {
    this.canvas = canvas;
    this.context = canvas.getContext("2d");
    this.cast = cast;
    Object.assign(this, { isPlain, labels, layout, apart: 0, isMoving: false });
    this.readColours();
    this.fit();
  }

  readColours() {
    this.drawn = null;
    const style = getComputedStyle(this.canvas);
    this.colours = Object.fromEntries(
      ["--ink", "--muted", "--line", "--card", "--ground", "--held", "--broken", "--ok", "--failed", "--unknown", "--p99", "--event", "--exceeded", "--fault"]
        .map(name => [name, style.getPropertyValue(name).trim()]));
  }

  fit() {
    const { canvas, cast } = this;
    const scale = devicePixelRatio || 1;
    this.drawn = null;
    this.width = canvas.clientWidth || canvas.width;
    this.height = canvas.clientHeight || canvas.height;
    canvas.width = Math.round(this.width * scale);
    canvas.height = Math.round(this.height * scale);
    this.context.setTransform(scale, 0, 0, scale, 0, 0);
    Object.assign(this, this.layout ? arrangeAs(this.layout, cast, this.width, this.height)
      : arrange(cast, this.width, this.height, this.isPlain ? 1.7 : undefined));
    this.homes = this.places;
    this.radius = Math.max(7,
      Math.min(24, this.isPlain ? this.height / 11 : 24, this.room * 2.2 / Math.max(cast.nodes.length, 4)));
    this.clientRadius = Math.max(3, Math.min(this.isPlain ? Math.max(8, Math.min(12, this.height / 19)) : 9,
      this.room * 4.2 / Math.max(cast.clients.length, 8)));
  }

  // The host at a point, if any.
  hostAt(x, y) {
    for (const [host, [left, top]] of this.places) {
      const radius = host[0] === "c" ? this.clientRadius + 4 : this.radius + 4;
      if (Math.hypot(x - left, y - top) <= radius) return host;
    }
    return null;
  }

  // The two nodes of the link at a point, if any.
  linkAt(x, y) {
    const { cast: { nodes }, places } = this;
    const near = this.drawnLinks().find(([one, other]) => {
      const [[x1, y1], [x2, y2]] = [places.get(nodes[one]), places.get(nodes[other])];
      const length = Math.hypot(x2 - x1, y2 - y1);
      const along = ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / length;
      return along > 0 && along < length && Math.abs((x - x1) * (y2 - y1) - (y - y1) * (x2 - x1)) / length < 7;
    });
    return near?.map(place => nodes[place]) ?? null;
  }

  // Pairs of places of nodes. In a mesh of many nodes, all links together would be a grey mass.
  drawnLinks() {
    const { nodes } = this.cast;
    return this.links ?? (nodes.length <= 9 ? nodes.flatMap((_, one) => nodes.slice(one + 1).map((_, place) => [one, one + 1 + place])) : []);
  }

  // Whether it must be drawn, given all that its scene depends on. A stage that stands still costs nothing.
  isStale(...causes) {
    if (this.canvas.clientWidth > 0
      && (this.canvas.clientWidth !== this.width || this.canvas.clientHeight !== this.height)) this.fit();
    const isSame = this.drawn?.every((cause, place) => cause === causes[place]);
    this.drawn = causes;
    return !isSame || this.isMoving;
  }

  // scene: { time, hosts: Map(name -> {up, leads, index}), messages, names, pulses, cuts, clocks, liars, leases, says,
  // sides, flooded, values, timers, labels, selected, link }
  draw(scene) {
    this.scene = scene;
    const { context: pen, colours, cast } = this;
    pen.clearRect(0, 0, this.width, this.height);
    this.drawSites();
    this.drawIslands(scene);
    this.drawLinks(scene);
    this.messages(scene);
    for (const host of scene.flooded ?? []) this.flood(host, scene.time);
    for (const host of cast.clients) this.client(host, scene);
    for (const host of cast.nodes) this.node(host, scene);
    if (scene.clocks && this.radius >= 12) for (const host of cast.nodes) this.clock(host, scene.time, scene.clocks(host));
    for (const [host, left] of scene.leases ?? []) if (left > 0) this.rest(host, left, 5, "--p99");
    for (const [host, left] of scene.timers ?? []) if (left > 0) this.rest(host, left, 3, "--muted");
    for (const [host, words] of Object.entries(scene.labels ?? this.labels))
      if (this.places.has(host)) this.label(host, words);
    for (const [host, words] of scene.says ?? []) this.bubble(host, words);
    if (scene.link) {
      pen.strokeStyle = colours["--broken"];
      pen.setLineDash([5, 5]);
      this.line(this.places.get(scene.link.from), scene.link.to);
      pen.setLineDash([]);
    }
  }

  // What it shows at the moment, as a drawing that can be saved.
  picture() {
    const { context, width, height, colours } = this;
    const pen = this.context = new SvgPen(width, height, colours["--card"]);
    this.draw({ ...this.scene, selected: null });
    this.context = context;
    return pen.drawing;
  }

  drawSites() {
    const { context: pen, colours } = this;
    for (const [x, y, radius, name] of this.sites) {
      pen.beginPath();
      pen.arc(x, y, radius, 0, 2 * Math.PI);
      pen.fillStyle = colours["--ground"];
      pen.fill();
      this.text(name, x, y - radius + 12, colours["--muted"], 11);
    }
  }

  // Moves the hosts of a mesh towards their islands while a partition lasts, and back afterwards.
  drawIslands({ sides }) {
    const { context: pen, colours, cast, homes } = this;
    if (this.links) return;
    const [now, goal] = [performance.now(), sides ? 1 : 0];
    const way = (this.isMoving ? now - this.movedAt : 1) / moveTime;
    this.apart = Math.max(0, Math.min(1, this.apart + (sides ? way : -way)));
    Object.assign(this, { sides: sides ?? this.sides, movedAt: now, isMoving: this.apart !== goal, places: homes });
    if (this.apart === 0) return;
    const { places, shores } = islandsOf(this.sides, cast.nodes, this.width, this.height);
    const share = (1 - Math.cos(Math.PI * this.apart)) / 2;
    this.places = new Map([...homes].map(([host, home]) =>
      [host, home.map((part, axis) => part + share * (places.get(host)[axis] - part))]));
    [pen.fillStyle, pen.globalAlpha] = [colours["--ok"], 0.09 * share];
    for (const shore of shores) {
      pen.beginPath();
      shore.forEach((point, place) => pen[place === 0 ? "moveTo" : "lineTo"](...point));
      pen.fill();
    }
    pen.globalAlpha = 1;
  }

  // The hosts of a flood are not on the stage, so dots stream in from all around, at the golden angle.
  flood(host, time) {
    const pen = this.context;
    const [x, y] = this.places.get(host);
    pen.fillStyle = this.colours["--broken"];
    for (let dot = 0; dot < 90; dot++) {
      const distance = this.width / 2 * (1 - (time / 2 + Math.sqrt(dot)) % 1);
      pen.beginPath();
      pen.arc(x + distance * Math.cos(2.4 * dot), y + distance * Math.sin(2.4 * dot), 2.5, 0, 2 * Math.PI);
      pen.fill();
    }
  }

  drawLinks(scene) {
    const { context: pen, colours, cast: { nodes } } = this;
    for (const [one, other] of this.drawnLinks()) {
      const isCut = scene.cuts?.(nodes[one], nodes[other]);
      pen.strokeStyle = colours[isCut ? "--broken" : this.links ? "--muted" : "--line"];
      pen.lineWidth = 1;
      pen.setLineDash(isCut ? [3, 5] : []);
      this.line(this.places.get(nodes[one]), this.places.get(nodes[other]));
    }
    pen.setLineDash([]);
  }

  line([left, top], [right, bottom]) {
    const pen = this.context;
    pen.beginPath();
    pen.moveTo(left, top);
    pen.lineTo(right, bottom);
    pen.stroke();
  }

  messages({ time, messages, names }) {
    const { context: pen, colours, places } = this;
    const labels = [];

    // A name is left out where it would cover a host, the words above one, or another name.
    const isFree = (x, y, width) =>
      !labels.some(([left, top, size]) => Math.abs(top - y) < 12 && x < left + size && left < x + width)
      && ![...places.values()].some(([left, top]) => Math.abs(top - y - 8) < this.radius + 20 && x < left + this.radius
        && left - this.radius < x + width);
    for (const [sent, arrived, from, to, name, isLost] of messages) {
      if (sent > time) break;
      const end = arrived < 0 ? sent + 1 : arrived;
      if (end < time) continue;
      const [start, goal] = [places.get(from), places.get(to)];
      if (!start || !goal) continue;
      const way = end > sent ? (time - sent) / (end - sent) : 1;
      const [x, y] = [start[0] + (goal[0] - start[0]) * way, start[1] + (goal[1] - start[1]) * way];
      pen.fillStyle = colours[isLost ? "--broken" : this.isPlain ? "--ok" : palette[name % palette.length]];
      if (isLost) pen.fillText("×", x - 3, y + 4);
      else if (!this.isPlain && name % (2 * palette.length) < palette.length) pen.fillRect(x - 2.5, y - 2.5, 5, 5);
      else {
        pen.beginPath();
        pen.arc(x, y, 3, 0, 2 * Math.PI);
        pen.fill();
      }
      const width = 6.5 * (names[name]?.length ?? 0);
      if (!this.isPlain && labels.length < 12 && messages.length < 400 && this.width > 400 && isFree(x + 6, y, width)) {
        labels.push([x + 6, y, width]);
        pen.font = "10.5px system-ui, sans-serif";
        pen.fillText(names[name] ?? "", x + 6, y + 3);
      }
    }
  }

  client(host, { hosts, pulses, selected }) {
    const { context: pen, colours } = this;
    const [x, y] = this.places.get(host);
    const pulse = pulses.get(host);
    pen.beginPath();
    pen.arc(x, y, this.clientRadius, 0, 2 * Math.PI);
    pen.fillStyle = pulse ? colours[results[pulse]] : colours["--line"];
    pen.globalAlpha = hosts.get(host)?.up === false ? 0.3 : 1;
    pen.fill();
    pen.globalAlpha = 1;
    if (selected === host) this.ring(x, y, this.clientRadius + 4);
    if (this.clientRadius >= 8) this.text(host, x, y + 3, pulse === "none" || pulse === "unknown" ? "#000"
      : colours[pulse ? "--ground" : "--muted"], this.clientRadius > 10 ? 11 : 9);
  }

  node(host, { hosts, pulses, liars, values, selected }) {
    const { context: pen, colours, radius } = this;
    const [x, y] = this.places.get(host);
    const { up = false, leads = null, index: decided = 0 } = hosts.get(host) ?? {};
    const [index, lies] = [this.isPlain ? 0 : decided, up && liars?.includes(host)];
    pen.beginPath();
    pen.arc(x, y, radius, 0, 2 * Math.PI);
    pen.fillStyle = colours[lies ? "--broken" : "--card"];
    pen.fill();
    const value = values?.get(host);
    if (value?.isNewest && !lies) {
      [pen.fillStyle, pen.globalAlpha] = [colours["--ok"], 0.22];
      pen.fill();
      pen.globalAlpha = 1;
    }
    pen.lineWidth = leads ? 4 : 2;
    pen.strokeStyle = up ? colours[leads ? "--held" : "--ink"] : colours["--broken"];
    pen.setLineDash(up ? [] : [4, 4]);
    pen.stroke();
    pen.setLineDash([]);
    if (selected === host && !this.isPlain) this.ring(x, y, radius + 6);
    const pulse = pulses.get(host);
    if (radius < 12) return;
    const ink = colours[lies ? "--card" : up ? "--ink" : "--broken"];
    if (value?.text) {
      this.text(host, x, y - 0.28 * radius, lies ? ink : colours["--muted"], 10);
      this.text(value.text, x, y + 0.42 * radius, ink, Math.min(0.68 * radius, 3 * radius / value.text.length));
    } else {
      this.text(host, x, y + (index > 0 ? 0 : 4), ink, 13);
    }
    if (index > 0) this.text(index.toLocaleString("en"), x, y + 13, colours[lies ? "--card" : "--muted"], 9.5);
    const role = !up ? "down" : lies ? leads ? "lying leader" : "liar"
      : leads && (this.isPlain || this.width < 500 ? "leader" : leads.replace("becomes ", ""));
    if (role) this.text(role, x, Math.max(10, y - radius - (this.scene.leases || this.scene.timers ? 13 : 6)),
      colours[up && !lies ? "--held" : "--broken"], this.isPlain && radius > 18 ? 13 : 11);
    if (pulse && !this.isPlain) {
      pen.fillStyle = colours[results[pulse]];
      pen.fillRect(x + radius - 2, y - radius, 6, 6);
    }
  }

  // A dial whose hand goes round once in 16 seconds of the node's own time: no usual jump is a whole turn.
  clock(host, time, ahead) {
    const { context: pen, colours, radius } = this;
    const [left, top] = this.places.get(host);
    const [x, y, size] = [left - radius - 6, top + radius - 2, 9];
    const angle = 2 * Math.PI * (time + ahead) / 16;
    const colour = colours[Math.abs(ahead) >= 0.05 ? "--broken" : "--muted"];
    pen.beginPath();
    pen.arc(x, y, size, 0, 2 * Math.PI);
    [pen.fillStyle, pen.strokeStyle, pen.lineWidth] = [colours["--card"], colour, 1.5];
    pen.fill();
    pen.stroke();
    this.line([x, y], [x + (size - 1) * Math.sin(angle), y - (size - 1) * Math.cos(angle)]);
    if (Math.abs(ahead) >= 0.05) this.text(`clock ${Math.abs(ahead).toFixed(1)} s ${ahead > 0 ? "ahead" : "behind"}`, left, top + radius + 21, colour, 11);
  }

  // What is left of a lease or a timer, from 0 to 1, as an arc around its node. It is made of lines,
  // which a saved picture has too.
  rest(host, left, width, colour) {
    const { context: pen, colours, radius } = this;
    const [x, y] = this.places.get(host);
    pen.beginPath();
    for (let step = 0; step <= 40; step++) {
      const angle = 2 * Math.PI * left * step / 40;
      pen[step === 0 ? "moveTo" : "lineTo"](x + (radius + 7) * Math.sin(angle), y - (radius + 7) * Math.cos(angle));
    }
    [pen.strokeStyle, pen.lineWidth] = [colours[colour], width];
    pen.stroke();
  }

  label(host, words) {
    const [x, y] = this.places.get(host);
    const below = y + (host[0] === "c" ? this.clientRadius : this.radius) + 14;
    const [size, half] = [this.width < 500 ? 11 : 13, 3.4 * words.length];
    this.text(words, Math.max(half, Math.min(this.width - half, x)), Math.min(below, this.height - 2),
      this.colours["--ink"], size);
  }

  // A few words of a host, on the side that looks away from the middle. If there is no room, they stand above it.
  bubble(host, { text, isWrong }) {
    const { context: pen, colours, width } = this;
    const [x, y] = this.places.get(host);
    const [size, gap] = [width < 500 ? 12 : 15, (host[0] === "c" ? this.clientRadius : this.radius) + 5];
    const [wide, high] = [0.6 * size * text.length + 12, size + 9];
    const beside = x < width / 2 - 1 ? x - gap - wide : x + gap;
    const fits = beside >= 0 && beside + wide <= width;
    const left = Math.max(0, Math.min(width - wide, fits ? beside : x - wide / 2));
    const top = Math.max(0, Math.min(this.height - high, fits ? y - high / 2 : y - gap - high));
    pen.fillStyle = colours[isWrong ? "--broken" : "--ink"];
    pen.fillRect(left, top, wide, high);
    this.text(text, left + wide / 2, top + size + 1.5, colours["--card"], size);
  }

  ring(x, y, radius) {
    const pen = this.context;
    pen.beginPath();
    pen.arc(x, y, radius, 0, 2 * Math.PI);
    pen.lineWidth = 2;
    pen.strokeStyle = this.colours["--ok"];
    pen.stroke();
  }

  text(words, x, y, colour, size) {
    const pen = this.context;
    pen.font = `${size}px system-ui, sans-serif`;
    pen.textAlign = "center";
    pen.fillStyle = colour;
    pen.fillText(words, x, y);
    pen.textAlign = "start";
  }
}
