// The bar below the stage: what clients got over the whole run, with its faults and violations.
// A plain one gives nothing away.

export function drawTimeline(bar, { run, outcome, time, colours, isPlain }) {
  const scale = devicePixelRatio || 1;
  const [width, height] = [bar.clientWidth, bar.clientHeight];
  if (bar.width !== Math.round(width * scale)) [bar.width, bar.height] = [Math.round(width * scale), Math.round(height * scale)];
  const pen = bar.getContext("2d");
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.fillStyle = colours["--ground"];
  pen.fillRect(0, 0, width, height);
  const x = time => width * time / run.seconds;
  if (outcome && !isPlain) {
    const most = Math.max(1, ...outcome.series.map(([ok, failed, unknown]) => ok + failed + unknown));
    outcome.series.forEach(([ok, failed, unknown], place) => {
      const [left, step] = [x(place * outcome.width), Math.max(1, x(outcome.width) - 0.5)];
      let top = height - 10;
      for (const [count, colour] of [[ok, "--ok"], [failed, "--failed"], [unknown, "--unknown"]]) {
        const size = (height - 14) * count / most;
        pen.fillStyle = colours[colour];
        pen.fillRect(left, top -= size, step, size);
      }
    });
  }
  if (isPlain) {
    pen.fillStyle = colours["--ok"];
    pen.fillRect(0, 4, x(time), height - 14);
  }
  pen.fillStyle = colours["--fault"];
  for (const fault of run.faults) pen.fillRect(x(fault.start), height - 8, Math.max(2, x(fault.end) - x(fault.start)), 6);
  if (outcome?.violation && !isPlain) {
    pen.fillStyle = colours["--broken"];
    pen.fillRect(x(outcome.violation) - 1.5, 0, 3, height);
  }
  pen.fillStyle = colours["--ink"];
  pen.fillRect(x(time) - 1, 0, 2, height);
}
