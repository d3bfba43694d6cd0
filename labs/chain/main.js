// A chain that takes any block that follows its last one. What if two blocks have the same parent?
const { Node } = require("../node.js");

const node = new Node();
let tip = "genesis";

/** @param {{ parent: string, bits: number, coin: string, nonce: number, hash: string }} block */
function extend(block) {
  if (block.parent === tip) tip = block.hash;
}

node.on("submit", request => {
  const { block } = request.body;
  extend(block);
  for (const peer of node.peers) node.send(peer, { type: "block", block });
  node.reply(request, { type: "submit_ok" });
});

node.on("block", message => extend(message.body.block));

node.on("read", request => {
  node.reply(request, { type: "read_ok", tip });
});

node.run();
