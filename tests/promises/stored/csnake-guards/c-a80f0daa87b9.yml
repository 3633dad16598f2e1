# A cascade that must not come back. `csnake guard --run` this file: 0: the system recovers; 1: it stays down again.
version: 1
finding: c-a80f0daa87b9
story: delay in Serve -> error return in Await without end
soak: customers
fault: delay
at: "Serve (src/shop.cc): while (true) {"
length_ms: 461
health: 300
