version: 1
project: {name: regionkv, root: ., include: ["src/**"]}
tests:
  - {adapter: catch2, binary: build/regionkv_test}
soaks:
  - {name: mixed, run: [build/soak], health: "ops/s: {number}"}
  - name: replicated
    run: [build/soak, --servers, "1", --regions, "2", --batches, "160", --batch, "3", --peers, "1", --tail-timeout-ms, "60", --log-append-us, "700"]
    health: "ops/s: {number}"
  - name: small-memstores
    run: [build/soak, --batches, "50", --batch, "16", --flush-size, "20", --blocking-size, "60", --flush-cell-us, "1000"]
    health: "ops/s: {number}"
  - name: favored-nodes
    run: [build/soak, --servers, "4", --tables, "6", --regions, "12", --new-table-s, "5", --favored-nodes, "1", --balance-ms, "20",
          --assign-timeout-ms, "50", --region-open-us, "5000"]
    health: "ops/s: {number}"
  - name: ordinary
    run: [build/soak, --ordinary, "{rate}"]
    rate: 50
    health: "ops/s: {number}"
