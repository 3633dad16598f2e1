version: 1
finding: c-000000000000
story: the subscriber waits for ever
soak: events
event: silent_loss all
length_ms: 0
health: 10
