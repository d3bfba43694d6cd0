// Each node takes the first value that it hears of. What if two nodes propose at the same time?
const { Node } = require("../node.js");

const node = new Node();

/** @type {Record<number, string>} */
const chosen = {};

node.on("propose", request => {
  const { instance } = request.body;
  chosen[instance] ??= request.body.value;
  for (const peer of node.peers) node.send(peer, { type: "learn", instance, value: chosen[instance] });
  node.reply(request, { type: "propose_ok", value: chosen[instance] });
});

node.on("learn", message => {
  chosen[message.body.instance] ??= message.body.value;
});

node.run();
