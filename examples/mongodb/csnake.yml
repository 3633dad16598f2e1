# A MongoDB replica set of three, with its default timeouts.
version: 1
soaks:
  - name: cluster
    servers:
      - name: m
        count: 3
        # To test your own build, write its path here.
        run: [mongod, --replSet, rs, --bind_ip, 127.0.0.1, --nounixsocket, --port, "{port}", --dbpath, "{dir}"]
        ready: {port: "{port}"}
    scales: {keys: 250}
    setup: [/usr/bin/python3, load.py, --prepare, --fill, "{keys}", --size, "20000", "{each:m:{port}}"]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", "{each:m:{port}}"]
    verify: [/usr/bin/python3, load.py, --verify, "{each:m:{port}}"]
    rate: 20
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles:
      leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]
      follower: [/usr/bin/python3, load.py, --follower, "{each:m:{name}={port}}"]
    timeouts: {stop: 30s}  # mongod waits 15 s after SIGTERM.
