# Redis with a replica, with its default settings.
version: 1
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
    # Redis replicates asynchronously, and may wait 300 s between two snapshots, which take time themselves. So a loss of
    # newer writes is only counted.
    verify: [/usr/bin/python3, load.py, --verify, --may-lose, "600", "{port:primary}"]
    rate: 50
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    warmup: 6s
