version: 1
finding: c-000000000000
story: a full broker refuses the command that would empty it
soak: jobs
event: stop worker
length_ms: 480000
health: 30
