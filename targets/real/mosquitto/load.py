"""load.py RATE REMOTE_PORT BRIDGE_PORT: publishes with QoS 1 at the remote broker, and subscribes at the bridge."""
import sys

from mqtt_load import connect, keep_sending

publisher = connect(sys.argv[2])
keep_sending(float(sys.argv[1]), lambda reading: publisher.publish("sensors/a", reading, qos=1), sys.argv[3])
