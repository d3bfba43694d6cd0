"""Uses each type of data with random commands. Each client has a database for each type, with the same few keys."""
import os
import random
import re
import time

from connection import Connection
from operations import CLIENT, complain, now, sleep_until

IS_DURABLE = os.environ["PERSISTENCE"] == "always"
KEYS = ["0", "1", "2"]

# A word in capitals stands for one of its values. The first command of each type adds to a key.
WORDS = {
    "KEY": KEYS, "TEXT": ["a", "b", "c", "7", "12", "x" * 70], "COUNT": [0, 1, 2, 3, 9], "PLACE": [0, 1, 3, -1, -2],
    "NUMBER": [0, 1, -3, 1000], "BIT": [0, 1], "SIDE": ["left", "right"], "END": ["min", "max"], "NAME": ["p", "q"],
    "ID": [f"1-{number}" for number in range(1, 7)], "ACK": ["", "", "noack"], "FROM": ["0", "$"],
}
COMMANDS = {
    "string": """set KEY TEXT, set KEY TEXT keepttl, set KEY TEXT nx get, append KEY TEXT, incrby KEY NUMBER,
        incrbyfloat KEY 0.1, setrange KEY COUNT TEXT, getdel KEY, getex KEY persist, mset KEY TEXT KEY TEXT,
        setbit KEY NUMBER BIT, bitop xor KEY KEY KEY, bitfield KEY set u8 NUMBER COUNT""",
    "list": """lpush KEY TEXT TEXT, rpush KEY TEXT TEXT TEXT, lpop KEY, rpop KEY COUNT, lset KEY PLACE TEXT,
        linsert KEY before TEXT TEXT, lrem KEY PLACE TEXT, ltrim KEY PLACE PLACE, lmove KEY KEY SIDE SIDE,
        lmpop 2 KEY KEY SIDE count COUNT, sort KEY alpha store KEY""",
    "hash": """hset KEY TEXT TEXT TEXT TEXT, hsetnx KEY TEXT TEXT, hdel KEY TEXT, hincrby KEY TEXT NUMBER,
        hincrbyfloat KEY TEXT 0.1, hrandfield KEY PLACE""",
    "set": """sadd KEY TEXT TEXT TEXT, sadd KEY NUMBER, srem KEY TEXT, spop KEY, spop KEY COUNT, smove KEY KEY TEXT,
        sinterstore KEY KEY KEY, sunionstore KEY KEY KEY, sdiffstore KEY KEY KEY, srandmember KEY PLACE""",
    "sorted-set": """zadd KEY NUMBER TEXT NUMBER TEXT, zadd KEY gt NUMBER TEXT, zincrby KEY 0.1 TEXT, zrem KEY TEXT,
        zpopmin KEY COUNT, zmpop 2 KEY KEY END, zremrangebyrank KEY PLACE PLACE, zrangestore KEY KEY PLACE PLACE,
        zunionstore KEY 2 KEY KEY, zinterstore KEY 2 KEY KEY aggregate END, zdiffstore KEY 2 KEY KEY""",
    "stream": """xadd KEY 1-* f TEXT, xadd KEY 1-* f TEXT, xadd KEY 1-* f TEXT, xadd KEY maxlen COUNT 1-* f TEXT,
        xdel KEY ID, xtrim KEY maxlen COUNT, xtrim KEY minid ID, xgroup create KEY NAME FROM mkstream,
        xgroup create KEY NAME FROM mkstream, xgroup setid KEY NAME ID, xgroup delconsumer KEY NAME NAME,
        xreadgroup group NAME NAME count COUNT ACK streams KEY >, xreadgroup group NAME NAME count 1 streams KEY >,
        xack KEY NAME ID, xclaim KEY NAME NAME 0 ID, xautoclaim KEY NAME NAME 0 0""",
}
FOR_ALL = "del KEY, rename KEY KEY, copy KEY KEY replace, expire KEY 100000, persist KEY"
READS = {
    "string": ["get KEY"], "list": ["lrange KEY 0 -1"], "hash": ["hgetall KEY"], "set": ["sort KEY alpha"],
    "sorted-set": ["zrange KEY 0 -1 withscores"],
    "stream": ["xrange KEY - +", "xinfo groups KEY", *(f"xpending KEY {name} - + 1000" for name in WORDS["NAME"])],
}
WAITS = {
    "list": "blpop KEYS SECONDS, brpop KEYS SECONDS, blmpop SECONDS SIZE KEYS SIDE",
    "sorted-set": "bzpopmin KEYS SECONDS, bzpopmax KEYS SECONDS, bzmpop SECONDS SIZE KEYS END",
    "stream": """xread block MILLISECONDS streams KEYS NEWEST,
        xreadgroup group p NAME block MILLISECONDS streams KEYS NEW""",
}
WEIGHTS = dict.fromkeys([*COMMANDS, "block"], 15)

# The server looks for timeouts ten times a second.
LATE = 0.25

