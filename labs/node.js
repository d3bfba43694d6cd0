// Messages and timers for a node; see nodes.md. Handlers and timers run one at a time, so they need no locks.
const fs = require("node:fs");
const readline = require("node:readline");

/** @typedef {Record<string, any>} Body */
/** @typedef {{ src: string, body: Body }} Message */

class Node {
  id = "";

  /** @type {string[]} */
  nodes = [];

  /** @type {string[]} */
  peers = [];

  /** @type {Map<string, (message: Message) => void>} */
  #handlers = new Map([["init", () => {}]]);

  /**
   * Registers the handler for one type of message. That of "init" runs at each start, and does not reply.
   * @type {(type: string, handler: (message: Message) => void) => void}
   */
  on(type, handler) {
    this.#handlers.set(type, handler);
  }

  /** @type {(dest: string, body: Body) => void} */
  send(dest, body) {
    process.stdout.write(JSON.stringify({ src: this.id, dest, body }) + "\n");
  }

  /** @type {(request: Message, body: Body) => void} */
  reply(request, body) {
    this.send(request.src, { ...body, in_reply_to: request.body.msg_id });
  }

  /** @type {(seconds: number, action: () => void) => void} */
  after(seconds, action) {
    setTimeout(action, 1000 * seconds);
  }

  /** @type {(seconds: number, action: () => void) => void} */
  every(seconds, action) {
    setInterval(action, 1000 * seconds);
  }

  run() {
    readline.createInterface({ input: process.stdin })
      .on("line", line => this.#receive(JSON.parse(line)))
      .on("close", () => process.exit());
  }

  /** @param {Message} message */
  #receive(message) {
    const { type } = message.body;
    const handler = this.#handlers.get(type);
    if (!handler) throw new Error(`no handler for messages of the type ${type}`);
    if (type === "init") {
      this.id = message.body.node_id;
      this.nodes = message.body.node_ids;
      this.peers = this.nodes.filter(other => other !== this.id);
    }
    handler(message);
    if (type === "init") this.reply(message, { type: "init_ok" });
  }
}

/** Makes the creation, renaming and removal of the directory's files durable. */
function syncDirectory(path = ".") {
  const directory = fs.openSync(path, "r");
  fs.fsyncSync(directory);
  fs.closeSync(directory);
}

module.exports = { Node, syncDirectory };
