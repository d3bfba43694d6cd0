"""Puts jobs into beanstalkd, looks at all of them at the end, and prints each operation: python3 client.py"""
import socket
import time

from operations import CLIENT, UNTIL, Answers, operate, turns


class Connection:
    def __init__(self):
        self.socket = socket.create_connection(("n1", 11300), timeout=1)
        self.answers = Answers(self.socket)

    def ask(self, command, *expected):
        """Returns the job that was reserved, or else the first word of the answer."""
        self.socket.sendall(f"{command}\r\n".encode())
        words = self.answers.readline().decode().split()
        if not words or words[0] not in expected:
            raise ConnectionError(f"the answer is {words}")
        return self.answers.read(int(words[2]) + 2) if words[0] == "RESERVED" else words[0]


def read_all():
    """Reserves all jobs. They are free again when the connection ends."""
    connection, jobs = Connection(), []
    while (job := connection.ask("reserve-with-timeout 0", "RESERVED", "TIMED_OUT")) != "TIMED_OUT":
        if job.strip().isdigit():
            jobs.append(int(job))
        else:
            print(f"a job is damaged: {job}")
    return jobs


for _, job in turns(["add"], 0.2, until=UNTIL):
    operate("add", job, lambda: Connection().ask(f"put 0 0 60 {len(str(job))}\r\n{job}", "INSERTED"))
time.sleep(5)
while CLIENT == "c1" and operate("read", None, read_all) is None:
    time.sleep(1)
