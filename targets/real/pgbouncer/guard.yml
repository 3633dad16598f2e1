version: 1
finding: c-000000000000
story: each request holds one connection and waits for a second
soak: shop
event: pause pool
length_ms: 3000
health: 30
