version: 1
finding: c-000000000000
story: acknowledged writes are lost
soak: durable
event: power_loss db
length_ms: 6000
health: 50
