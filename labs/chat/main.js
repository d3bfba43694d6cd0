// A chat that sends each message once, and trusts the network. What if a message arrives twice, or never?
const { Node } = require("../node.js");

const node = new Node();

/** @type {string[]} */
const delivered = [];

node.on("post", request => {
  const { text } = request.body;
  delivered.push(text);
  for (const peer of node.peers) node.send(peer, { type: "relay", text });
  node.reply(request, { type: "post_ok" });
});

node.on("relay", message => {
  delivered.push(message.body.text);
});

node.on("read", request => {
  node.reply(request, { type: "read_ok", messages: delivered });
});

node.run();
