# apt-get install redis-server python3-redis
version: 1
soaks:
  - name: durable
    servers:
      - name: db
        run: [redis-server, --bind, 127.0.0.1, --port, "{port:db}", --dir, "{dir}", --appendonly, "yes", --appendfsync, always]
        ready: {log: Ready to accept connections}
    run: [/usr/bin/python3, load.py, --rate, "{rate}", "{port:db}"]
    verify: [/usr/bin/python3, load.py, --verify, "{port:db}"]
    rate: 50
    health: "answered/s: {number}"
    longest_timeout: 10s
