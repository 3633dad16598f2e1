# etcd with three members, with its default time-outs.
version: 1
gate: {fail_on: [new-confirmed, new-damage]}
soaks:
  - name: cluster
    env: {PATH: "/usr/sbin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: m
        count: 3
        run: [etcd, --name, "{name}", --data-dir, "{dir}/data", --initial-cluster, "{all:m:,:{name}=http://127.0.0.1:{port:peer{index}}}",
              --listen-peer-urls, &peer "http://127.0.0.1:{port:peer{index}}", --initial-advertise-peer-urls, *peer,
              --listen-client-urls, &client "http://127.0.0.1:{port}", --advertise-client-urls, *client]
        ready: {log: "ready to serve client requests"}
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", --spread, "10", "{each:m:{port}}"]
    rate: 30
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles: {leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]}
    events: [{name: crash leader, crash: leader}, {name: isolate leader, isolate: leader}]  # The gate requires these too.
