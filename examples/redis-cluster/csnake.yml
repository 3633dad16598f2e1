# Redis Cluster with three primaries and three replicas, with its default time-outs.
version: 1
gate: {fail_on: [new-confirmed, new-damage]}
soaks:
  - name: cluster
    env: {PATH: "/usr/sbin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: m
        count: 6
        run: [redis-server, --bind, 127.0.0.1, --port, "{port}", --dir, "{dir}", --cluster-enabled, "yes", --cluster-port, "{port:bus{index}}"]
        ready: {port: "{port}"}
    setup: [redis-cli, --cluster, create, "{each:m:127.0.0.1:{port}}", --cluster-replicas, "1", --cluster-yes]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", "{each:m:{port}}"]
    rate: 50
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles: {leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]}
    warmup: 10s
    events: [{name: crash leader, crash: leader}, {name: isolate leader, isolate: leader}]  # The gate requires these too.
