"""Lists the mistakes that one changed line can put into a Python program."""
import ast
import copy
from collections.abc import Iterator
from dataclasses import dataclass

COMPARISONS: dict[type[ast.cmpop], type[ast.cmpop]] = {
    ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt, ast.Eq: ast.GtE, ast.NotEq: ast.Lt,
}
OPPOSITES = {"max": "min", "min": "max", "all": "any", "any": "all"}
REMOVABLE = (ast.Expr, ast.Assign, ast.AugAssign, ast.Delete, ast.Break)


@dataclass(frozen=True)
class Mutant:
    line: int
    change: str
    source: str


def mutants_of(source: str) -> list[Mutant]:
    """Returns them in the order of their lines. Only lines in functions change."""
    lines = source.splitlines(keepends=True)
    found: dict[str, Mutant] = {}
    for function in ast.walk(ast.parse(source)):
        if isinstance(function, ast.FunctionDef):
            for mutant in mutants_in(function, lines):
                found.setdefault(mutant.source, mutant)
    return sorted(found.values(), key=lambda mutant: (mutant.line, mutant.change))


def mutants_in(function: ast.FunctionDef, lines: list[str]) -> Iterator[Mutant]:
    for part in ast.walk(function):
        if isinstance(part, ast.expr) and part.lineno == part.end_lineno:
            for variant in variants_of(part):
                yield replace(lines, part, f"({ast.unparse(variant)})")
        if isinstance(part, ast.If) and part.test.lineno == part.test.end_lineno:
            yield replace(lines, part.test, "False")
            yield replace(lines, part.test, "True")
        if isinstance(part, ast.stmt):
            yield from statement_mutants(getattr(part, "body", []), lines)
            yield from statement_mutants(getattr(part, "orelse", []), lines)


def statement_mutants(block: list[ast.stmt], lines: list[str]) -> Iterator[Mutant]:
    """A line is forgotten, or a call comes one line too late."""
    for statement, following in zip(block, [*block[1:], None], strict=False):
        if not is_one_line(statement):
            continue
        yield replace(lines, statement, "pass")
        if following and is_one_line(following) and is_call(statement) and is_call(following):
            swapped = list(lines)
            first, second = statement.lineno - 1, following.lineno - 1
            swapped[first], swapped[second] = lines[second], lines[first]
            yield Mutant(statement.lineno, f"{ast.unparse(statement)} -> one line later", "".join(swapped))


def variants_of(expression: ast.expr) -> Iterator[ast.expr]:
    """A condition loses a part, a comparison its boundary, a sum a term, or a function becomes its opposite."""
    match expression:
        case ast.BoolOp(op=operator, values=values):
            for index in range(len(values)):
                rest = values[:index] + values[index + 1:]
                yield rest[0] if len(rest) == 1 else ast.BoolOp(operator, rest)
        case ast.Compare(left=left, ops=[comparison], comparators=right) if type(comparison) in COMPARISONS:
            yield ast.Compare(left, [COMPARISONS[type(comparison)]()], right)
        case ast.BinOp(left=left, op=ast.Add() | ast.Sub() | ast.BitOr(), right=term):
            yield left
            yield term
        case ast.Call(func=ast.Name(id=name)) if name in OPPOSITES:
            opposite = copy.copy(expression)
            opposite.func = ast.Name(OPPOSITES[name])
            yield opposite


def replace(lines: list[str], part: ast.expr | ast.stmt, text: str) -> Mutant:
    line = lines[part.lineno - 1].encode()
    changed = line[:part.col_offset] + text.encode() + line[part.end_col_offset:]
    source = "".join([*lines[:part.lineno - 1], changed.decode(), *lines[part.lineno:]])
    return Mutant(part.lineno, f"{line[part.col_offset:part.end_col_offset].decode()} -> {text}", source)


def is_one_line(statement: ast.stmt) -> bool:
    is_docstring = isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)
    return isinstance(statement, REMOVABLE) and statement.lineno == statement.end_lineno and not is_docstring


def is_call(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Call)
