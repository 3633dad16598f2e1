# apt-get install redis-server python3-redis
version: 1
soaks:
  - name: events
    servers:
      - name: broker
        run: [redis-server, --bind, 127.0.0.1, --port, "{port:broker}", --dir, "{dir}"]
        ready: {port: broker}
      - name: subscriber
        after: broker
        run: [/usr/bin/python3, subscriber.py, "{port:broker}"]
        ready: {log: subscribed}
    run: [/usr/bin/python3, load.py, --rate, "{rate}", "{port:broker}"]
    rate: 10
    health: "answered/s: {number}"
    longest_timeout: 30s
