# Mosquitto 2.1.2 from its source, and: apt-get install python3-paho-mqtt
version: 1
soaks:
  - name: bridged
    servers:
      - name: remote
        user: nobody
        run: [mosquitto, -c, "{dir}/conf"]
        files:
          conf: |
            listener {port:remote} 127.0.0.1
            max_inflight_messages 1
            allow_anonymous true
        ready: {log: running}
      - name: bridge
        user: nobody
        run: [mosquitto, -c, "{dir}/conf"]
        files:
          conf: |
            listener {port:bridge} 127.0.0.1
            allow_anonymous true
            connection up
            address 127.0.0.1:{port:remote}
            topic sensors/# in 1
        after: remote
        ready: {log: running}
    run: [/usr/bin/python3, load.py, "{rate}", "{port:remote}", "{port:bridge}"]
    rate: 5
    health: "writes/s: {number}"
    longest_timeout: 90s
