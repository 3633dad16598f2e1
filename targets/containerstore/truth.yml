version: 1
system: containerstore
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: HDDS-13020
    story: >-
      The storage container manager is slow in working through its queue of container reports. The queue fills up, so
      the event queue has no room for the next report; it is refused, and because nobody knows what was in it, the node is
      asked for a full report. That one is much longer than what was refused, so there is more to work through.
    hops:
      - {kind: delay, at: [REPORT_QUEUE], function: "containerstore::ContainerReportExecutor::ProcessNext"}
      - {kind: negation, at: [REPORT_DISPATCH], limits: [REPORT_DISPATCH, REPORT_QUEUE_LIMIT], function: "containerstore::Scm::DispatchContainerReport"}
    tests:
      "REPORT_QUEUE->REPORT_DISPATCH": [BusyReports.ContainersAreClosedOneByOne]
      "REPORT_DISPATCH->REPORT_QUEUE": [LargeNodes.TellWhatIsNew]
    needs:
      - "a report queue that is shorter than what arrives while one full report is handled (in the first test 8 reports)"
      - "nodes with many containers (in the second test 40) that are busy enough to report with most heartbeats"
  - id: HDDS-11856-1
    story: >-
      A data node executes the commands of a heartbeat with its state locked, and members join a pipeline under the same
      lock. While there is much to do the leader of a new pipeline waits in vain, and the pipeline cannot be built. The
      manager finds it unhealthy and closes it: its members get commands to leave it and to close its containers, and
      commands to build the next one.
    hops:
      - {kind: delay, at: [HEARTBEAT_COMMANDS], function: "containerstore::DataNode::ExecuteCommands"}
      - {kind: error_return, at: [PIPELINE_ERROR], limits: [RPC_TIMEOUT], function: "containerstore::PipelineService::Create"}
      - {kind: negation, at: [PIPELINE_HEALTH], function: "containerstore::PipelineManager::OnReport"}
    tests:
      "HEARTBEAT_COMMANDS->PIPELINE_ERROR": [NewDisk.IsFilledWhilePipelinesAreReplaced]
      "PIPELINE_ERROR->PIPELINE_HEALTH": [Pipelines.AreReplacedWhenTheyAreClosed]
      "PIPELINE_HEALTH->HEARTBEAT_COMMANDS": [RoomyPipelines.SpreadObjectsOverTheirContainers]
    needs:
      - "a join time-out that is shorter than executing the commands of one heartbeat (in the first test 80 ms)"
      - "pipelines that come with several containers, or that are slow to close"
  - id: HDDS-11856-2
    story: >-
      A data node that is slow with its replication commands finds them expired when their turn comes. It takes that for a
      failure of the source and avoids it for a while, also where it builds pipelines: these fail. Their containers,
      which only some of the members have got and which nobody has written to, are closed and replicated: more
      replication commands.
    hops:
      - {kind: delay, at: [REPLICATION_COMMANDS], function: "containerstore::ReplicationSupervisor::RunNext"}
      - {kind: error_return, at: [REPLICATION_ERROR], limits: [REPLICATION_DEADLINE, REPLICATION_ERROR], function: "containerstore::ReplicationSupervisor::Copy"}
      - {kind: error_return, at: [PIPELINE_ERROR], limits: [PEER_RETRY_AFTER], function: "containerstore::PipelineService::Create"}
    tests:
      "REPLICATION_COMMANDS->REPLICATION_ERROR": [ReplacedDisks.AreFilledInTime]
      "REPLICATION_ERROR->PIPELINE_ERROR": [DamagedContainers.AreReplacedWhilePipelinesAre]
      "PIPELINE_ERROR->REPLICATION_COMMANDS": [RoomyReplacements.ComeWithTheirContainers]
    needs:
      - "a deadline for replication that is shorter than what waits for one node (in the first test 100 ms for 12 containers)"
      - "new pipelines while the source is avoided (peer_retry_after)"
      - "pipelines that come with several containers (in the third test 6)"
