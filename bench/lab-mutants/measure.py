#!/usr/bin/env python3
"""Grades solutions of the labs with one changed line each, and counts the mistakes that fail."""
import argparse
import json
import os
import random
import resource
import shlex
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from mutants import mutants_of

HERE = Path(__file__).resolve().parent
SOLUTIONS = HERE.parents[1] / "tests/Faultline.Maelstrom.Tests/Labs/solutions"
MEASURED = [
    "chain.inventory.py", "chain.streams.py", "chat.graph.py", "chat.pull.py",
    "checkpoint.generations.py", "checkpoint.pairs.py", "paxos.slots.py", "paxos.raft.py",
]
LEAST_SHARE = 0.95
MAX_CPU_SECONDS = 120


@dataclass(frozen=True)
class Grade:
    failed_stage: int | None
    stages: int
    rule: str | None
    cpu_seconds: float


def cpu_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def grade(tool: list[str], lab: str, source: str) -> Grade:
    """With one processor, the grader begins no run after the first that fails."""
    with tempfile.TemporaryDirectory(prefix="faultline-mutant-") as directory:
        subprocess.run([*tool, "init", directory, "--lab", lab], check=True, capture_output=True)
        Path(directory, "main.py").write_text(source)
        before = cpu_of_children()
        graded = subprocess.run([*tool, "grade", directory, "--json", "--no-replay"], capture_output=True, text=True,
                                env={**os.environ, "DOTNET_PROCESSOR_COUNT": "1"})
        if graded.returncode not in (0, 1):
            sys.exit(f"the solution could not be graded: {graded.stderr}")
    result = json.loads(graded.stdout)
    points, stages = result["points"], result["possible"]
    if points == stages:
        return Grade(None, stages, None, cpu_of_children() - before)
    return Grade(points + 1, stages, result["parts"][points]["rule"] or "a limit", cpu_of_children() - before)


def read_equivalent() -> set[str]:
    lines = (HERE / "equivalent.txt").read_text().splitlines()
    return {line for line in lines if line and not line.startswith((" ", "#"))}


def measure(tool: list[str], solution: str, first: int, last: int | None) -> Counter[str]:
    """Grades a part of the solution's mutants, whose order is shuffled and always the same."""
    mutants = mutants_of((SOLUTIONS / solution).read_text())
    random.Random(solution).shuffle(mutants)
    equivalent = read_equivalent()
    counts = Counter({"possible": len(mutants)})
    for mutant in mutants[first:last]:
        name = f"{solution}:{mutant.line} {mutant.change}"
        if name in equivalent:
            counts["equivalent"] += 1
            continue
        result = grade(tool, solution.split(".")[0], mutant.source)
        counts[outcome_of(result)] += 1
        words = f"stage {result.failed_stage}, {result.rule}" if result.failed_stage else "SURVIVES"
        print(f"{words:26} {result.cpu_seconds:5.1f} s  {name}", flush=True)
    return counts


def outcome_of(result: Grade) -> str:
    if result.failed_stage is None:
        return "survive"
    return {1: "fail without faults", result.stages: "fail in the search"}.get(result.failed_stage, "fail in a script")


def check_originals(tool: list[str], solutions: list[str]) -> bool:
    are_good = True
    for solution in solutions:
        result = grade(tool, solution.split(".")[0], (SOLUTIONS / solution).read_text())
        words = f"FAILS stage {result.failed_stage}, {result.rule}" if result.failed_stage else "passes"
        print(f"{words:26} {result.cpu_seconds:5.1f} s  {solution}", flush=True)
        are_good &= result.failed_stage is None and result.cpu_seconds <= MAX_CPU_SECONDS
    return are_good


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tool", help="the command that starts Faultline")
    parser.add_argument("solutions", nargs="*", default=MEASURED, help="files among the labs' solutions")
    parser.add_argument("--first", type=int, default=0, help="skip so many mutants of each solution")
    parser.add_argument("--last", type=int, help="stop after this mutant of each solution (default: all)")
    parser.add_argument("--originals", action="store_true", help="grade the unchanged solutions, with their CPU time")
    options = parser.parse_args()
    tool = shlex.split(options.tool)
    if options.originals:
        return 0 if check_originals(tool, options.solutions) else 1

    counts: Counter[str] = Counter()
    for solution in options.solutions:
        counts += measure(tool, solution, options.first, options.last)
    possible = counts.pop("possible")
    mistakes = counts.total() - counts["equivalent"]
    failed = mistakes - counts["survive"]
    print(f"\n{counts.total()} of {possible} mutants: {', '.join(f'{n} {what}' for what, n in counts.most_common())}")
    print(f"{failed} of {mistakes} mistakes fail")
    return 0 if failed >= LEAST_SHARE * mistakes else 1


if __name__ == "__main__":
    sys.exit(main())
