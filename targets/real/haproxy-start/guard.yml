version: 1
finding: c-000000000000
story: the proxy started without its back end
soak: proxied
event: reverse_restart all
length_ms: 18000
health: 10
