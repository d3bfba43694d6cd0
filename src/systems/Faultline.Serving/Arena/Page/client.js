// The client side of the game: it predicts the player's own state, and interpolates the other players. Faultline.Internet/Arena/Players does the
// same for bots.

import { Channel } from "./channel.js";
import { data, hello, open, readNotice, readSnapshot, writeCommands, writeName } from "./packets.js";
import { act, headingOf, rate, unit } from "./rules.js";

const mostCommands = 63;
const mostExtrapolated = rate / 4;
const keptTicks = 127;
const pauseBetweenHellos = 1000;
const longestSilence = 5000;

// The target number of commands in the server's buffer when it executes one. Tick lengths change by at most 1/20 to reach it.
const wantedReserve = 2;
const largestChange = 1 / 20;

// The time in which a correction shrinks to a third, in milliseconds, and the distance above which it is shown as a jump, in units.
const smoothing = 80;
const farthestStep = 64;

const clamp = (number, least, most) => Math.min(Math.max(number, least), most);

export class Client {
  techniques = { prediction: true, reconciliation: true, interpolation: true };
  corrections = [];
  corrected = 0;
  names = [];
  walls = [];
  place = null;

  // The player's position in the newest snapshot, in units.
  confirmed = [0, 0];

  #name;
  #delay;
  #salt = null;
  #session = null;
  #players = 0;
  #channel = null;
  #helloAt = -Infinity;
  #heardAt = -Infinity;

  #snapshots = [];
  #hasDiverged = false;
  #tracks = [];
  #open = [];
  #shots = [];
  #number = 0;
  #reserve = wantedReserve;
  #ahead = null;

  // The player's own state, the position one tick ago, and the offset of the drawn position, in 32nds of a unit.
  #own = { x: 0, y: 0, health: 0, reload: 0 };
  #before = [0, 0];
  #error = [0, 0];

  // The delay is the interpolation delay in ticks. It comes on top of the latency, and hides the loss of a single snapshot.
  constructor(name, delay) {
    this.#name = name;
    this.#delay = delay;
  }

