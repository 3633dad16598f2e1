version: 1
project: {name: shop, include: ["src/**"]}
tests:
  - {adapter: command, name: answers, run: [./shop, answers], binary: shop}
  - {adapter: command, name: few, run: [./shop, few], binary: shop}
soaks:
  - {name: customers, run: [./shop], warmup: 1s, health: "ops/s: {number}", conditions: []}
