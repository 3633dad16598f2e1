# ZooKeeper with three members, with the timeouts of its sample configuration.
version: 1
soaks:
  - name: cluster
    env: {CLASSPATH: "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar"}  # To test your own build, name its jars.
    servers:
      - name: m
        count: 3
        run: [java, org.apache.zookeeper.server.quorum.QuorumPeerMain, "{dir}/zoo.cfg"]
        files: {myid: "{index}", zoo.cfg: {template: zoo.cfg}}
        ready: {port: "{port}"}
    scales: {keys: 250}
    setup: [/usr/bin/python3, load.py, --prepare, --fill, "{keys}", --size, "20000", "{each:m:{port}}"]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --timeout, "2", --retries, "2", "{each:m:{port}}"]
    verify: [/usr/bin/python3, load.py, --verify, "{each:m:{port}}"]
    rate: 30
    health: "answered/s: {number}"
    signals: [{name: stalled, line: "stalled: {number}", at_most: 10}]
    roles:
      leader: [/usr/bin/python3, load.py, --leader, "{each:m:{name}={port}}"]
      follower: [/usr/bin/python3, load.py, --follower, "{each:m:{name}={port}}"]
    warmup: 10s
