"""The built-in client. Its argument describes the requests for a register, a set or a counter, as JSON."""
import json
import os
import re
import signal
import sys
import time

FILE = json.loads(sys.argv[1])
os.environ.update(SCRIPT=FILE["script"], CLIENT=FILE["client"])

import calls
import operations

IS_SET = FILE["model"] == "set"
NOTHING = re.compile(r"null|none|nil|\(nil\)|\(empty \w+\)", re.IGNORECASE)
NUMBERS = re.compile(r"""[\s\d,"'\[\]{}-]*""")

# Tools such as redis-cli print an error, and still exit with 0.
ERROR = re.compile(
    r"^\W*(?i:err|error|fatal|false)\b|^(MOVED|ASK|READONLY|LOADING|CLUSTERDOWN|MASTERDOWN|NOREPLICAS|NOAUTH|NOPERM"
    r"|MISCONF|OOM|TRYAGAIN|BUSY|WRONGTYPE) ", re.MULTILINE)

is_asked_to_end = False


def ask(request, value=None):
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
        if status == 404 and value is None:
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


def read():
    text = answer = ask(FILE["read"]).strip()
    kind, _, place = (FILE["read"]["answer"] or "").partition(" ")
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


def ask_to_end(*_):
    global is_asked_to_end
    is_asked_to_end = True


def perform(step, number):
    if step == "read":
        return operations.operate("read", None, read)
    value = 1 if step == "increment" else number
    return operations.operate("write" if step == "write" else "add", value, lambda: change(value), step=step)


def main():
    for request in FILE["change"], FILE["read"]:
        try:
            re.compile(request["answer"][6:] if (request["answer"] or "").startswith("match ") else "")
        except re.error as error:
            print(f'"{request["answer"]}" has no regular expression: {error}', file=sys.stderr)
            sys.exit(os.EX_USAGE)
    signal.signal(signal.SIGTERM, ask_to_end)

    # A set grows, so it is read only at the end, unless a script says so.
    steps = [FILE["step"]] if IS_SET and FILE["script"] == "random" else [FILE["step"], "read"]
    for step, number in operations.turns(steps, 2 * FILE["pause"]):
        if is_asked_to_end:
            break
        perform(step, number)
    while not is_asked_to_end:
        time.sleep(0.5)

    # The last changes of other clients need time to reach every node.
    time.sleep(FILE["timeout"])
    while perform("read", None) is None:
        time.sleep(1)


main()
