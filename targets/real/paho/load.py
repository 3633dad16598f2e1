"""load.py RATE GATEWAY_PORT BROKER_PORT: sends readings to the gateway in batches, and subscribes at the broker."""
import socket
import sys

from mqtt_load import keep_sending

BATCH = 20

sensor, gateway = socket.socket(type=socket.SOCK_DGRAM), ("127.0.0.1", int(sys.argv[2]))
batch: list[bytes] = []


def send(reading: bytes) -> None:
    batch.append(reading)
    if len(batch) == BATCH:
        for one in batch:
            sensor.sendto(one, gateway)
        batch.clear()


keep_sending(float(sys.argv[1]), send, sys.argv[3])
