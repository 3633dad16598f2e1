"""load.py http|dns|dhcp|mqtt RATE PORT [PORT]: open-loop load on loopback, which prints its answers of each second.

A client waits 5 s for an answer and makes three attempts, as resolvers and many HTTP clients do. DHCP needs the port
for answers too. MQTT publishes at the first port and subscribes at the second, and counts each message once.
"""
import select
import socket
import struct
import sys
import time
from typing import Callable

HOST = "127.0.0.1"
TICK_S = 0.05
PATIENCE_S = 5.0
ATTEMPTS = 3
CLIENTS = 20000


class Load:
    def __init__(self) -> None:
        self.poll = select.epoll()
        self.readers: dict[int, Callable[[], None]] = {}
        self.open: dict[int, tuple[float, int]] = {}  # By number, the oldest first: its deadline and its attempts.
        self.answers = 0

    def send(self, number: int) -> None:
        raise NotImplementedError

    def abandon(self, number: int) -> None:
        """A datagram leaves nothing to end."""

    def watch(self, peer: socket.socket, read: Callable[[], None]) -> None:
        self.readers[peer.fileno()] = read
        self.poll.register(peer, select.EPOLLIN)

    def answered(self, number: int) -> None:
        self.answers += self.open.pop(number, None) is not None

    def begin(self, number: int, attempt: int) -> None:
        self.open[number] = (time.monotonic() + PATIENCE_S, attempt)
        self.send(number)

    def expire(self) -> None:
        for number, (deadline, attempt) in list(self.open.items()):
            if deadline > time.monotonic():
                return
            del self.open[number]
            self.abandon(number)
            if attempt < ATTEMPTS:
                self.begin(number, attempt + 1)

    def run(self, rate: float) -> None:
        start, ticks = time.monotonic(), 0
        while True:
            for number in range(int(ticks * TICK_S * rate), int((ticks + 1) * TICK_S * rate)):
                self.begin(number, 1)
            self.expire()
            ticks += 1
            while (left_s := start + ticks * TICK_S - time.monotonic()) > 0:
                for file, _ in self.poll.poll(left_s):
                    self.readers[file]()
            if ticks % round(1 / TICK_S) == 0:
                print(f"answers/s: {self.answers}", flush=True)
                self.answers = 0


class Http(Load):
    """It keeps connections alive, and closes one whose request has timed out."""

    def __init__(self, port: int) -> None:
        super().__init__()
        self.port = port
        self.idle: list[socket.socket] = []
        self.busy: dict[int, socket.socket] = {}
        self.asked: dict[socket.socket, int] = {}

    def send(self, number: int) -> None:
        peer = self.idle.pop() if self.idle else self.connect()
        try:
            peer.send(b"GET / HTTP/1.1\r\nHost: a\r\n\r\n")
            self.busy[number], self.asked[peer] = peer, number
        except OSError:
            peer.close()

    def connect(self) -> socket.socket:
        peer = socket.socket()
        peer.setblocking(False)
        peer.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # No port stays taken.
        peer.connect_ex((HOST, self.port))
        self.watch(peer, lambda: self.read(peer))
        return peer

    def read(self, peer: socket.socket) -> None:
        try:
            answer = peer.recv(1 << 16)
        except OSError:
            answer = b""
        number = self.asked.pop(peer, -1)
        self.busy.pop(number, None)
        if answer.startswith(b"HTTP/1.1 200"):
            self.answered(number)
        if answer.startswith(b"HTTP/1.1 200") and b"onnection: close" not in answer:
            self.idle.append(peer)
            return
        if peer in self.idle:
            self.idle.remove(peer)
        peer.close()

    def abandon(self, number: int) -> None:
        if peer := self.busy.pop(number, None):
            del self.asked[peer]
            peer.close()


class Datagrams(Load):
    def __init__(self, port: int, own_port: int = 0) -> None:
        super().__init__()
        self.server = (HOST, port)
        self.peer = socket.socket(type=socket.SOCK_DGRAM)
        self.peer.bind((HOST, own_port))
        self.watch(self.peer, lambda: self.read(self.peer.recv(1 << 12)))

    def read(self, answer: bytes) -> None:
        raise NotImplementedError


class Dns(Datagrams):
    """Each name is new, so no cache has it."""

    def send(self, number: int) -> None:
        question = b"\x0a%010d\x07example\0\0\1\0\1" % number
        self.peer.sendto(struct.pack("!6H", number & 0xFFFF, 0x100, 1, 0, 0, 0) + question, self.server)

    def read(self, answer: bytes) -> None:
        if answer[3] & 0xF == 0:
            self.answered(int(answer[13:23]))


class Dhcp(Datagrams):
    """It is the relay of its clients, and each takes the lease that it is offered."""

    def message(self, number: int, options: bytes) -> None:
        head = struct.pack("!4BI4x12x4s2xI10x192x", 1, 1, 6, 1, number, socket.inet_aton(HOST), number % CLIENTS + 1)
        self.peer.sendto(head + b"\x63\x82\x53\x63" + options + b"\xff", self.server)

    def send(self, number: int) -> None:
        self.message(number, b"\x35\1\1")

    def read(self, answer: bytes) -> None:
        number, options = int.from_bytes(answer[4:8], "big"), answer[240:]
        if b"\x35\1\5" in options:
            self.answered(number)
        elif b"\x35\1\2" in options and number in self.open:
            self.message(number, b"\x35\1\3\x32\4" + answer[16:20] + b"\x36\4" + socket.inet_aton(HOST))


class Mqtt(Load):
    """The brokers repeat a message, and the client does not. It ends with a connection, and CSnake starts it again."""

    def __init__(self, port: int, other_port: int) -> None:
        super().__init__()
        self.unsent = self.unread = b""
        self.publisher, self.subscriber = (socket.create_connection((HOST, one)) for one in (port, other_port))
        for peer in (self.publisher, self.subscriber):
            peer.send(b"\x10\x0c\0\4MQTT\4\2\0\0\0\0")
            peer.setblocking(False)
        self.subscriber.send(b"\x82\6\0\1\0\1t\0")
        self.watch(self.publisher, lambda: None if self.publisher.recv(1 << 16) else sys.exit())
        self.watch(self.subscriber, self.read)

    def send(self, number: int) -> None:
        self.unsent += b"\x32\x69\0\1t" + struct.pack("!H", number % 0xFFFF + 1) + b"%0100d" % number

    def expire(self) -> None:
        if self.unsent and select.select([], [self.publisher], [], 0)[1]:
            self.unsent = self.unsent[self.publisher.send(self.unsent):]

    def read(self) -> None:
        self.unread += self.subscriber.recv(1 << 16) or sys.exit()
        while len(self.unread) >= 2 and len(self.unread) >= (end := 2 + self.unread[1]):
            if self.unread[0] >> 4 == 3:
                self.answered(int(self.unread[5:end]))
            self.unread = self.unread[end:]


if __name__ == "__main__":
    KINDS: dict[str, Callable[..., Load]] = {"http": Http, "dns": Dns, "dhcp": Dhcp, "mqtt": Mqtt}
    KINDS[sys.argv[1]](*map(int, sys.argv[3:])).run(float(sys.argv[2]))
