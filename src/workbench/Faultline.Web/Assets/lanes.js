// Draws what each client got over time: a row for each, in groups where a partition separates them.

const maxClients = 24;
const [left, rowHeight, titleHeight] = [30, 12, 17];

export class Lanes {
  // answers: those of answers.js
  constructor(canvas, run, answers) {
    Object.assign(this, { canvas, run, answers, time: -1 });
    const partition = (Array.isArray(run.scenario.faults) ? run.scenario.faults : []).findIndex(fault => fault.kind === "partition" && fault.side);
    const clients = [...new Set(answers.map(({ client }) => client).filter(Boolean))]
      .sort((one, other) => one.localeCompare(other, "en", { numeric: true }));
    this.cut = run.faults[partition] ?? null;
    const { side = [], other = [] } = run.scenario.faults[partition] ?? {};
    this.groups = this.cut ? [side, other].map(hosts => ({
      title: `With ${hosts.filter(host => run.nodes.includes(host)).join(", ") || "no node"}`,
      clients: clients.filter(client => hosts.includes(client)),
    })) : [{ title: "All clients", clients, hasAll: true }];
    this.rows = new Map();
    let top = 0;
    for (const group of this.groups) {
      group.top = top;
      top += titleHeight;
      for (const client of group.clients.slice(0, maxClients / this.groups.length)) {
        this.rows.set(client, top);
        top += rowHeight;
      }
    }
    this.height = top + 4;
    canvas.style.height = `${this.height}px`;
  }

  // The results of a group's clients since the start of the partition, or of the run.
  count(group, time) {
    const counts = { ok: 0, none: 0, old: 0 };
    const [from, until] = this.cut ? [this.cut.start, this.cut.end] : [0, Infinity];
    for (const { asked, client, kind } of this.answers) {
      if (asked > time || asked >= until) break;
      if (asked >= from && (group.hasAll || group.clients.includes(client))) counts[kind]++;
    }
    return counts;
  }

  draw(time, colours) {
    const { canvas } = this;
    const scale = devicePixelRatio || 1;
    const width = canvas.clientWidth;
    if (time === this.time && canvas.width === Math.round(width * scale)) return;
    this.time = time;
    [canvas.width, canvas.height] = [Math.round(width * scale), Math.round(this.height * scale)];
    const pen = canvas.getContext("2d");
    pen.setTransform(scale, 0, 0, scale, 0, 0);
    const x = at => left + (width - left) * at / this.run.seconds;
    pen.fillStyle = colours["--line"];
    for (const { start, end } of this.run.faults) pen.fillRect(x(start), 0, x(end) - x(start), this.height);
    pen.font = "11px system-ui, sans-serif";
    pen.fillStyle = colours["--muted"];
    for (const group of this.groups) pen.fillText(group.title, 0, group.top + 13);
    for (const [client, top] of this.rows) pen.fillText(client, 4, top + 10);
    for (const [shown, colour, height] of [["ok", "--held", 7], ["none", "--unknown", 5], ["old", "--broken", 11]]) {
      pen.fillStyle = colours[colour];
      for (const { asked, ended, client, kind } of this.answers) {
        if (asked > time) break;
        const top = this.rows.get(client);
        if (kind !== shown || top === undefined) continue;
        const end = Math.min(time, ended);
        pen.fillRect(x(asked), top + (rowHeight - height) / 2, Math.max(kind === "old" ? 2.5 : 1.5, x(end) - x(asked)), height);
      }
    }
    pen.fillStyle = colours["--ink"];
    pen.fillRect(x(time) - 0.5, 0, 1, this.height);
  }
}
