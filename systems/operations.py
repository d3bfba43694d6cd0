"""Says when clients begin their operations, and prints them as `faultline check` reads them."""
import collections
import itertools
import json
import math
import os
import random
import socket
import sys
import threading
import time

CLIENT = os.environ.get("CLIENT") or socket.gethostname()
SCRIPT = os.environ.get("SCRIPT", "random")
UNTIL = float(os.environ.get("UNTIL", "inf"))  # From this second on, no fault strikes.
START = time.monotonic() - (time.time() - float(os.environ.get("FAULTLINE_START") or time.time()))

# `faultline test` sends a signal for each round of operations, which has each kind once.
if PACED := "FAULTLINE_PACED" in os.environ:
    import signal  # An import takes virtual time, which would change the runs of all stored seeds.
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGWINCH])

# A search names periods around its faults in which clients hardly pause, as "2.1-2.4,5-5.3".
BUSY = [[*map(float, period.split("-"))] for period in os.environ.get("FAULTLINE_BUSY", "").split(",") if period]
BUSY_PAUSE, DENSE_PAUSE = 0.01, 0.1

# A last check begins a little before the last fault ends: a run goes on only for an operation that is overdue.
END = UNTIL - 2.5

# A member applies a change a moment after another. A difference counts if it is seen so often in a row.
MAX_DIFFERENCES = 10

# The seed of a step ends with the number of the step, which is below this.
NUMBERS = 100_000_000
current = threading.local()  # Has the seed of a thread's step, until its first operation has printed it.


class Refused(Exception):
    """An operation that certainly had no effect."""


class Answers:
    """What a server sends. If the connection ends in the middle, that is an error, and never a shorter answer."""

    def __init__(self, connection):
        self.file = connection.makefile("rb")

    def read(self, length):
        if len(content := self.file.read(length)) < length:
            raise ConnectionError("the connection is closed")
        return content

    def readline(self):
        if not (line := self.file.readline()).endswith(b"\n"):
            raise ConnectionError("the connection is closed")
        return line


def now():
    """The seconds since the start of the run."""
    return time.monotonic() - START


def sleep_until(moment):
    time.sleep(max(0, moment - now()))


def adjusted(seconds, longest):
    """A drawn pause: short in a busy period. Before one, a leisurely client waits longer, but not past its start."""
    start = next((start for start, end in BUSY if end > now()), None)
    if start is None:
        return seconds
    if (left := start - now()) > 0:
        return min(4 * seconds if longest > DENSE_PAUSE else seconds, left)
    return seconds * BUSY_PAUSE / longest if longest > BUSY_PAUSE else seconds


def turns(kinds, pause, until=math.inf, others=(), burst=1):
    """Waits for each operation of this client, and yields its kind and a number that no other has.

    Kinds and pauses are random, until a moment. A script such as "5s c1 put, 7.5s c2 get" names the operations instead.
    It may also name `others`, which another thread of the client does. About `burst` operations come without a pause.

    Each step seeds `random`. A script that has the seed as a fourth word repeats the step with its details and number.
    """
    own = random.Random()
    base = own.randrange(1000) * NUMBERS
    all_steps = [] if SCRIPT in ("random", "none") else [step.split() for step in SCRIPT.split(",")]
    taken = collections.Counter(int(seed) % NUMBERS for step in all_steps for seed in step[3:])
    numbers = (number for number in itertools.count(int(CLIENT[1:]) * 1_000_000) if number not in taken)

    def begin(kind, seed=None):
        current.seed = base + next(numbers) if seed is None else int(seed)
        random.seed(current.seed)
        number = current.seed % NUMBERS
        return kind, number if number > 0 and taken[number] < 2 else next(numbers)

    if SCRIPT == "random" and PACED:
        while True:
            yield from map(begin, dict.fromkeys(kinds))
            signal.sigwaitinfo([signal.SIGWINCH])
    if SCRIPT == "random":
        while now() < until:
            yield begin(own.choice(kinds))
            if burst == 1:
                time.sleep(adjusted(own.uniform(0, pause), pause))
            elif own.randrange(burst) == 0:
                sleep_until(min(until, now() + adjusted(own.uniform(0, pause * burst), pause)))
        return
    steps = [step for step in all_steps if step[1] == CLIENT]
    known = [*kinds, *others]
    for step in steps:
        if step[2] not in known:
            print(f'the script has "{" ".join(step)}": with these options, write {" or ".join(dict.fromkeys(known))}', file=sys.stderr)
            sys.exit(os.EX_USAGE)
    for moment, _, kind, *seed in steps:
        if kind in kinds:
            sleep_until(float(moment.removesuffix("s")))
            yield begin(kind, *seed)
    if until < math.inf:
        sleep_until(until)


def mixed_turns(always, optional, until=UNTIL):
    """Yields turns as the options `operations`, `pause` and `burst` say. Each kind has a weight."""
    chosen = os.environ["OPERATIONS"].split(",") if SCRIPT == "random" else optional
    weights = always | {kind: weight for kind, weight in optional.items() if kind in chosen}
    kinds = [kind for kind, weight in weights.items() for _ in range(weight)]
    return turns(kinds, 2 * int(os.environ["PAUSE"]) / 1000, until, burst=max(1, int(os.environ["BURST"])))


def record(**line):
    """Prints a line of the history in one piece, so that threads can do it at the same time."""
    if line.get("type") == "invoke":
        line |= vars(current)
        vars(current).clear()
    sys.stdout.write(json.dumps(line) + "\n")
    sys.stdout.flush()


def accuse(finding):
    """Ends this client, from any thread, because a guarantee is broken. Findings with the same words count as one."""
    os.write(2, f"{finding}\n".encode())
    os._exit(1)


def complain(finding, details):
    """Reports a broken guarantee as an assertion. The run goes on, so that a frequent bug hides no other."""
    record(antithesis_assert={"message": finding, "assert_type": "reachability", "must_hit": False, "details": details})


def common_state(state_of, members):
    """Waits until the faults are over and all members answer alike. Returns their state, a mapping of its parts."""
    differences = 0
    while True:
        time.sleep(max(0.5, UNTIL - now()))
        try:
            first, *others = map(state_of, members)
        except (Refused, OSError) as error:
            print(error)
            continue
        different = [part for part in first if any(state[part] != first[part] for state in others)]
        if not different:
            return first
        if (differences := differences + 1) == MAX_DIFFERENCES:
            accuse(f"the members still have different {different[0]}, although all answer")


def in_background(work, *arguments):
    """Starts a thread. If it fails, so does the client: a check must not go missing unnoticed."""
    def fail(failure):
        import traceback  # It would make each start slower.
        accuse("".join(traceback.format_exception(failure.exc_value)))

    threading.excepthook = fail
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


def operate(f, value, act, **more):
    """Prints an operation before and after it. Returns its result, or None if there is none."""
    record(type="invoke", f=f, value=value, **more)
    try:
        result, type = act(), "ok"
    except (Refused, OSError) as error:  # Unless it was refused, a write may still take effect.
        result, type = None, "fail" if value is None or isinstance(error, Refused) else "info"
        more["error"] = str(error) or error.__class__.__name__
    shown = result if value is None or isinstance(result, list) else value
    print(json.dumps({"type": type, "f": f, "value": shown, **more}), flush=True)
    return result
