# The csnake.yml of `./dev demo`. The client's timeout is 200 ms, so a short observation is enough.
version: 1
project: {name: retry-storm, include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/service_test}
soaks:
  - name: steady
    run: [build/load, "6"]
    warmup: 1s
    health: "answers/s: {number}"
    longest_timeout: 3s
    horizon: 20s
