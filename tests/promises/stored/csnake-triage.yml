# Decisions about findings: `csnake triage` adds, changes and removes them, one a line. Your comments stay.
version: 1
findings:
  - {id: c-a80f0daa87b9, state: expected, reason: "Customers ask again"}
  - {id: c-d185ade5ee0e, state: accepted, reason: "Back-off comes with 2.4: see \"relay\" #12", owner: "relay-team", expires: 2099-01-31}
