version: 1
finding: c-000000000000
story: the resolver shuns an upstream server that is back
soak: dns
event: pause upstream
length_ms: 240000
health: 20
