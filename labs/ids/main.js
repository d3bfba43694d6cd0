// Each ID is the time in milliseconds. What if two requests come in the same millisecond?
const { Node } = require("../node.js");

const node = new Node();

node.on("generate", request => {
  // A Number has only 53 bits. Compute with BigInt, and send the ID as a string.
  const now = BigInt(Date.now());
  node.reply(request, { type: "generate_ok", id: String(now) });
});

node.run();
