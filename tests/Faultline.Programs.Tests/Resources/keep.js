// Allocates 400 MB in steps, and keeps as many MB as its argument says.
const kept = [];
let steps = 0;
function step() {
  kept[steps++ % Number(process.argv[2])] = Buffer.alloc(1 << 20, 1);
  if (steps < 400) setTimeout(step, 10);
  else console.log(`done in ${process.constrainedMemory() >> 20} MiB`);
}
step();
