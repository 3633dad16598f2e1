"""ledger.py ROLE PORT SERVER_FOLDER LOAD_FOLDER: a server with a replica, a load without the library, and a `verify`.

The replica is a file that the server copies every 5 s. $FLAW names what is wrong with the server or the load.
"""
import itertools
import os
import socket
import sys
import threading
import time

role, port, data, notes = sys.argv[1:]
flaw = os.environ.get("FLAW", "")
address = "127.0.0.1", int(port)
answered = []


def lines(path):
    with open(path) as file:
        return file.readlines()


def replicate():
    """With the flaw `slow`, a restart empties the replica, which then catches up by 20 lines a time."""
    for copies in itertools.count():
        own = lines(data + "/primary")
        with open(data + "/part", "w") as part:
            part.writelines(own[:20 * copies] if flaw == "slow" and is_restarted else own)
        os.replace(data + "/part", data + "/replica")
        time.sleep(5)


def serve():
    line = socket.socket(type=socket.SOCK_DGRAM)
    line.bind(address)
    with open(data + "/primary", "wb" if flaw == "forgets" else "ab", buffering=0) as primary:
        threading.Thread(target=replicate, daemon=True).start()
        while True:
            note, sender = line.recvfrom(100)
            if flaw != "mute" or not is_restarted:
                primary.write(note)
                line.sendto(note, sender)


def ask(client):
    line = socket.socket(type=socket.SOCK_DGRAM)
    line.settimeout(None if flaw in ("mute", "hang") else 0.5)
    with open(notes + "/acknowledged", "ab", buffering=0) as acknowledged:
        for number in itertools.count():
            time.sleep(0.2)
            line.sendto(f"{os.getpid()}-{client}-{number}\n".encode(), address)
            try:
                answered.append(acknowledged.write(line.recv(100)))
            except TimeoutError:
                if flaw == "all die" or (flaw == "half die" and client % 2):
                    return


if role == "serve":
    is_restarted = os.path.exists(data + "/primary")
    serve()
elif role == "load":
    for client in range(4):
        threading.Thread(target=ask, args=(client,), daemon=True).start()
    time.sleep(0.1)
    while True:
        time.sleep(1)
        print("alive:", len(answered), flush=True)
        answered.clear()
elif missing := set(lines(notes + "/acknowledged")) - set(lines(data + "/replica")):
    sys.exit(f"error: {len(missing)} writes are missing")
