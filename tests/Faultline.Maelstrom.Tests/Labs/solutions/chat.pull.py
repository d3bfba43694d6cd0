"""No acknowledgements: each node regularly says what it has, and gets what it lacks from anybody."""
from node import Message, Node

node = Node()
counts = {}
log = []


def accept(post):
    if post["number"] != counts.get(post["origin"], 0) + 1:
        return
    for origin, count in post["seen"].items():
        if counts.get(origin, 0) < count:
            return
    counts[post["origin"]] = post["number"]
    log.append(post)


@node.on("post")
def on_post(request: Message):
    number = counts.get(node.id, 0) + 1
    post = {"origin": node.id, "number": number, "seen": dict(counts), "text": request.body["text"]}
    accept(post)
    for peer in node.peers:
        node.send(peer, {"type": "posts", "posts": [post]})
    node.reply(request, {"type": "post_ok"})


@node.on("posts")
def on_posts(message: Message):
    for post in message.body["posts"]:
        accept(post)


@node.on("have")
def on_have(message: Message):
    theirs = message.body["counts"]
    missing = [post for post in log if post["number"] > theirs.get(post["origin"], 0)]
    if missing:
        node.send(message.src, {"type": "posts", "posts": missing})


@node.on("read")
def on_read(request: Message):
    node.reply(request, {"type": "read_ok", "messages": [post["text"] for post in log]})


def announce():
    for peer in node.peers:
        node.send(peer, {"type": "have", "counts": counts})


node.every(2, announce)
node.run()
