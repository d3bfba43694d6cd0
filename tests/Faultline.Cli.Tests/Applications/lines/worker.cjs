// Waits for jobs without a timeout.
const { once } = require("events");
const socket = require("net").connect(6379, "redis");

async function send(...words) {
    socket.write(`*${words.length}\r\n${words.map(word => `$${word.length}\r\n${word}\r\n`).join("")}`);
    await once(socket, "data");
}

async function work() {
    for (;;) {
        await send("BLPOP", "jobs", "0"); // WAIT
        await send("INCR", "done");
    }
}

work();
