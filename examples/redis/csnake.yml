# Redis with a replica, with its default settings.
version: 1
gate: {fail_on: [new-confirmed, new-damage]}
soaks:
  - name: replicated
    env: {PATH: "/usr/sbin:/usr/bin:/bin"}  # To test your own build, put its folder first.
    servers:
      - name: primary
        run: [redis-server, --bind, 127.0.0.1, --port, "{port:primary}", --dir, "{dir}"]
        ready: {port: primary}
      - name: replica
        run: [redis-server, --bind, 127.0.0.1, --port, "{port:replica}", --dir, "{dir}", --replicaof, 127.0.0.1, "{port:primary}"]
        after: primary
        # A partial synchronisation prints other lines than a full one, so the log cannot tell.
        ready: {run: [sh, -c, "redis-cli -p {port:replica} role | grep -q ^connected || ! sleep 0.5"]}
    scales: {keys: 250}
    setup: [[/usr/bin/python3, load.py, --prepare, --fill, "{keys}", --size, "4000", "{port:primary}", "{port:replica}"], [sh, save.sh, "{port:primary}", "{port:replica}"]]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", --size, "20", "{port:primary}", "{port:replica}"]
    # Redis replicates asynchronously, and may take a snapshot only every 300 s. So a loss of newer writes is only counted.
    verify: [/usr/bin/python3, load.py, --verify, --may-lose, "300", "{port:primary}", "{port:replica}"]
    rate: 50
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    warmup: 6s
    # Nobody takes over from the primary. A replica gives a silent link up after repl-timeout (60 s).
    recovery: {back: 70s}
    # The gate requires these beside pauses and restarts.
    events: [{name: crash primary, crash: primary}, {name: isolate primary, isolate: primary}, {name: crash replica, crash: replica, recovery: {unavailable: 2s}}, {name: isolate replica, isolate: replica, recovery: {unavailable: 2s}}]
