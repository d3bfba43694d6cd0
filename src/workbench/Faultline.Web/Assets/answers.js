// What users got for their operations, and what a run's guarantees say about that.
import { make } from "./page.js";
import { ask } from "./player.js";

// Each has the times at which it was wanted and ended, and a kind: "ok", "old", or "none" within a second.
export async function answersOf(run) {
  return (await ask(`/runs/${run.run}/answers`)).map(([asked, ended, client, kind, isAnswered, what, value]) =>
    ({ asked, ended: ended < 0 ? Infinity : ended, client, kind, isAnswered, what, value }));
}

// The share that was answered within a second, in words. It is rounded down, so that 100% means all.
export const shareOf = answers =>
  `${Math.floor(1000 * answers.filter(({ kind }) => kind !== "none").length / (answers.length || 1)) / 10}%`;

// Nobody notices a shorter wait.
const noticed = 0.15;

// The colour of each client on the stage.
export function pulsesOf(answers, time) {
  const pulses = new Map();
  const waiting = [];
  for (const { asked, ended, client, kind, isAnswered } of answers) {
    if (asked > time) break;
    if (ended <= time) pulses.set(client, !isAnswered ? "none" : kind === "old" ? "old" : "ok");
    else if (asked < time - noticed / 3) waiting.push(client);
  }
  for (const client of waiting) pulses.set(client, "none");
  return pulses;
}

// The spans of time in which clients waited, and none of them got an answer. Two that nearly touch are one.
export function silencesOf(answers, end) {
  const times = [0,
    ...answers.filter(one => one.isAnswered).map(one => one.ended).sort((one, other) => one - other), end];
  const silences = [];
  times.slice(1).forEach((until, place) => {
    if (until - times[place] < noticed) return;
    const from = Math.max(times[place], answers.find(one => one.ended > times[place])?.asked ?? end);
    if (until - from < noticed) return;
    if (from - silences.at(-1)?.until < noticed / 3) silences.at(-1).until = until;
    else silences.push({ from, until });
  });
  return silences;
}

// The guarantees that forbid wrong answers. Progress only asks for some answer after the last fault.
const aboutAnswers = outcome => outcome.guarantees.filter(({ name }) => name !== "progress");
export const failureOf = outcome =>
  aboutAnswers(outcome).find(({ verdict }) => verdict === "broken" || verdict === "exceeded");
export const isSafe = outcome => aboutAnswers(outcome).every(({ verdict }) => verdict === "held");

// A fault that lasts until the end leaves only one thing open: whether clients recover from it.
export const isHeldSoFar = (run, outcome) => outcome.verdict === "undecided" && isSafe(outcome)
  && run.faults.some(({ end }) => end >= run.seconds);

export const verdict = (kind, words) => make("strong", { className: `verdict ${kind}` }, words);
export const verdictOf = (run, outcome) => isHeldSoFar(run, outcome) ? verdict("held", "HELD SO FAR")
  : verdict(outcome.verdict, outcome.verdict.toUpperCase());

// The same for somebody who has not met guarantees yet. A store may keep its own guarantees and still give old values.
export const plainVerdictOf = (outcome, answers = []) => failureOf(outcome) ? verdict("broken", "Wrong answers")
  : answers.some(({ kind }) => kind === "old") ? verdict("broken", "Old values")
  : isSafe(outcome) ? verdict("held", "No wrong answer") : verdict("undecided", "Answers not checked");
