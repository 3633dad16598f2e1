version: 1
finding: c-000000000000
story: a long queue makes each job slower
soak: jobs
event: pause worker
length_ms: 300000
health: 60
