version: 1
system: blockstore
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: HDFS-17661
    story: >-
      The name node keeps its name space locked while it recovers the leases of vanished writers. Block reports of the
      data nodes time out meanwhile; a data node whose report failed refuses new replicas; a stream group that loses a
      pipeline rolls all of its streams and leaves the old files to lease recovery.
    hops:
      - {kind: delay, at: [LEASE_RECOVERY_LOOP], limits: [LEASE_TIMEOUT], function: "blockstore::NameNode::RecoverLeases"}
      - {kind: throw, at: [IBR_RPC_ERROR], limits: [RPC_TIMEOUT], function: "blockstore::NameNodeStub::ReportBlocks"}
      - {kind: throw, at: [PIPELINE_ERROR], function: "blockstore::FileWriter::Send"}
    tests:
      "LEASE_RECOVERY_LOOP->IBR_RPC_ERROR": [CrashedWriter.OpenFilesAreRecovered]
      "IBR_RPC_ERROR->PIPELINE_ERROR": [BusyStreams.TakeRecordsBetweenHeartbeats, PromptReports.ASlowAndTwoFastWritersAreReportedSoon]
      "PIPELINE_ERROR->LEASE_RECOVERY_LOOP": [LongLivedStreams.OutliveTheLeaseTimeout]
    needs:
      - "many files with expired leases, and an RPC time-out of data nodes that is shorter than one recovery pass"
      - "fence_unreported, and a heartbeat interval long enough for a write to meet the fence"
      - "stream groups of several streams, no other target for the pipeline, a lease time-out shorter than the outage"
  - id: HDFS-17780
    story: >-
      The name node is slow in applying the entries of a block report. The report times out; its entries go back with
      their old age, so the report interval does not hold them any more: they are sent again with the next heartbeat,
      together with what came in between, and all of it is applied once more.
    hops:
      - {kind: delay, at: [IBR_APPLY_LOOP], function: "blockstore::NameNode::ApplyReport"}
      - {kind: throw, at: [IBR_RPC_ERROR], limits: [RPC_TIMEOUT], function: "blockstore::NameNodeStub::ReportBlocks"}
    tests:
      "IBR_APPLY_LOOP->IBR_RPC_ERROR": [PromptReports.ASlowAndTwoFastWritersAreReportedSoon]
      "IBR_RPC_ERROR->IBR_APPLY_LOOP": [ThrottledReports.ManyBlocksTravelInOneReport]
    needs:
      - "an RPC time-out of data nodes that is shorter than applying a report (in the first test 100 ms)"
      - "a report interval, so that many entries travel together (in the second test 120 ms)"
  - id: HDFS-17660
    story: >-
      Data nodes cache and delete blocks on the thread that sends heartbeats. A busy node looks stale; replicas that
      only stale nodes have do not count when a file is closed, so the client discards the file and writes it again,
      which makes more blocks to delete and to cache.
    hops:
      - {kind: delay, at: [COMMAND_LOOP], function: "blockstore::DataNode::ExecuteCommands"}
      - {kind: negation, at: [IS_STALE], limits: [IS_STALE, STALE_AFTER], function: "blockstore::NameNode::CheckReplicas"}
      - {kind: throw, at: [COMPLETE_ERROR], function: "blockstore::FileWriter::Close"}
    tests:
      "COMMAND_LOOP->IS_STALE": [HotFile.IsCachedWhileOthersWrite]
      "IS_STALE->COMPLETE_ERROR": [CachedWrites.NewBlocksGoToTheCache, CachedWrites.AReplacedFileLeavesTheCache]
      "COMPLETE_ERROR->COMMAND_LOOP": [CachedWrites.NewBlocksGoToTheCache, CachedWrites.AReplacedFileLeavesTheCache]
    needs:
      - "a stale interval that is shorter than caching what one heartbeat brings"
      - "files whose only fresh replicas are on the busy node (replication 1, or all nodes busy)"
      - "cached files of several blocks that are written again as a whole"
  - id: HDFS-17838
    story: >-
      A data node deletes replicas on the thread that sends heartbeats. While it has many to delete it is given up. When it
      comes back it refuses new replicas until it has reported what it has; writers whose pipeline it is in fail, and what they
      have written so far is deleted.
    hops:
      - {kind: delay, at: [DELETION_LOOP], function: "blockstore::DataNode::DeleteReplicas"}
      - {kind: negation, at: [DATANODE_TIMEOUT], limits: [DATANODE_TIMEOUT, DEAD_AFTER], function: "blockstore::NameNode::CheckNodes"}
      - {kind: throw, at: [PIPELINE_ERROR], function: "blockstore::FileWriter::Send"}
    tests:
      "DELETION_LOOP->DATANODE_TIMEOUT": [DeletedFiles.MakeRoomForNewOnes]
      "DATANODE_TIMEOUT->PIPELINE_ERROR": [KnownNodes.TakeBlocksInTurn]
      "PIPELINE_ERROR->DELETION_LOOP": [WriteRead.WhatWasWrittenIsRead]
    needs:
      - "a node that is given up sooner than it has deleted what one heartbeat brings (in the first test 150 ms)"
      - "reports that take long: a report interval, or many blocks (the second test has an interval of 80 ms)"
      - "writes that are given up as a whole, so that there is much to delete"
  - id: HDFS-17662
    story: >-
      Recovering the last block of a file takes a data node so long that the name node asks for it again. The first recovery is
      superseded then and not accepted. The node asks for another one at once, which supersedes the second while that runs.
    hops:
      - {kind: delay, at: [BLOCK_RECOVERY_LOOP], function: "blockstore::DataNode::RecoverBlocks"}
      - {kind: throw, at: [RECOVERY_ERROR], limits: [RECOVERY_RETRY], function: "blockstore::NameNodeStub::CommitRecovery"}
    tests:
      "BLOCK_RECOVERY_LOOP->RECOVERY_ERROR": [CrashedWriter.OpenFilesAreRecovered]
      "RECOVERY_ERROR->BLOCK_RECOVERY_LOOP": [CrashedWriter.ItsLastBlockIsFinished]
    needs:
      - "recovery_retry shorter than what a node has to recover (in the first test 100 ms and ten files)"
      - "replication_attempts that do not end it"
  - id: HDFS-17782
    story: >-
      Block reports and heartbeats share a connection. Copies of replicas are late, so the whole batch is sent and reported
      again. While the name node applies that, heartbeats wait, and the node is given up; what it had is copied once more.
    hops:
      - {kind: delay, at: [TRANSFER_LOOP], function: "blockstore::TransferQueue::Run"}
      - {kind: throw, at: [TRANSFER_LATE, TRANSFER_REFUSED], limits: [TRANSFER_LATE], function: "blockstore::TransferQueue::Send"}
      - {kind: delay, at: [IBR_APPLY_LOOP], function: "blockstore::NameNode::ApplyReport"}
      - {kind: negation, at: [DATANODE_TIMEOUT], limits: [DATANODE_TIMEOUT, DEAD_AFTER], function: "blockstore::NameNode::CheckNodes"}
    tests:
      "TRANSFER_LOOP->TRANSFER_LATE": [HurriedNode.HandsOverItsReplicasInTime]
      "TRANSFER_LATE->IBR_APPLY_LOOP": [LeavingNode.HandsOverItsReplicas]
      "IBR_APPLY_LOOP->DATANODE_TIMEOUT": [OneConnection.CarriesReportsBetweenHeartbeats]
      "DATANODE_TIMEOUT->TRANSFER_LOOP": [KnownNodes.TakeBlocksInTurn, WriteRead.WhatWasWrittenIsRead]
    needs:
      - "one_connection, and a node that is given up sooner than its report is applied (in the third test 150 ms)"
      - "a transfer time-out shorter than a batch of copies (in the first test 120 ms)"
      - "replicas of the lost node elsewhere, and a node that can take copies"
  - id: full-report-storm
    story: >-
      Block reports and heartbeats share a connection. While the name node applies a report, heartbeats wait, and the node is
      given up. When it is back it reports all that it has, and is given up for that.
    hops:
      - {kind: delay, at: [IBR_APPLY_LOOP], function: "blockstore::NameNode::ApplyReport"}
      - {kind: negation, at: [DATANODE_TIMEOUT], limits: [DATANODE_TIMEOUT, DEAD_AFTER], function: "blockstore::NameNode::CheckNodes"}
    tests:
      "IBR_APPLY_LOOP->DATANODE_TIMEOUT": [OneConnection.CarriesReportsBetweenHeartbeats]
      "DATANODE_TIMEOUT->IBR_APPLY_LOOP": [KnownNodes.TakeBlocksInTurn, CachedWrites.NewBlocksGoToTheCache]
    needs:
      - "one_connection, and so many blocks on a node that a report of all of them takes longer than dead_after"
  - id: HDFS-17837
    story: >-
      Blocks are written slowly. Writers give up and begin anew, while what they gave up is still being written. Its recovery
      finds that and reports the replica as doubtful, which the name node refuses for an open file. A node whose reports are
      refused takes no new replicas, so pipelines fail and what they had is written once more.
    hops:
      - {kind: delay, at: [PACKET_LOOP], function: "blockstore::DataNode::Receive"}
      - {kind: throw, at: [RECOVERY_BUSY], limits: [LEASE_TIMEOUT], function: "blockstore::DataNode::RecoverBlock"}
      - {kind: throw, at: [IBR_RPC_ERROR], function: "blockstore::NameNodeStub::ReportBlocks"}
      - {kind: throw, at: [PIPELINE_ERROR], limits: [RPC_TIMEOUT], function: "blockstore::FileWriter::Send"}
    tests:
      "PACKET_LOOP->RECOVERY_BUSY": [CrashedWriter.ItsLargeBlockIsFinished]
      "RECOVERY_BUSY->IBR_RPC_ERROR": [CrashedWriter.OpenFilesAreRecovered]
      "IBR_RPC_ERROR->PIPELINE_ERROR": [BusyStreams.TakeRecordsBetweenHeartbeats, PromptReports.ASlowAndTwoFastWritersAreReportedSoon]
      "PIPELINE_ERROR->PACKET_LOOP": [WriteRead.WhatWasWrittenIsRead]
    needs:
      - "a lease time-out shorter than the writing of a block (in the first test 120 ms)"
      - "fence_unreported, and a heartbeat interval long enough for a write to meet the fence"
      - "blocks of many packets, and writers that do not give up"
  - id: HDFS-17836
    story: >-
      The edit log is slow, so the other name node of the pair takes over. It refuses reports of nodes that have not registered
      with it. They register and report all that they have, and all of that has to get into the edit log.
    hops:
      - {kind: delay, at: [EDIT_FLUSH_LOOP], function: "blockstore::EditLog::FlushLoop"}
      - {kind: throw, at: [IBR_RPC_ERROR], limits: [FAILOVER_AFTER], function: "blockstore::NameNodeStub::ReportBlocks"}
    tests:
      "EDIT_FLUSH_LOOP->IBR_RPC_ERROR": [NameNodePair.StaysWithOneThatKeepsUp]
      "IBR_RPC_ERROR->EDIT_FLUSH_LOOP": [LargeNode.ReportsOnlyWhatIsNew]
    needs:
      - "failover_after shorter than writing what the nodes have to the edit log (in the first test 100 ms, and few blocks)"
      - "nodes with many blocks (the second test has 40, and would wait 3 s)"
  - id: give-up-storm
    story: >-
      Block reports and heartbeats share a connection. Node checks keep the name space locked, so a node whose report waits for it
      is given up. That goes through all of its blocks within the next check, with the name space locked.
    hops:
      - {kind: negation, at: [DATANODE_TIMEOUT], limits: [DATANODE_TIMEOUT, DEAD_AFTER], function: "blockstore::NameNode::CheckNodes"}
      - {kind: delay, at: [NODE_CHECK_LOOP], work: [GIVE_UP_LOOP], function: "blockstore::NameNode::CheckNodes"}
    tests:  # The first by GIVE_UP_LOOP, which then holds up the check.
      "DATANODE_TIMEOUT->NODE_CHECK_LOOP": [LeavingNode.GetsNoNewBlocks, KnownNodes.TakeBlocksInTurn]
      "NODE_CHECK_LOOP->DATANODE_TIMEOUT": [OneConnection.CarriesReportsBetweenHeartbeats]
    needs:
      - "one_connection, and a node that is given up sooner than the blocks of another one are gone through"
  - id: allocation-storm
    story: >-
      A data node deletes replicas on the thread that sends heartbeats, and is given up. Going through all its blocks keeps the
      name space locked, so clients get no blocks in time. What they had written of their files is deleted.
    hops:
      - {kind: delay, at: [DELETION_LOOP], function: "blockstore::DataNode::DeleteReplicas"}
      - {kind: delay, at: [NODE_CHECK_LOOP], work: [GIVE_UP_LOOP], limits: [DATANODE_TIMEOUT, DEAD_AFTER], function: "blockstore::NameNode::CheckNodes"}
      - {kind: throw, at: [ALLOC_ERROR], limits: [RPC_TIMEOUT], function: "blockstore::NameNodeStub::AddBlock"}
    tests:  # The first by GIVE_UP_LOOP, which then holds up the check.
      "DELETION_LOOP->NODE_CHECK_LOOP": [DeletedFiles.MakeRoomForNewOnes]
      "NODE_CHECK_LOOP->ALLOC_ERROR": [WideCluster.BlocksAreSpreadOverAllNodes, OneConnection.CarriesReportsBetweenHeartbeats]
      "ALLOC_ERROR->DELETION_LOOP": [AsyncWrites.AFailedDiskIsRoutedAround]
    needs:
      - "a node that is given up sooner than it has deleted what one heartbeat brings (in the first test 150 ms)"
      - "nodes with so many blocks that going through them takes longer than clients wait for one"
      - "files that are given up as a whole"
