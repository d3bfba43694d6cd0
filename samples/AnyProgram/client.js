// Writes and reads the value, and prints what happened: node client.js http://n1:8000 c1 random
const [server, client, script] = process.argv.slice(2);
const start = 1000 * process.env.FAULTLINE_START; // The time at which the run begins.
const print = line => require("fs").writeSync(1, JSON.stringify(line) + "\n");
const sleep = milliseconds => new Promise(done => setTimeout(done, Math.max(0, milliseconds)));

async function ask(f, value = null) {
  print({ type: "invoke", f, value });
  try {
    const request = value === null ? {} : { method: "POST", body: JSON.stringify(value) };
    const answer = await fetch(server, { ...request, signal: AbortSignal.timeout(2000) });
    if (!answer.ok) throw new Error(`HTTP ${answer.status}`);
    const found = await answer.json();
    print({ type: "ok", f, value: value ?? found });
  } catch (error) { // A write may still take effect.
    print({ type: "info", f, value, error: error.message });
  }
}

async function main() {
  for (let number = 0; script === "random"; number++) {
    await ask("read");
    await ask("write", `${client}-${number}`);
    await sleep(200 + 800 * Math.random());
  }

  // From `faultline shrink`, such as "4s c1 write, 7.5s c2 read", or "none".
  for (const [number, step] of script.split(",").entries()) {
    const [moment, who, f] = step.trim().split(" ");
    if (who !== client) continue;
    await sleep(start + 1000 * parseFloat(moment) - Date.now());
    await ask(f, f === "write" ? `${client}-${number}` : null);
  }
}

main();
