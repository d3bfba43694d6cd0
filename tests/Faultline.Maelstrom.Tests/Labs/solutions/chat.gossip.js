// Every node sends its whole list now and then. Each list is in causal order, so appending what is new keeps it.
const { Node } = require("./node.js");

const node = new Node();

/** @type {Set<string>} */
const delivered = new Set();

node.on("post", request => {
  delivered.add(request.body.text);
  node.reply(request, { type: "post_ok" });
});
node.on("read", request => node.reply(request, { type: "read_ok", messages: [...delivered] }));
node.on("list", message => {
  for (const text of message.body.texts) delivered.add(text);
});
node.every(2, () => {
  for (const peer of node.peers) node.send(peer, { type: "list", texts: [...delivered] });
});
node.run();