unplanted:
  - id: reconnect-storm
    story: >-
      Whoever connects has all connections of the name node looked after, and the next one waits meanwhile. While that is slow calls of
      nodes that have just connected time out, and they connect again, with every heartbeat and report.
    hops:
      - {kind: delay, at: [VISIT_LOOP], function: "blockstore::RpcServer::VisitConnections"}
      - {kind: throw, at: [IBR_RPC_ERROR], limits: [RPC_TIMEOUT], function: "blockstore::NameNodeStub::ReportBlocks"}
    needs:
      - "a time-out shorter than looking after all connections a few times"
      - "many nodes that have to connect at the same time, once"
  - id: recovery-duel
    story: >-
      A recovery is not accepted because another one superseded it. The node asks for a new one at once, which supersedes
      the other one's, which asks for a new one: without any delay, thousands of times a second.
    hops:
      - {kind: throw, at: [RECOVERY_ERROR], function: "blockstore::NameNodeStub::CommitRecovery"}
    needs:
      - "two recoveries of one block that overlap once"
      - "replication_attempts that do not end it"
decoys:
  - id: flush-modes
    story: "A slow disk makes writes fail, and a failed flush makes the node flush everything again."
    reason: >-
      Only synchronous writes wait for the flusher and can fail because it is slow; only asynchronous writes flush
      everything again. The branch on request.mode stands right before the throw.
    hops:
      - {kind: delay, at: [FLUSH_LOOP], function: "blockstore::Flusher::FlushLoop"}
      - {kind: throw, at: [FLUSH_ERROR], function: "blockstore::DataNode::Persist"}
    tests:
      "FLUSH_LOOP->FLUSH_ERROR": [SyncWrites.WaitForTheDisk]
      "FLUSH_ERROR->FLUSH_LOOP": [AsyncWrites.ReturnBeforeTheDiskHasThem]
  - id: scrub-replication
    story: >-
      Scrubbing blocks reads, an unreadable block becomes suspect, suspicion leads to a vote, and a vote without a
      suspect makes the nodes scrub all they have.
    reason: >-
      A slow read is an error only with options_.replication == 1; votes and scrubs on request exist only with
      options_.replication >= 3. No cluster has both, but no two neighbouring hops contradict each other.
    hops:
      - {kind: delay, at: [SCRUB_LOOP], function: "blockstore::ReplicaStore::Scrub"}
      - {kind: throw, at: [READ_ERROR], function: "blockstore::Client::ReadBlock"}
      - {kind: throw, at: [SUSPECT_ERROR, SUSPECT_RELAY], function: "blockstore::NameNode::Locate"}
      - {kind: throw, at: [VOTE_ERROR], function: "blockstore::Client::SettleSuspicion"}
    tests:
      "SCRUB_LOOP->READ_ERROR": [ScrubbedSole.IsReadWhileItIsScrubbed]
      "READ_ERROR->SUSPECT_ERROR": [SoleReader.ReadsTheOnlyReplica]
      "SUSPECT_ERROR->VOTE_ERROR": [TripleReader.ReadsAnyReplica]
      "VOTE_ERROR->SCRUB_LOOP": [TripleReader.OutvotesASuspicion]
  - id: transfer-once
    limited: true
    story: "Slow transfers miss their deadline, and a batch with a missed transfer is sent again."
    reason: >-
      A batch is sent again once (sent_again); after that the name node asks again, at most replication_attempts times
      and replication_retry apart.
    hops:
      - {kind: delay, at: [TRANSFER_LOOP], function: "blockstore::TransferQueue::Run"}
      - {kind: throw, at: [TRANSFER_LATE, TRANSFER_REFUSED], function: "blockstore::TransferQueue::Send"}
    tests:
      "TRANSFER_LOOP->TRANSFER_LATE": [HurriedNode.HandsOverItsReplicasInTime]
      "TRANSFER_LATE->TRANSFER_LOOP": [LeavingNode.HandsOverItsReplicas]
  - id: node-check-duration
    story: "Slow node checks make allocations fail, and after a failed allocation there are more node checks."
    reason: >-
      Node checks are periodic: there are more only because the client pauses and the run lasts longer. Their rate
      does not rise.
    hops:
      - {kind: delay, at: [NODE_CHECK_LOOP], function: "blockstore::NameNode::CheckNodes"}
      - {kind: throw, at: [ALLOC_ERROR], function: "blockstore::NameNodeStub::AddBlock"}
    tests:
      "NODE_CHECK_LOOP->ALLOC_ERROR": [WideCluster.BlocksAreSpreadOverAllNodes]
      "ALLOC_ERROR->NODE_CHECK_LOOP": [QuietCluster.SmallFilesAreWrittenQuickly]
