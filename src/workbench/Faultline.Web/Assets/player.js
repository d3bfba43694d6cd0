// Plays a run: keeps its time, and fetches the parts that come next before they are needed.
import { isRecorded, note, recall, recorder, saved } from "./recording.js";

// The browser's own words for a server that is gone say nothing to a user.
export class ServerStopped extends Error {
  message = "faultline web has stopped. Start it again, and open the address that it prints.";
}

export async function request(path, options = {}) {
  if (saved) return recall(path, options);
  const answer = await fetch(path, options).catch(error => { throw options.signal?.aborted ? error : new ServerStopped(); });
  if (recorder) await note(path, options, answer);
  return answer;
}

export async function ask(path, body) {
  const answer = await request(path, body === undefined ? {} : { method: "POST", body });
  if (!answer.ok) throw new Error((await answer.text()).trim() || `the server answered ${answer.status}`);

  // Another run has replaced this one: code that waits for it must not continue.
  return answer.status === 204 ? new Promise(() => { }) : answer.json();
}

// Calls back with each line of an answer as it arrives, until the caller stops.
export async function readLines(path, options, told) {
  try {
    const answer = await request(path, options);
    if (!answer.ok) throw new Error((await answer.text()).trim());
    let rest = "";
    for (const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader(); ;) {
      const { value, done } = await reader.read();
      if (done) return;
      const lines = (rest + value).split("\n");
      rest = lines.pop();
      lines.forEach(told);
    }
  } catch (error) {
    if (!options.signal?.aborted) throw error;
  }
}

// The kinds of messages of each system, in the order in which this page has met them. That order gives each its colour.
const namesOf = new Map();

// A recording has a run in so many parts, whatever the speed.
const recordedParts = 30;

export class Player {
  constructor(run, { maxMessages = 6000 } = {}) {
    Object.assign(this, { run, maxMessages, time: 0, speed: 0.01, playing: false, parts: [], fetching: null, stopAt: null, error: null });
    this.hosts = new Map();
    this.applied = null;
  }

  get end() { return this.run.seconds; }

  // Until its first part has come, it knows no host, and a stage would show all of them as down.
  get hasScene() { return this.hosts.size > 0 || this.parts.length > 0; }

  // A second of playing, but at least what a network does in a moment.
  get partLength() { return Math.min(Math.max(this.speed, 0.005), 120); }

  // The last part has the end of the run as well.
  part(time = this.time) { return this.parts.find(part => part.from <= time && (time < part.until || part.isLast)); }

  go(time) {
    this.time = Math.min(Math.max(time, 0), this.end);
    if (!this.part()) this.parts = [];
    this.applied = null;
    return this.load();
  }

  // Fetches the part at the current time, or the one behind it once half of that is played.
  async load() {
    const here = this.part();
    const wanted = here ? here.until : Math.min(this.time, this.end - Math.min(this.partLength, this.end) / 10);
    if (this.fetching || wanted >= this.end || (here && (here.isLast || this.time < (here.from + here.until) / 2)) || this.part(wanted)) return this.fetching;
    const [from, until] = isRecorded ? this.fixedParts().findLast(([start]) => start <= (here?.until ?? this.time)) : [wanted, Math.min(wanted + this.partLength, this.end)];
    this.fetching = this.fetchPart(from, until, this.speed > 10 || recorder ? 0 : this.maxMessages);
    try {
      const part = await this.fetching;

      // The server rounds times: a part that began behind the current time would be fetched again for ever.
      part.from = Math.min(part.from, from);
      this.rename(part);
      this.parts = [...this.parts.slice(-2), part];
      if (part.error) this.error = part.error;
    } finally {
      this.fetching = null;
    }
    return this.part() ? undefined : this.load();
  }

  // Each part numbers the kinds of its messages in its own order.
  rename(part) {
    const names = [...new Set([...namesOf.get(this.run.system) ?? [], ...part.names])];
    const numbers = part.names.map(name => names.indexOf(name));
    for (const message of part.messages) message[4] = numbers[message[4]];
    namesOf.set(this.run.system, part.names = names);
  }

  fetchPart(from, until, messages) { return ask(`/runs/${this.run.run}/frames?from=${from}&until=${until}&messages=${messages}`); }

  // They begin at whole milliseconds, which the server does not round.
  fixedParts() {
    const length = Math.ceil(1000 * this.end / recordedParts);
    return Array.from({ length: recordedParts }, (_, part) => [part * length / 1000, Math.min((part + 1) * length / 1000, this.end)]).filter(([from]) => from < this.end);
  }

  // Fetches the whole run for a saved page, with a regular sample of its messages if there are more.
  async record(messages) {
    for (const [from, until] of this.fixedParts()) await this.fetchPart(from, until, this.speed > 10 ? 0 : Math.ceil(messages / recordedParts));
  }

  // Goes on by so much real time; false where it waits or has come to a stop.
  advance(seconds) {
    if (!this.playing) return false;
    this.load().catch(error => { this.playing = false; this.error = error.message; });
    const part = this.part();
    if (!part) return false;
    let next = this.time + seconds * this.speed;
    if (!this.part(next)) next = this.parts.at(-1).isLast ? this.end : Math.min(next, part.until - 1e-9);
    if (this.stopAt !== null && this.time < this.stopAt && next >= this.stopAt) {
      next = this.stopAt;
      this.playing = false;
      this.onStop?.();
    }
    if (next >= this.end) this.playing = false;
    this.time = Math.min(next, this.end);
    return true;
  }

  // The content of the stage at the current time.
  scene() {
    const part = this.part() ?? this.parts.findLast(part => part.from <= this.time);
    if (!part) return { time: this.time, hosts: this.hosts, messages: [], names: [], pulses: new Map() };
    if (this.applied?.part !== part || this.applied.time > this.time) {
      this.hosts = new Map(part.hosts.map(([host, up, leads, index]) => [host, { up, leads, index }]));
      this.applied = { part, time: part.from, next: 0, messages: this.messagesOf(part) };
    }
    for (; this.applied.next < part.changes.length && part.changes[this.applied.next][0] <= this.time; this.applied.next++) {
      const [, kind, name, text, index] = part.changes[this.applied.next];
      const host = this.hosts.get(name);
      if (!host) continue;
      if (kind === "up") host.up = true;
      else if (kind === "down") Object.assign(host, { up: false, leads: null });
      else if (kind === "leads") host.leads = text;
      else if (kind === "follows") host.leads = null;
      else if (kind === "decides") host.index = Math.max(host.index, index);
    }
    this.applied.time = this.time;
    const pulses = new Map();
    const glow = Math.max(0.25 * this.speed, 0.001);
    for (const [, completed, host, outcome] of part.operations) {
      if (completed > this.time) break;
      if (completed > this.time - glow) pulses.set(host, outcome);
    }
    return { time: this.time, hosts: this.hosts, messages: this.applied.messages, names: part.names, pulses };
  }

  // Its own messages, and those of the part before it that are still on their way.
  messagesOf(part) {
    const before = this.parts[this.parts.indexOf(part) - 1];
    const late = before ? before.messages.filter(([, arrived]) => arrived < 0 || arrived >= part.from) : [];
    return late.concat(part.messages);
  }
}
