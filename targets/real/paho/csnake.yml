# paho-gateway as README.md says, and: apt-get install mosquitto python3-paho-mqtt
version: 1
soaks:
  - name: sensors
    servers:
      - name: broker
        user: nobody
        run: [mosquitto, -c, "{dir}/conf"]
        files:
          conf: |
            listener {port:broker} 127.0.0.1
            allow_anonymous true
        ready: {log: running}
      - name: gateway
        run: [paho-gateway, "tcp://127.0.0.1:{port:broker}", "{port:sensors}", "1"]
        after: broker
        ready: {log: "connected to the broker"}
    run: [/usr/bin/python3, load.py, "{rate}", "{port:sensors}", "{port:broker}"]
    rate: 40
    health: "writes/s: {number}"
    longest_timeout: 90s
    events:
      - {name: bad link, slow: gateway, message: 4ms, length: 2s, then: {reset: gateway, when: during, after: 1s, length: 1s}, repeat: 12, every: 5130ms}
