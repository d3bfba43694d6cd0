"""Each message names the latest ones before it, as a commit names its parents."""
from node import Message, Node

node = Node()
shown = {}
heads = set()
waiting = {}
unconfirmed = set()


def show(name, post):
    shown[name] = post
    heads.difference_update(post["parents"])
    heads.add(name)


def release():
    for name, post in list(waiting.items()):
        if all(parent in shown for parent in post["parents"]):
            del waiting[name]
            show(name, post)
            return release()


def offer(peer, name):
    if (peer, name) in unconfirmed:
        node.send(peer, {"type": "offer", "name": name, "post": shown[name]})
        node.after(1, lambda: offer(peer, name))


@node.on("post")
def on_post(request: Message):
    name = f"{node.id}/{len(shown)}"
    show(name, {"text": request.body["text"], "parents": sorted(heads)})
    for peer in node.peers:
        unconfirmed.add((peer, name))
        offer(peer, name)
    node.reply(request, {"type": "post_ok"})


@node.on("offer")
def on_offer(message: Message):
    name = message.body["name"]
    node.send(message.src, {"type": "confirm", "name": name})
    if name in shown:
        return
    waiting[name] = message.body["post"]
    release()


@node.on("confirm")
def on_confirm(message: Message):
    unconfirmed.discard((message.src, message.body["name"]))


@node.on("read")
def on_read(request: Message):
    node.reply(request, {"type": "read_ok", "messages": [post["text"] for post in shown.values()]})


node.run()
