// The panel of the selected host: what it knows, its fields and its last event, or what its program has printed.
import { clock, make } from "./page.js";

const shortState = 25;

// facts is a sentence about the host, and inside is what the server knows of it.
export function showInside(panel, run, host, facts, inside) {
  if (run.hasPrograms) {
    const output = make("pre", { className: "told state", tabIndex: 0, ariaLabel: `Output of ${host}` },
      inside.state.join("\n") || "None yet.");
    panel.replaceChildren(make("h2", { id: "host-title" }, host), make("p", {}, facts), ...lastEvent(inside),
      make("h3", {}, "Output"), output);
    output.scrollTop = output.scrollHeight;
    return;
  }
  const known = valuesOf(inside.last?.before ?? inside.state);
  const lines = [...valuesOf(inside.state)].map(([path, line]) => [line, known.get(path) !== line]);
  const changed = lines.filter(([, isNew]) => isNew).map(([line]) => line.trim());
  const fields = make("pre", { className: "told state", tabIndex: 0, ariaLabel: `State of ${host}` },
    ...lines.map(([line, isNew]) => isNew ? make("mark", {}, `${line}\n`) : `${line}\n`),
    ["", "Disk", ...inside.disk, "", "Pending", ...inside.pending].join("\n"));
  panel.replaceChildren(make("h2", { id: "host-title" }, host), make("p", {}, facts),
    make("dl", { className: "known" },
      ...inside.facts.flatMap(([name, value]) => [make("dt", {}, name), make("dd", {}, value)])),
    ...lastEvent(inside),
    make("details", { open: lines.length <= shortState }, make("summary", {}, "All fields"),
      ...changed.length > 0 && lines.length > shortState ? [make("p", { className: "note" }, "It changed:"),
        make("pre", { className: "told" }, changed.slice(0, 8).join("\n"))] : [],
      fields));
}

const lastEvent = ({ last }) => last
  ? [make("p", { className: "note" }, `Last event, at ${clock(last.time, 6)}: ${last.lines.join("; ")}.`)]
  : [];

// The lines of a state by the names above them: each level is indented by two spaces.
function valuesOf(lines) {
  const above = [];
  return new Map(lines.map(line => {
    const name = line.trim().split(":")[0];
    above.splice(line.search(/\S/) / 2, Infinity, name);
    return [above.join("."), line];
  }));
}
