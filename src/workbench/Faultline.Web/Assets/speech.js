// How long a user waits for the text of what was said: on the phone alone, and with a server.
import { Latencies } from "./latencies.js";

/** The end of the scale, in seconds. */
const longest = 4;

export class Speech extends Latencies {
  title = "The typical time until the text appears";

  /** @type {(string | number)[][]} */
  marks = [1, 2, 3].map(seconds => [seconds, `${seconds} s`]);

  /** @param {number} seconds */
  placeOf(seconds) { return Math.min(1, seconds / longest); }

  /** @param {{ median: number }[]} both */
  verdictOf([alone, helped]) {
    return helped.median < alone.median ? "The server is worth the upload." : "The upload takes longer than it saves.";
  }
}
