# Three HTTP servers, and clients that take the next one after an error.
version: 1
soaks:
  - name: service
    servers:
      - name: m
        count: 3
        setup: [truncate, --size, "{bytes}", "{dir}/index.html"]
        # To test your own server, write its command here.
        run: [/usr/bin/python3, -m, http.server, --bind, 127.0.0.1, --directory, "{dir}", "{port}"]
        ready: {port: "{port}"}
    scales: {bytes: 10000}
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", --spread, "10", "{each:m:{port}}"]
    rate: 10
    health: "answered/s: {number}"
    signals: [{name: p99, line: "p99: {number}ms", at_most: 1000}, {name: stalled, line: "stalled: {number}", at_most: 10}]
