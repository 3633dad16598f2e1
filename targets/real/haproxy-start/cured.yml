# apt-get install haproxy python3
version: 1
soaks:
  - name: proxied
    limits: {new_address: "That is the case haproxy."}
    servers:
      - name: app
        run: [/usr/bin/python3, -m, http.server, --bind, 127.0.0.1, --directory, "{dir}", "{port:app}"]
        ready: {port: app}
      - name: proxy
        after: app
        files: {haproxy.cfg: {template: haproxy.cfg}}
        run: [/usr/sbin/haproxy, -db, -f, "{dir}/haproxy.cfg"]
        env: {OPTIONS: "init-addr libc,none resolvers dns"}
        ready: {port: proxy}
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", "{port:proxy}"]
    rate: 10
    health: "answered/s: {number}"
    longest_timeout: 10s