unplanted:
  - id: reconnect-storm
    story: >-
      Whoever connects has all connections of the SCM looked after, and the next one waits meanwhile. While that is slow heartbeats of
      nodes that have just connected time out, and they connect again.
    hops:
      - {kind: delay, at: [VISIT_LOOP], function: "containerstore::RpcServer::VisitConnections"}
      - {kind: error_return, at: [RPC_LOST], limits: [RPC_TIMEOUT], function: "containerstore::ReceiveFrame"}
    needs:
      - "a time-out shorter than looking after all connections a few times"
      - "many nodes that have to connect at the same time, once"
  - id: allocation-retries
    story: >-
      Allocations are slow, so clients give up and ask again. The SCM still serves each request that was given up, one after the other, and
      the new ones come too late as well. The repaired build has this cycle too.
    hops:
      - {kind: delay, at: [ALLOCATE_LOOP], function: "containerstore::PipelineManager::Allocate"}
      - {kind: error_return, at: [ALLOC_ERROR], limits: [ALLOC_ATTEMPTS], function: "containerstore::Client::AskForContainer"}
    needs:
      - "a client time-out shorter than the queue of allocations, several attempts, and many clients"
decoys:
  - id: scan-kinds
    story: "Slow scans are too late, and a scan that fails makes the node scan everything again."
    reason: >-
      Only scans on demand have a deadline; only background scans begin anew. The branch on request.kind stands right
      before the error.
    hops:
      - {kind: delay, at: [SCAN_LOOP], function: "containerstore::ContainerScanner::ScanNext"}
      - {kind: error_return, at: [SCAN_ERROR], function: "containerstore::ContainerScanner::Check"}
    tests:
      "SCAN_LOOP->SCAN_ERROR": [ScansOnDemand.AreDoneInTime]
      "SCAN_ERROR->SCAN_LOOP": [Volume.IsScannedInTheBackground]
  - id: suspect-replicas
    story: >-
      Scans hold up reads, an unreadable container becomes suspect, a suspect container is not given out, and a reader that
      is refused has all its replicas scanned.
    reason: >-
      A slow read is an error only with options_.pipeline_size == 1; readers ask for scans only with
      options_.pipeline_size >= 3. No cluster has both, but no two neighbouring hops contradict each other.
    hops:
      - {kind: delay, at: [SCAN_LOOP], function: "containerstore::ContainerScanner::ScanNext"}
      - {kind: error_return, at: [READ_ERROR], function: "containerstore::Client::ReadFromAny"}
      - {kind: error_return, at: [LOCATE_ERROR], function: "containerstore::ContainerManager::Locate"}
    tests:
      "SCAN_LOOP->READ_ERROR": [SoleReplicas.AreReadWhileTheVolumeIsScanned]
      "READ_ERROR->LOCATE_ERROR": [SoleReplicas.AreReadAgainAndAgain]
      "LOCATE_ERROR->SCAN_LOOP": [ThreeReplicas.AreReadWhenOneIsScanned]
  - id: delete-once
    limited: true
    story: "Slow deletions are too late, and a batch with a late deletion is sent again."
    reason: "A batch is sent again once only (sent_again)."
    hops:
      - {kind: delay, at: [DELETE_LOOP], function: "containerstore::DataNode::DeleteBatch"}
      - {kind: error_return, at: [DELETE_LATE], function: "containerstore::DataNode::DeleteInTime"}
    tests:
      "DELETE_LOOP->DELETE_LATE": [HurriedDeletions.AreInTime]
      "DELETE_LATE->DELETE_LOOP": [Deletions.AreConfirmed]
  - id: health-check-duration
    story: "Slow health checks make allocations fail, and after a failed allocation there are more health checks."
    reason: >-
      Health checks are periodic: there are more only because the client pauses and the run lasts longer. Their rate does
      not rise.
    hops:
      - {kind: delay, at: [HEALTH_CHECK], function: "containerstore::NodeManager::CheckHealth"}
      - {kind: error_return, at: [ALLOC_ERROR], function: "containerstore::Client::AskForContainer"}
    tests:
      "HEALTH_CHECK->ALLOC_ERROR": [WideCluster.TakesObjectsFromSeveralWriters]
      "ALLOC_ERROR->HEALTH_CHECK": [QuietCluster.TakesAFewObjects]
