// A store that has its values only in memory. What does a client read after a crash?
const { Node } = require("../node.js");

const node = new Node();

/** @type {Map<string, string>} */
const values = new Map();

node.on("read", request => {
  node.reply(request, { type: "read_ok", value: values.get(request.body.key) ?? null });
});

node.on("write", request => {
  values.set(request.body.key, request.body.value);
  node.reply(request, { type: "write_ok" });
});

node.run();
