version: 1
finding: c-000000000000
story: a filer misses the files of its absence
soak: filers
event: stop filer2
length_ms: 180000
health: 10