  get isReady() { return this.#snapshots.length > 0 && this.walls.length > 0; }
  get isSilent() { return this.#session === null || this.#open.length >= mostCommands; }

  // Whether the server has not judged all shots yet.
  get isWaiting() { return this.#shots.length > 0; }
  get own() { return this.#own; }
  get scores() { return this.#newest?.scores ?? []; }
  get trip() { return this.#channel?.roundTrip ?? 0; }
  get speed() { return 1 + clamp((wantedReserve - this.#reserve) / 256, -largestChange, largestChange); }

  get #newest() { return this.#snapshots.at(-1); }

  // Creates the next packet for the server, with all unconfirmed commands, so that a lost packet does no harm. Null if there is nothing to send.
  packet(now) {
    if (this.#session !== null && now - this.#heardAt > longestSilence) this.#leave();
    if (this.#session === null) {
      if (now - this.#helloAt < pauseBetweenHellos) return null;
      this.#salt ??= Math.floor(Math.random() * 2 ** 32);
      this.#helloAt = now;
      return hello(this.#salt);
    }
    const output = data(this.#session);
    this.#channel.write(output, now);
    const seen = this.#hasDiverged ? null : this.#newest?.tick ?? null;
    writeCommands(output, { seen, delay: this.techniques.interpolation ? this.#delay : 0, commands: this.#open });
    return output.bytes;
  }

  // Processes a packet, and returns its reliable messages.
  take(bytes, now) {
    const packet = open(bytes);
    if (packet.kind === "welcome" && packet.salt === this.#salt && this.#session === null) this.#enter(packet, now);
    if (this.#session === null || packet.session !== this.#session) return [];
    if (packet.kind === "closed") this.#leave();
    if (packet.kind !== "data") return [];
    const messages = this.#channel.read(packet.input, now);
    if (!messages) return [];
    this.#heardAt = now;
    const notices = messages.map(message => readNotice(message, this.#number, this.#newest?.tick ?? 0));
    for (const notice of notices) {
      if (notice?.kind === "map") this.walls = notice.walls;
      if (notice?.kind === "name") this.names[notice.place] = notice.name;
    }
    const find = tick => this.#snapshots.find(one => one.tick === tick);
    const snapshot = readSnapshot(packet.input, { place: this.place, players: this.#players, newest: this.#newest, find });
    if (snapshot === false) this.#hasDiverged = true;
    if (snapshot && snapshot.tick > (this.#newest?.tick ?? 0)) this.#add(snapshot, now);
    return notices.map(notice => notice?.kind === "shot" ? this.#judge(notice) : notice).filter(notice => notice);
  }

  // Executes one client tick: movement forwards (1) or backwards (-1) and right (1) or left (-1), view direction, and whether the player fires.
  tick([forward, right], yaw, fires, now) {
    this.#before = [this.#own.x, this.#own.y];

    // After a second without packets from the server, input is ignored: it could no longer be replayed.
    if (this.isSilent) return;
    const command = { number: ++this.#number, forward, right, heading: headingOf(yaw), fires, view: fires ? Math.round(this.#viewTick(now) * 16) : 0 };
    if (fires) this.#shots.push({ command: command.number, yaw, from: [this.#own.x / unit, this.#own.y / unit], seen: this.others(now) });
    this.#open.push(command);
    if (this.techniques.prediction) this.#own = act(this.#own, command, this.walls);
  }

  // Gets the position at which the player is drawn, at a fraction of a tick after the last one.
  view(share, passed) {
    const fade = Math.exp(-passed / smoothing);
    this.#error = this.#error.map(part => part * fade);
    const now = [this.#own.x, this.#own.y];
    return [0, 1].map(axis => (this.#before[axis] + (now[axis] - this.#before[axis]) * share + this.#error[axis]) / unit);
  }

  // Gets all other players as they are shown now, in units.
  others(now) {
    const tick = this.#viewTick(now);
    return this.#tracks.map((_, place) => ({ place, ...this.#at(place, tick) })).filter(other => other.place !== this.place);
  }

  #viewTick(now) { return this.techniques.interpolation ? now * rate / 1000 + this.#ahead - this.#delay : this.#newest.tick; }

  #enter({ session, place, players }, now) {
    [this.#session, this.place, this.#players, this.#heardAt] = [session, place, players, now];
    this.#channel = new Channel();
    this.#channel.send(writeName(this.#name));
    [this.#snapshots, this.#open, this.#shots, this.#number, this.#ahead, this.#hasDiverged] = [[], [], [], 0, null, false];
    this.#tracks = Array.from({ length: players }, () => []);
  }

  // Ends the session, after the server has closed it or is silent. The next packet requests a new one.
  #leave() { [this.#session, this.#salt, this.#helloAt] = [null, null, -Infinity]; }

  #add(snapshot, now) {
    this.#hasDiverged = false;
    this.#snapshots.push(snapshot);
    while (this.#snapshots[0].tick < snapshot.tick - keptTicks) this.#snapshots.shift();
    snapshot.bodies.forEach((body, place) => {
      if (body.told !== snapshot.tick) return;
      const track = this.#tracks[place];
      track.push(body);
      if (track.length > keptTicks) track.shift();
    });

    // A small reserve counts at once, a large one only if it persists.
    this.#reserve += (snapshot.reserve - this.#reserve) / (snapshot.reserve < this.#reserve ? 4 : 16);

    // The difference between the server's tick and this clock. Single late snapshots have little effect, but positions beyond the newest
    // snapshot are only guesses.
    const ahead = snapshot.tick - now * rate / 1000;
    const change = ahead - this.#ahead;
    this.#ahead = this.#ahead === null || Math.abs(change) > rate / 4 ? ahead : this.#ahead + clamp(change / (change < 0 ? 4 : 16), -0.5, 0.25);
    this.#open = this.#open.filter(command => command.number > snapshot.executed);
    this.#correct(snapshot, now);
  }

  // Applies the server's state of this player, and replays the unconfirmed commands on it.
  #correct({ x: serverX, y: serverY, health, reload }, now) {
    const { prediction, reconciliation } = this.techniques;
    const before = this.#own;
    const server = { x: serverX, y: serverY, health, reload };
    this.confirmed = [serverX / unit, serverY / unit];
    const own = this.#own = prediction && reconciliation ? this.#open.reduce((self, command) => act(self, command, this.walls), server) : server;
    const [x, y] = [own.x - before.x, own.y - before.y];
    const distance = Math.hypot(x, y) / unit;
    if (distance === 0) return;
    if (before.health <= 0 || health <= 0 || distance > farthestStep) {
      [this.#before, this.#error] = [[own.x, own.y], [0, 0]];
      return;
    }
    this.#before = [this.#before[0] + x, this.#before[1] + y];
    if (prediction) {
      this.corrections.push({ at: now, distance });
      this.corrected++;
    }
    if (!prediction || reconciliation) this.#error = [this.#error[0] - x, this.#error[1] - y];
  }

  // Gets another player at a tick: interpolated between two snapshots, or extrapolated a little beyond the last.
  #at(place, tick) {
    const track = this.#tracks[place];
    const shown = (body, x = body.x, y = body.y, moves = false) =>
      ({ isAlive: body.isAlive, x: x / 8, y: y / 8, heading: body.heading * Math.PI / 128, moves });
    if (track.length === 0) return { isAlive: false, x: 0, y: 0, heading: 0, moves: false };
    if (track.length === 1) return shown(track[0]);
    let next = track.length - 1;
    while (next > 1 && track[next - 1].told > tick) next--;
    const [one, other] = [track[next - 1], track[next]];
    const ticks = other.told - one.told;
    const [stepX, stepY] = [other.x - one.x, other.y - one.y];

    // A player who moves by more than 16 units in a tick has respawned.
    if (!one.isAlive || !other.isAlive || Math.max(Math.abs(stepX), Math.abs(stepY)) > ticks * 16 * 8) return shown(tick < other.told ? one : other);
    const share = (clamp(tick, one.told, other.told + mostExtrapolated) - one.told) / ticks;
    return shown(other, one.x + stepX * share, one.y + stepY * share, stepX !== 0 || stepY !== 0);
  }

  // Gets the result of a shot, with the position at which the shooter saw the target.
  #judge(notice) {
    const shot = this.#shots.find(one => one.command === notice.command);
    this.#shots = this.#shots.filter(one => one.command > notice.command);
    const seen = shot?.seen.find(other => other.place === notice.target);
    if (!seen?.isAlive) return { kind: "shot", hits: notice.hits };
    const [toX, toY] = [Math.cos(shot.yaw), Math.sin(shot.yaw)];
    const aside = ({ x, y }) => {
      const [right, down] = [x - shot.from[0], y - shot.from[1]];
      return { along: right * toX + down * toY, across: down * toX - right * toY };
    };
    const [server, judged] = [notice.now, notice.then].map(([x, y]) => ({ x, y }));

    // The notice may be late, so the arrival time of the shot is taken from the snapshots.
    const { tick, executed } = this.#snapshots.find(one => one.executed >= notice.command) ?? this.#newest;
    const back = (tick - Math.max(0, executed - notice.command) - notice.view / 16) * 1000 / rate;
    return { kind: "shot", hits: notice.hits, target: notice.target, seen, server, judged, aside, back };
  }
}
