# The tests of nng's request and survey protocols. Each program lists its own tests.
version: 1
project: {name: nng, include: ["src/**"], exclude: ["src/testing/**", "src/**_test.c"]}
tests:
  - adapter: list
    name: req
    list: [build/src/sp/protocol/reqrep0/req_test, --list]
    match: "^  (.*)"
    run: [build/src/sp/protocol/reqrep0/req_test, --no-exec, "{test}"]
  - adapter: list
    name: rep
    list: [build/src/sp/protocol/reqrep0/rep_test, --list]
    match: "^  (.*)"
    run: [build/src/sp/protocol/reqrep0/rep_test, --no-exec, "{test}"]
  - adapter: list
    name: survey
    list: [build/src/sp/protocol/survey0/survey_test, --list]
    match: "^  (.*)"
    run: [build/src/sp/protocol/survey0/survey_test, --no-exec, "{test}"]
  - adapter: list
    name: respond
    list: [build/src/sp/protocol/survey0/respond_test, --list]
    match: "^  (.*)"
    run: [build/src/sp/protocol/survey0/respond_test, --no-exec, "{test}"]
  - adapter: list
    name: reconnect
    list: [build/src/core/reconnect_test, --list]
    match: "^  (.*)"
    run: [build/src/core/reconnect_test, --no-exec, "{test}"]
