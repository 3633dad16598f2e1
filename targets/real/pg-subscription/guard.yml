version: 1
finding: c-000000000000
story: the subscription stays disabled
soak: logical
event: full_disk db2
length_ms: 6000
health: 20
