// Who has the names, who has the computing power, and who finds the blocks.
import { found } from "./lesson.js";
import { countOf, make } from "./page.js";
import { confirmationsOf, spendingsIn } from "./payment.js";

const owners = ["n1", "the other nine", "the stranger"];

// The first ten names have computers.
export const ownerOf = name => name === "n1" ? 0 : Number(name.slice(1)) <= 10 ? 1 : 2;

// n1 publishes its secret branch once n2 has enough confirmations, if that branch is the longer one.
function cheatingIn(run, blocks) {
  const { first: paid, rival } = spendingsIn(blocks);
  const confirmations = paid ? confirmationsOf(paid, blocks) : 0;
  if (!rival?.isInChain || confirmations < Number(run.scenario.options.confirmations))
    return make("p", { className: "payment right" }, "n1 has not managed to take a payment back.");
  const depth = countOf(confirmations, "confirmation");
  found("", { depth }, run);
  return make("p", { className: "payment wrong" },
    `n1 paid n2, and mined a longer branch in secret. That has erased the payment, after ${depth}.`);
}

export function showShares(element, run, { blocks }, { power: first, votes, options }) {
  const { nodes } = run;
  const tally = names => owners.map((_, owner) => names.filter(name => ownerOf(name) === owner).length);
  const [names, mined] = [tally(nodes), tally(blocks.map(({ miner }) => miner))];
  const number = value => value.toLocaleString("en");
  const bar = (title, counts, unit = "") => [make("b", {}, title), make("div", {},
    make("div", { className: "split" }, ...counts.flatMap((count, owner) => count > 0
      ? [make("i", { className: `owner-${owner}`, style: `flex-grow: ${count}` })]
      : [])),
    make("p", { className: "legend" }, ...counts.map((count, owner) =>
      make("span", { className: `owner owner-${owner}` }, `${owners[owner]}: ${number(count)}${unit}`))))];
  element.replaceChildren(
    make("p", { className: "names", role: "img", ariaLabel: `${number(nodes.length)} names` },
      ...nodes.map(name => make("i", { className: `owner-${ownerOf(name)}` }))),
    make("div", { className: "shares" }, ...bar("Names", names),
      ...bar("Computing power", [first, 100 - first, 0], "%"), ...bar("Blocks found", mined)));
  if (options?.attack) return element.append(cheatingIn(run, blocks));
  if (names[2] > 0) found(votes ? "voter" : "stranger",
    { names: `${number(names[2])} of ${number(nodes.length)}`, blocks: `${mined[2]} of ${blocks.length}` }, run);
  if (first > 10 && !votes) found("n1", { power: `${first}%`, blocks: `${mined[0]} of ${blocks.length}` }, run);
}
