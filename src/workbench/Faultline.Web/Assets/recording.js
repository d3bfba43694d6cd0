// A saved page has no server. It has the answers that a hidden copy of the page got when it was saved.

// The answers of a saved page; undefined in all others.
export const saved = window.savedAnswers;

// What a hidden copy reports to; undefined in all others.
export const recorder = window.frameElement?.recorder;

// Such a page asks only what can be foreseen.
export const isRecorded = Boolean(saved ?? recorder);

const keyOf = (path, { body = "" }) => `${path.replace(/&?(replaces|messages)=\d+/g, "").replace(/\?$/, "")} ${body}`;

export function recall(path, options) {
  const text = saved[keyOf(path, options)];
  if (text === undefined) throw new Error("This saved page has no recording of that. In faultline web you can try everything.");
  return new Response(text);
}

export async function note(path, options, answer) {
  if (answer.status === 200) recorder.answers[keyOf(path, options)] = await answer.clone().text();
}

// Each page that can be saved ends with this: in a hidden copy, the work asks all that a reader may need later.
export async function record(work) {
  if (recorder) await work(recorder.wants).then(recorder.resolve, recorder.reject);
}
