# micromamba install -c conda-forge seaweedfs=4.18
version: 1
soaks:
  - name: filers
    env: {HOME: "{dir}"}
    servers:
      - name: master
        run: [weed, master, -ip=127.0.0.1, "-port={port:master}", "-port.grpc={port:grpc}", "-mdir={dir}", -peers=none, -telemetry=false]
        ready: {port: master}
        auto_events: []
      - name: volume
        run: [weed, volume, -ip=127.0.0.1, "-port={port:volume}", "-port.grpc={port:volume_grpc}", "-dir={dir}", -preStopSeconds=1, &master "-master=127.0.0.1:{port:master}.{port:grpc}"]
        after: master
        ready: {port: volume}
        auto_events: []
      - name: filer
        count: 2
        run: [weed, filer, -ip=127.0.0.1, "-port={port}", "-port.grpc={port:grpc{index}}", "-defaultStoreDir={dir}", "-localSocket={dir}/socket", *master]
        after: [volume, filer1]
        ready: {port: "{port}"}
    setup: [/usr/bin/python3, load.py, --prepare, --fill, "10", "{each:filer:{port}}"]
    run: [/usr/bin/python3, load.py, --rate, "{rate}", --retries, "2", --spread, "10", "{each:filer:{port}}"]
    verify: [/usr/bin/python3, load.py, --verify, "{each:filer:{port}}"]
    rate: 10
    health: "answered/s: {number}"
    warmup: 5s
