# Ordinary soaks of Debian's servers with their default time-outs, for docs/results.md#on-which-real-servers-has-it-run.
#   apt-get install haproxy nginx-light unbound kea-dhcp4-server mosquitto python3
version: 1
soaks:
  - name: haproxy
    servers:
      - name: web
        files: {conf: {template: web.conf}}
        run: [/usr/sbin/nginx, -p, "{dir}", -e, stderr, -c, conf]
        ready: {port: web}
      - name: proxy
        files:
          conf: |
            defaults
              mode http
              timeout connect 5000
              timeout client 50000
              timeout server 50000
            listen site
              bind 127.0.0.1:{port:proxy}
              server web 127.0.0.1:{port:web} check maxconn 32
        run: [/usr/sbin/haproxy, -db, -f, "{dir}/conf"]
        ready: {port: proxy}
    run: [/usr/bin/python3, load.py, http, "{rate}", "{port:proxy}"]
    rate: 100
    health: "answers/s: {number}"

  - name: nginx
    servers:
      - name: web
        files: {conf: {template: web.conf}}
        run: [/usr/sbin/nginx, -p, "{dir}", -e, stderr, -c, conf]
        ready: {port: web}
      - name: front
        files:
          conf: |
            daemon off; pid pid; events { worker_connections 768; }
            http { access_log off; upstream web { server 127.0.0.1:{port:web}; keepalive 32; }
                   server { listen 127.0.0.1:{port:front};
                            location / { proxy_pass http://web; proxy_http_version 1.1; proxy_set_header Connection ""; } } }
        run: [/usr/sbin/nginx, -p, "{dir}", -e, stderr, -c, conf]
        ready: {port: front}
    run: [/usr/bin/python3, load.py, http, "{rate}", "{port:front}"]
    rate: 100
    health: "answers/s: {number}"

  - name: unbound
    servers:
      - name: zone
        files:
          conf: |
            server: interface: 127.0.0.1@{port:zone} username: "" chroot: "" pidfile: "" use-syslog: no
              local-zone: "example." redirect local-data: "example. A 127.0.0.9"
        run: [/usr/sbin/unbound, -d, -c, "{dir}/conf"]
        ready: {log: start of service}
      - name: resolver
        files:
          conf: |
            server: interface: 127.0.0.1@{port:resolver} username: "" chroot: "" pidfile: "" use-syslog: no
              module-config: iterator do-not-query-localhost: no outgoing-interface: 127.0.0.1 do-ip6: no
            forward-zone: name: "." forward-addr: 127.0.0.1@{port:zone}
        run: [/usr/sbin/unbound, -d, -c, "{dir}/conf"]
        ready: {log: start of service}
    run: [/usr/bin/python3, load.py, dns, "{rate}", "{port:resolver}"]
    rate: 100
    health: "answers/s: {number}"

  - name: kea
    servers:
      - name: dhcp
        env: {KEA_PIDFILE_DIR: "{dir}", KEA_LOCKFILE_DIR: "{dir}", KEA_DHCP_DATA_DIR: "{dir}"}
        files:
          conf: |
            {"Dhcp4": {"interfaces-config": {"interfaces": ["lo/127.0.0.1"], "dhcp-socket-type": "udp"},
                       "lease-database": {"type": "memfile", "name": "{dir}/leases"},
                       "subnet4": [{"subnet": "127.0.0.0/8", "pools": [{"pool": "127.1.0.1 - 127.1.255.254"}]}]}}
        run: [/usr/sbin/kea-dhcp4, -c, "{dir}/conf", -p, "{port:dhcp}", -P, "{port:relay}"]
        ready: {log: DHCP4_STARTED}
    run: [/usr/bin/python3, load.py, dhcp, "{rate}", "{port:dhcp}", "{port:relay}"]
    rate: 50
    health: "answers/s: {number}"

  - name: mosquitto
    servers:
      - name: centre
        user: nobody
        files: {conf: "listener {port:centre} 127.0.0.1\nallow_anonymous true\npersistence true\npersistence_location {dir}/\n"}
        run: [/usr/sbin/mosquitto, -c, "{dir}/conf"]
        ready: {port: centre}
      - name: edge
        user: nobody
        after: centre
        files:
          conf: |
            listener {port:edge} 127.0.0.1
            allow_anonymous true
            persistence true
            persistence_location {dir}/
            connection up
            address 127.0.0.1:{port:centre}
            topic t out 1
        run: [/usr/sbin/mosquitto, -c, "{dir}/conf"]
        ready: {port: edge}
    run: [/usr/bin/python3, load.py, mqtt, "{rate}", "{port:edge}", "{port:centre}"]
    rate: 100
    health: "answers/s: {number}"
