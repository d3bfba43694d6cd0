"""The built-in client. Its argument describes the requests for a register, a set or a counter, as JSON.

With `targets` it reads once at each of them, as the end of a run. Otherwise it works until it gets SIGTERM.
"""
import json
import os
import re
import signal
import sys

FILE = json.loads(sys.argv[1])
os.environ.update(SCRIPT=FILE.get("script", "none"), CLIENT=FILE.get("client", ""))

import calls
import operations

IS_SET = FILE["model"] == "set"
NOTHING = re.compile(r"null|none|nil|\(nil\)|\(empty \w+\)", re.IGNORECASE)
NUMBERS = re.compile(r"""[\s\d,"'\[\]{}-]*""")

# Tools such as redis-cli print an error, and still exit with 0.
ERROR = re.compile(
    r"^\W*(?i:err|error|fatal|false)\b|^(MOVED|ASK|READONLY|LOADING|CLUSTERDOWN|MASTERDOWN|NOREPLICAS|NOAUTH|NOPERM"
    r"|MISCONF|OOM|TRYAGAIN|BUSY|WRONGTYPE) ", re.MULTILINE)

MAX_TRIAL_READS = 10


def ask(request, value=None, is_optional=False):
    """Returns the text of the answer, which is empty if there is no value. An OSError leaves the outcome unknown."""
    def fill(text):
        return text.replace("{value}", str(value))

    if "command" in request:
        code, text, errors = calls.run([fill(word) for word in request["command"]], FILE["timeout"])
        if code != 0 or ERROR.search(errors):
            raise OSError(f"exit code {code}: {shorten(errors or text)}")
    else:
        headers = {"Content-Type": "application/json"} if re.match(r'\[|\{\s*"', request["body"]) else {}
        try:
            status, text = calls.send(
                request["method"], fill(request["url"]), fill(request["body"]), headers | request["headers"],
                FILE["timeout"])
        except calls.NotSent as error:
            raise operations.Refused(error) from error
        if status == 404 and value is None and not is_optional:
            return ""
        if status >= 300:
            raise OSError(f"HTTP {status}: {shorten(text)}")
    if ERROR.search(text):
        raise OSError(shorten(text))
    return text


def shorten(text):
    return (text.strip().splitlines() or [""])[-1][:200]


def follow(found, path):
    """Yields the values at a path such as rows.*.id."""
    if not path or found is None:
        yield found
    elif path[0] == "*" and isinstance(found, (list, dict)):
        for item in found.values() if isinstance(found, dict) else found:
            yield from follow(item, path[1:])
    elif isinstance(found, list) and path[0].isdigit():
        yield from follow(found[int(path[0])] if int(path[0]) < len(found) else None, path[1:])
    elif isinstance(found, dict) and path[0] in found:
        yield from follow(found[path[0]], path[1:])
    else:  # It may be an error, so it must not count as a missing value.
        raise ValueError(f"it has no {path[0]}")


def read(request, is_optional=False):
    text = answer = ask(request, is_optional=is_optional).strip()
    kind, _, place = (request["answer"] or "").partition(" ")
    try:
        if kind == "json" and text:
            text = json.dumps(list(follow(json.loads(text), place.strip().split("."))))
        elif kind == "match":
            text = " ".join(found[found.re.groups > 0] or "" for found in re.finditer(place.strip(), text))
        numbers = [int(number) for number in re.findall(r"-?\d+", text)]
        if not NUMBERS.fullmatch(NOTHING.sub("", text)) or (len(numbers) > 1 and not IS_SET):
            raise ValueError("say with `answer` where the value is")
    except ValueError as error:
        raise OSError(f"cannot read the answer ({error}): {answer[:200]}") from error
    return numbers if IS_SET else numbers[0] if numbers else 0


def change(value):
    text = ask(FILE["change"], value)
    if FILE["change"]["answer"] and not re.search(FILE["change"]["answer"].partition(" ")[2].strip(), text):
        raise OSError(f"the answer does not match: {shorten(text)}")
    return True


def perform(step, number):
    if step == "read":
        return operations.operate("read", None, lambda: read(FILE["read"]))
    value = 1 if step == "increment" else number
    return operations.operate("write" if step == "write" else "add", value, lambda: change(value), step=step)


def main():
    for request in FILE["change"], FILE["read"]:
        try:
            re.compile(request["answer"][6:] if (request["answer"] or "").startswith("match ") else "")
        except re.error as error:
            print(f'"{request["answer"]}" has no regular expression: {error}', file=sys.stderr)
            sys.exit(os.EX_USAGE)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())

    # A set grows, so it is read only at the end, unless a script says so.
    steps = [FILE["step"]] if IS_SET and FILE["script"] == "random" else [FILE["step"], "read"]
    trial_reads = MAX_TRIAL_READS if IS_SET else 0
    for step, number in operations.turns(steps, 2 * FILE["pause"]):
        # A first read shows that reading works. If the final one fails, the server is to blame, and not the request.
        if perform(step, number) is True and trial_reads:
            found = operations.operate("read", None, lambda: read(FILE["read"]), builtInRead="trial")
            trial_reads = 0 if found else trial_reads - 1
    signal.pause()


def read_targets():
    for place, target in enumerate(FILE["targets"]):
        operations.operate("read", None, lambda: read(target["read"], target["optional"]), builtInRead=place)


if "targets" in FILE:
    read_targets()
else:
    main()
