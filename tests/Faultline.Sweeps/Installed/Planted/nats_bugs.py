import base64

from planting import caught
from stream import MAX_EMPTY_PULLS, NO_MESSAGE, NO_STREAM, Stream


class Server:
    """It stores each message, whatever its headers say, deletes none, and gives consumers what it is told to."""

    def __init__(self):
        self.messages, self.deliveries, self.info = [], [], {"state": {"first_seq": 1}}

    def request(self, subject, content="", headers=None):
        if subject == "set":
            self.messages += ["0"] * ("Nats-Expected-Last-Sequence" in (headers or {})) + [content]
            return {"seq": len(self.messages)}
        if "MSG.GET" in subject:
            message = self.messages[int(content.strip('{"seq: }')) - 1]
            missing = {"error": {"err_code": NO_MESSAGE}}
            return {"message": {"data": base64.b64encode(message.encode()), "time": 0}} if message else missing
        return self.info if "INFO" in subject else {"success": True}

    def requests(self, subject, contents):
        return [self.request(subject, content) for content in contents]

    def pull(self, *_):
        while self.deliveries:
            yield self.deliveries.pop()


def read_after(kind, **damage):
    stream, server = Stream(), Server()
    getattr(stream, kind)(server, 7)
    vars(server).update(damage)
    for _ in range(MAX_EMPTY_PULLS):
        try:
            stream.read(server)
        except ConnectionError:
            pass


caught("stored a message twice")(lambda: read_after("repeat"))
caught("expected another last sequence")(lambda: read_after("expect"))
caught("a deleted message has returned")(lambda: read_after("delete"))
caught("the stream is gone")(lambda: read_after("add", info={"error": {"err_code": NO_STREAM, "description": ""}}))
caught("but has confirmed it at")(lambda: read_after("add", messages=["7", "7"]))
caught("never gets a message")(lambda: read_after("consume"))
caught("does not have at that place")(lambda: read_after("consume", deliveries=[(1, "7"), (2, "8")]))
