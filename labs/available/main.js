// A store that sends each change to the other nodes. What if two nodes change one key at the same time?
const { Node } = require("../node.js");

const node = new Node();

/** @type {Map<string, string | null>} */
const values = new Map();

node.on("read", request => {
  node.reply(request, { type: "read_ok", value: values.get(request.body.key) ?? null });
});

for (const type of ["write", "delete"]) {
  node.on(type, request => {
    const { key, value = null } = request.body;
    values.set(key, value);
    for (const peer of node.peers) node.send(peer, { type: "replicate", key, value });
    node.reply(request, { type: `${type}_ok` });
  });
}

node.on("replicate", message => {
  values.set(message.body.key, message.body.value);
});

node.run();
