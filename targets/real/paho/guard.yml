version: 1
finding: c-000000000000
story: a client resends a message that it has freed
soak: sensors
event: bad link
length_ms: 58430
health: 40
