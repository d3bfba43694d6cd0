// Leads through the run of a lesson: tells its events, shows the lesson's own picture,
// and finds the figures of its answer.
import { answersOf, isSafe, pulsesOf, shareOf } from "./answers.js";
import { Ids } from "./bits.js";
import { Copies } from "./copies.js";
import { contentsOf, keptWhileDown, sampleAt, samplesOf } from "./facts.js";
import { Heights } from "./heights.js";
import { Leases } from "./leases.js";
import { did, found, lesson } from "./lesson.js";
import { Lookups } from "./lookups.js";
import { Loss } from "./loss.js";
import { Majority } from "./majority.js";
import { Nines } from "./nines.js";
import { $, span } from "./page.js";
import { MailQueues } from "./queues.js";
import { Ring } from "./ring.js";
import { Slots } from "./slots.js";
import {
  Story, crowdEventsOf, failureEventsOf, faultEventsOf, leaderEventsOf, longestOf, operationEventsOf, waitOf, waitsOf,
} from "./story.js";
import { Votes } from "./votes.js";

// A view is made with its element and the run. Its draw(scene) may give more for the stage,
// and its events replace those of clients.
const View = {
  copies: Copies, heights: Heights, ids: Ids, leases: Leases, lookups: Lookups, loss: Loss, mail: MailQueues,
  majority: Majority, nines: Nines, ring: Ring, slots: Slots, votes: Votes,
}[lesson?.view];

// A view may add to the scenario of its lesson.
export const prepared = scenario => View?.prepare?.(scenario) ?? scenario;

// What a lesson is told about each action: the system, its options, and the positions of the dials.
export const about = run =>
  [run.system, ...Object.entries(run.scenario.options ?? {}).map(option => option.join("=")), ...run.tags ?? []];

// The clients of real programs write long numbers, which a reader cannot tell apart.
function withWords(answers) {
  const written = answers.filter(({ what }) => what === "write").map(({ value }) => value);
  return answers.map(one =>
    ({ ...one, value: ["old", "new", "newer", "newest"][written.indexOf(one.value)] ?? one.value }));
}

export class Guide {
  static async open(run, outcome) {
    const [all, loaded, values] = await Promise.all([answersOf(run), View?.load?.(run),
      lesson.controls.includes("values") && samplesOf(run, "Key x", 600).then(keptWhileDown)]);
    return () => new Guide({ run, outcome, answers: run.hasPrograms ? withWords(all) : all }, loaded, values);
  }

  constructor(shown, loaded, values) {
    const { run, outcome, answers } = shown;
    Object.assign(this, shown, { values, isListed: run.hasScript || "script" in (run.scenario.options ?? {}) });
    $("#view").hidden = !View;
    this.view = View && new View($("#view"), shown, loaded);

    // A quiet lesson tells no waits of clients: in its runs, short ones are usual.
    const own = this.view?.events ?? (lesson.controls.includes("quiet") ? [{ time: 0, text: "The run begins." }]
      : this.isListed ? operationEventsOf(answers) : crowdEventsOf(run, answers));
    const leaders = this.view?.hidesLeaders ? [] : leaderEventsOf(run, outcome);
    this.story = new Story($("#story"),
      [...faultEventsOf(run), ...leaders, ...own, ...failureEventsOf(outcome, own)], 3);
    this.wrong = this.story.events.find(event => event.isWrong);
    found(run.system, { share: shareOf(answers), ...this.crowdFigures(), ...this.listedFigures() }, run);
  }

  crowdFigures() {
    const waits = waitsOf(this.run, this.answers);
    return waits.length > 0 ? { pause: waitOf(this.run, waits[0]), longest: waitOf(this.run, longestOf(waits)) } : {};
  }

  // The first wrong read, or else the last one, and the write that it should have returned.
  listedFigures() {
    const { run, answers } = this;
    const list = answers.findLast(one => one.what === "list" && one.isAnswered);
    const reads = answers.filter(one => one.what === "read" && one.isAnswered);
    const read = reads.find(({ kind }) => kind === "old") ?? (run.hasPrograms ? null : reads.at(-1));
    const write = answers.findLast(one => one.what === "write" && one.isAnswered && one.ended <= read?.asked);
    return {
      ...write && { read: `"${read.value}"`, write: `"${write.value}"`, slowest: span(write.ended - write.asked) },
      ...list && { lost: list.value },
    };
  }

  // Gives the scene with what the lesson adds to it.
  draw(scene) {
    const { run, outcome, answers, values } = this;
    for (const { tag, isWrong } of this.story.draw(scene.time)) {
      if (tag) did(...about(run), tag, isSafe(outcome) ? "safe" : "");
      if (isWrong) did(...about(run), "wrong");
    }
    const newest = answers.findLast(({ what, asked }) => what === "write" && asked <= scene.time)?.value;
    const told = { ...scene, pulses: pulsesOf(answers, scene.time),
      values: values ? contentsOf(run.nodes, sampleAt(values, scene.time).values, newest) : null,
      says: this.isListed ? this.says(scene.time) : null };
    return { ...told, ...this.view?.draw(told) };
  }

  // What each client has last asked or got.
  says(time) {
    const says = new Map();
    for (const { asked, ended, client, kind, isAnswered, what, value } of this.answers) {
      if (asked > time) break;
      if (!what || says.get(client)?.isOpen) continue;
      const isOpen = ended > time + 1e-6;
      const [asking, answered] = { read: ["reads", `read "${value}"`], list: ["lists", `${value} missing`] }[what]
        ?? [`writes "${value}"`, `wrote "${value}"`];
      const text = isOpen ? `${asking} ...` : isAnswered ? answered : "no answer";
      if (!isOpen || asked < time - 0.05 || !says.has(client))
        says.set(client, { text, isOpen, isWrong: !isOpen && kind === "old" });
    }
    return says;
  }
}
