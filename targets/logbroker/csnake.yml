version: 1
project: {name: logbroker, root: ., include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/logbroker_test}
soaks:
  - {name: mixed, run: [build/soak], health: "ops/s: {number}"}
  - name: short-timeouts
    run: [build/soak, --rate=500, --partitions=2, --append-us=1000, --request-timeout-ms=400, --retries=5]
    health: "ops/s: {number}"
  - name: five-replicas
    run: [build/soak, --rate=200, --brokers=5, --replication=5, --acks-all=1, --min-in-sync=3, --cached-records=100,
          --cold-read-us=700, --replica-fetch-records=40, --replica-lag-max-ms=500, --resync-records=400, --retries=2]
    health: "ops/s: {number}"
  - name: slow-consumers
    run: [build/soak, --rate=400, --partitions=2, --consumers=2, --handler-us=2500, --session-timeout-ms=500,
          --join-window-ms=1000, --max-poll-records=400]
    health: "ops/s: {number}"
  - name: slow-reads
    run: [build/soak, --rate=200, --partitions=2, --consumers=2, --read-us=2500, --session-timeout-ms=500,
          --join-window-ms=1000, --max-poll-records=400, --fetch-timeout-ms=10000]
    health: "ops/s: {number}"
  - name: ordinary
    run: [build/soak, "--ordinary={rate}"]
    rate: 400
    health: "ops/s: {number}"
