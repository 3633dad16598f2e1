version: 1
project: {name: frontcache, root: ., include: ["src/**"]}
tests:
  - {adapter: gtest, binary: build/frontcache_test}
programs: [build/frontcache_db, build/frontcache_cache, build/frontcache_front_end]
soaks:
  - {name: mixed, run: [build/soak], health: "ops/s: {number}"}
  - name: feeds
    run: [build/soak, --load, feeds, --feed-attempts, "4"]
    health: "ops/s: {number}"
  - name: slow-reads
    run: [build/soak, --load, pages, --coalesce, "0", --read-us, "1000", --partial-pages, "{partial-pages}"]
    vary: {partial-pages: ["0", "1"]}
    health: "ops/s: {number}"
  - name: short-sessions
    run: [build/soak, --load, feeds, --keep-sessions, "0", --grant-us, "4000", --max-sessions, "{max-sessions}"]
    vary: {max-sessions: ["64", "10000"]}
    health: "ops/s: {number}"
  - name: followers
    run: [build/soak, --load, pages, --followers, "4"]
    health: "ops/s: {number}"
  - name: servers  # The fleet of `mixed` without build/soak. Its cache begins empty, and its health is that of one front-end.
    servers:
      - name: database
        run: [build/frontcache_db, --port, "{port:database}", --table, "{dir}/table"]
        ready: {port: database}
      - {name: cache, run: [build/frontcache_cache, --port, "{port:cache}"], ready: {port: cache}}
      - name: front-end-1
        run: &front-end [build/frontcache_front_end, --cache-port, "{port:cache}", --database-port, "{port:database}"]
        after: [database, cache]
      - {name: front-end-2, run: *front-end, after: [database, cache]}
    run: *front-end
    warmup: 6s
    health: {counter: "served in all: {number}"}
  - name: ordinary
    servers:
      - name: database
        run: [build/frontcache_db, --shipped, "1", --port, "{port:database}", --table, "{dir}/table"]
        ready: {port: database}
      - {name: cache, run: [build/frontcache_cache, --shipped, "1", --port, "{port:cache}"], ready: {port: cache}}
      - name: follower-1
        run: [build/frontcache_cache, --shipped, "1", --port, "{port:follower-1}", --cache-port, "{port:cache}"]
        after: cache
        ready: {port: follower-1}
      - name: follower-2
        run: [build/frontcache_cache, --shipped, "1", --port, "{port:follower-2}", --cache-port, "{port:cache}"]
        after: cache
        ready: {port: follower-2}
    run: [build/soak, --ordinary, "{rate}", --database-port, "{port:database}", --cache-port, "{port:cache}", --follower-port, "{port:follower-1}"]
    rate: 80
    health: "ops/s: {number}"
