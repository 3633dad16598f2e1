version: 1
finding: c-000000000000
story: a bridge takes old packets for the answer to its CONNECT
soak: bridged
event: pause bridge
length_ms: 100000
health: 5
