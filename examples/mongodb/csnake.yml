# A MongoDB replica set of three, with its default time-outs.
version: 1
gate: {fail_on: [new-confirmed, new-damage]}
soaks:
  - name: cluster
    servers:
      - name: m
        count: 3
        # To test your own build, write its path here.
        run: [mongod, --replSet, rs, --bind_ip, 127.0.0.1, --nounixsocket, --port, "{port}", --dbpath, "{dir}"]
        ready: {port: "{port}"}
    setup: [/usr/bin/python3, load.py, --prepare, "{each:m:{port}}"]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", "{each:m:{port}}"]
    rate: 20
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles: {leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]}
    timeouts: {stop: 30s}  # mongod waits 15 s after SIGTERM.
    events: [{name: crash leader, crash: leader}, {name: isolate leader, isolate: leader}]  # The gate requires these too.