known = {}  # By their type, the contents of the keys, unless a command is without an answer.


def any_of(commands, **more):
    words = WORDS | {word: [value] for word, value in more.items()}
    return re.sub("[A-Z]+", lambda word: str(random.choice(words[word[0]])), random.choice(commands.split(",")).strip())


def select(kind):
    return f"select {int(CLIENT[1:]) * len(COMMANDS) + list(COMMANDS).index(kind)}"


def any_changes(kind):
    """Some commands by themselves, in a transaction, or each in a script."""
    commands = [any_of(COMMANDS[kind] if random.random() < 0.95 else FOR_ALL) for _ in range(random.choice([2, 8, 30]))]
    scripts = [f'eval "return redis.call(unpack(ARGV))" 0 {command}' for command in commands]
    return random.choice([commands, commands, ["multi", *commands, "exec"], scripts])


def fields_of(answer):
    return dict(zip(answer[::2], answer[1::2]))


def items_of(answer):
    return answer if isinstance(answer, list) else []  # A missing key or group is an error.


def contents(connection, kind):
    """Returns all parts of the keys of a type, by their names."""
    reads = [(read, key) for key in KEYS for read in [*READS[kind], "ttl KEY"]]
    _, *answers, _ = connection.ask_all(select(kind), *(read.replace("KEY", key) for read, key in reads), "select 0")
    parts = {}
    for (read, key), answer in zip(reads, answers):
        name = read.split()[0]
        if name == "xinfo":
            for group in map(fields_of, items_of(answer)):
                check_lag(group, parts["xrange", key])
                for field in "last-delivered-id", "entries-read":
                    parts[f"{field} of a group", key, group["name"]] = group.get(field)
        elif name == "xpending":  # A group may forget an entry that was deleted.
            ids = {id for id, _ in parts["xrange", key]}
            parts[name, key, read.split()[2]] = [one[:2] for one in items_of(answer) if one[0] in ids]
        elif isinstance(answer, Exception):
            raise answer
        else:
            parts[name, key] = min(answer, 0) if name == "ttl" else fields_of(answer) if name == "hgetall" else answer
    return parts


def check_lag(group, entries):
    """The lag of a group is the number of entries that it has yet to get, or unknown."""
    def place(id):
        return [*map(int, id.split("-"))]

    waiting = sum(place(id) > place(group["last-delivered-id"]) for id, _ in entries)
    if group.get("lag") not in (None, waiting):
        complain("the lag of a group is not the number of entries that wait for it", {"waiting": waiting} | group)


def compare(connection):
    """Checks on a new connection that all keys are as they were."""
    for kind, before in known.items() if IS_DURABLE else []:
        after = contents(connection, kind)
        for part in before | after:
            if before.get(part) != after.get(part):
                details = {"key": part[1:], "before": before.get(part), "after": after.get(part)}
                complain(f"a {kind} has changed without a command: {part[0]}", details)
        known[kind] = after


def change(connection, kind):
    known.pop(kind, None)
    connection.ask_all(select(kind), *any_changes(kind))
    known[kind] = contents(connection, kind)


def block(connection):
    """Lets other connections wait for keys that change. They get only these keys, and wait no longer than they said."""
    kind, keys = random.choice(list(WAITS)), random.sample(KEYS, random.randint(1, 2))
    seconds = random.choice([0.001, 0.01, 0.1, 1])
    words = {"KEYS": " ".join(keys), "SIZE": len(keys), "NEWEST": "$ " * len(keys), "NEW": "> " * len(keys)}
    known.pop(kind, None)
    groups = [f"xgroup create {key} p $ mkstream" for key in keys if kind == "stream"]
    connection.ask_all(select(kind), f"del {' '.join(keys)}", *groups, "select 0")
    waiters = {}
    for waiter in [Connection("n1") for _ in range(random.randint(1, 4))]:
        command = any_of(WAITS[kind], SECONDS=seconds, MILLISECONDS=round(seconds * 1000), **words)
        waiter.send(select(kind), "client id", command)  # The server takes all three before it answers.
        waiter.read()
        waiters[waiter.read()] = waiter, command
    end = now() + seconds
    while now() < end:
        time.sleep(random.uniform(0, seconds / 2))
        additions = COMMANDS[kind].split(",")[0]
        connection.ask_all(select(kind), any_of(random.choice([additions, COMMANDS[kind]])), "select 0")
    sleep_until(end + LATE)
    connection.ask_all("ping")  # A server that has paused needs a moment.
    for id, (waiter, command) in waiters.items():
        if connection.ask("client", "unblock", id):
            complain("a command still waits after its timeout", command)
        if isinstance(answer := waiter.read(), list) and answer:
            if not set([key for key, _ in answer] if kind == "stream" else answer[:1]) <= set(keys):
                complain("a command has got another key than it named", {"command": command, "answer": answer})
    known[kind] = contents(connection, kind)
