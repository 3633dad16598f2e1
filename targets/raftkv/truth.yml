version: 1
system: raftkv
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: YB-703
    story: >-
      Followers apply committed entries before they answer an append. While that is slow, the heartbeats behind it wait,
      the follower's election timer runs out and it deposes the leader. A deposed leader cannot say what becomes of the
      writes that it took, so the clients send them again as new ones, all at the same time: there is more to apply,
      in one piece.
    hops:
      - {kind: delay, at: [APPLY_LOOP], function: "raftkv::Raft::ApplyCommitted"}
      - {kind: detector, at: [ELECTION_TIMEOUT], limits: [ELECTION_TIMEOUT], function: "raftkv::Raft::Tick"}
      - {kind: error_return, at: [WRITE_LOST], function: "raftkv::Raft::Await"}
    tests:
      "APPLY_LOOP->ELECTION_TIMEOUT": [SteadyWriter.FindsItsWritesOnAllNodes]
      "ELECTION_TIMEOUT->WRITE_LOST": [BusyWriters.AllGetOn]
      "WRITE_LOST->APPLY_LOOP": [LargeBatches.AreVisibleAsAWhole]
    needs:
      - "an election time-out that is shorter than applying what all clients have in flight"
      - "many writers at once, so that some are under way when the leader is deposed"
      - "large batches, which are sent again as a whole and without a pause"
  - id: YB-256
    story: >-
      Heartbeats, appends, votes and writes share one bounded queue. While a follower is slow to store entries the queue
      fills and refuses with -EAGAIN, heartbeats too; the leader leaves a peer that refused alone for a while, and the
      peer's election timer runs out. The new leader knows no acknowledgement but those that reached everybody, and sends
      all entries since then again, to all.
    hops:
      - {kind: delay, at: [STORE_LOOP, STORE_CALL], function: "raftkv::Raft::StoreEntries"}
      - {kind: error_return, at: [QUEUE_FULL], limits: [QUEUE_FULL], function: "put_locked"}
      - {kind: detector, at: [ELECTION_TIMEOUT], limits: [ELECTION_TIMEOUT], function: "raftkv::Raft::Tick"}
    tests:
      "STORE_LOOP->QUEUE_FULL": [ShortQueue.IsLongEnoughForOneWriter]
      "QUEUE_FULL->ELECTION_TIMEOUT": [QuietCluster.IsReadyWhenWorkComes]
      "ELECTION_TIMEOUT->STORE_LOOP": [OneNodeDown.TheOthersGoOn]
    needs:
      - "a short queue, and an RPC time-out after which the leader asks again while the old request still waits"
      - "a pause after a refusal (busy_pause_ms) that is longer than the election time-out"
      - "many entries that not all nodes are known to have, because one is down or slow"
  - id: NEBULA-1769
    story: >-
      While a snapshot is sent the peer gets no heartbeats, and its chunks do not count as a sign of life. A transfer
      that takes longer than the election time-out makes the receiver a candidate, which raises the term: the leader
      steps down, the transfer is aborted, and the next leader begins with the first chunk, to all who need one, over
      the same link.
    hops:
      - {kind: delay, at: [SNAPSHOT_LOOP], function: "raftkv::Replicator::SendSnapshot"}
      - {kind: detector, at: [ELECTION_TIMEOUT], limits: [ELECTION_TIMEOUT], function: "raftkv::Raft::Tick"}
      - {kind: error_return, at: [SNAPSHOT_ABORTED], function: "raftkv::Replicator::SendSnapshot"}
    tests:
      "SNAPSHOT_LOOP->ELECTION_TIMEOUT": [EmptyNode.CatchesUpWithASnapshot]
      "ELECTION_TIMEOUT->SNAPSHOT_ABORTED": [HalfWay.TheRestFollows]
      "SNAPSHOT_ABORTED->SNAPSHOT_LOOP": [HalfWay.TheRestFollows]
    needs:
      - "a node that needs a snapshot, and an election time-out that one slowed transfer, or two at a time, exceed"
      - "a transfer that is well under way when the term changes"
unplanted:
  - id: reconnect-storm
    story: >-
      Whoever connects has all connections of the node looked after, and nobody gets an answer meanwhile. While that is slow the
      leader's appends time out, a follower's election timer runs out, and the next leader and all clients connect anew.
    hops:
      - {kind: delay, at: [VISIT_LOOP], function: "raftkv::Server::VisitConnections"}
      - {kind: detector, at: [ELECTION_TIMEOUT], function: "raftkv::Raft::Tick"}
    needs:
      - "time-outs shorter than looking after all connections a few times"
      - "many clients, which connect again when they got no answer in time"
decoys:
  - id: prevote-verify
    story: >-
      Comparing the log with its checksums stalls a node, its election timer runs out, and a leader that was deposed
      compares its log.
    reason: >-
      The lock is kept while comparing only with options_.pre_vote, and then the others, who hear the leader, refuse and
      nobody is deposed. Without pre-vote the lock is released and nothing stalls.
    hops:
      - {kind: delay, at: [VERIFY_LOOP], function: "raftkv::Raft::VerifyLog"}
      - {kind: detector, at: [ELECTION_TIMEOUT], function: "raftkv::Raft::Tick"}
    tests:
      "VERIFY_LOOP->ELECTION_TIMEOUT": [VerifiedLog.IsCheckedWhileWritesGoOn]
      "ELECTION_TIMEOUT->VERIFY_LOOP": [CheckedLeader.TakesWritesUndisturbed]
  - id: read-budget
    limited: true
    story: "A slow read comes too late to be used and is repeated, which makes more reads."
    reason: >-
      Reads are repeated from a budget that grows by a tenth of a read for each that went well (budget_): at most one
      more for ten.
    hops:
      - {kind: delay, at: [READ_LOOP], function: "raftkv::Node::Get"}
      - {kind: error_return, at: [READ_LATE], function: "raftkv::Client::ReadFresh"}
    tests:
      "READ_LOOP->READ_LATE": [NearbyReads.AreFresh]
      "READ_LATE->READ_LOOP": [LargeReads.ComeFromOneNode]
  - id: lag-duration
    story: "While the lag of the peers is not known writes are refused, and after refused writes there are more lag checks."
    reason: >-
      Lag checks are periodic: there are more only because the refused writer pauses and the run lasts longer. Their rate
      does not rise.
    hops:
      - {kind: delay, at: [LAG_LOOP], function: "raftkv::Raft::CheckLag"}
      - {kind: error_return, at: [LAG_UNKNOWN], function: "raftkv::Raft::Propose"}
    tests:
      "LAG_LOOP->LAG_UNKNOWN": [WatchedPeers.KeepUpWithTheWriter]
      "LAG_UNKNOWN->LAG_LOOP": [PatientWriter.SeldomHasToWait]
