version: 1
finding: c-000000000000
story: the proxy keeps the old address
soak: proxied
event: new_address app
length_ms: 6000
health: 10
