version: 1
system: streamjob
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: FLINK-38367
    story: >-
      A task worker is slow. The head task in front of it gets no buffer in time and fails; another head goes on where
      it stopped, but the sink finds the partition of the failed head released while its transaction is open, and is
      cancelled. The job begins again at the last checkpoint, and the worker has to do everything since then once more,
      in buffers as large as the backlog.
    hops:
      - {kind: delay, at: [WORKER_LOOP], function: "streamjob::WorkerTask::OnData"}
      - {kind: throw, at: [HEAD_FAILS], limits: [BUFFER_TIMEOUT, HEAD_FAILS], function: "streamjob::HeadTask::Flush"}
      - {kind: throw, at: [SINK_CANCELLED], function: "streamjob::SinkTask::Handle"}
    tests:
      "WORKER_LOOP->HEAD_FAILS": [TightJob.SteadyTrafficPassesThroughSmallQueues]
      "HEAD_FAILS->SINK_CANCELLED": [CarefulJob.RunsWithoutAnyFailure]
      "SINK_CANCELLED->WORKER_LOOP": [ReplayingJob.KeepsOneTransactionForManyRecords]
    needs:
      - "a buffer time-out that is shorter than what the worker needs for one buffer (in the first test 100 ms)"
      - "exactly-once, so that the sink has an open transaction (the first test is at-least-once)"
      - "restarts, and many records since the last checkpoint (the second test does not restart)"
  - id: FLINK-38368
    story: >-
      An aggregation task merges its slices before a checkpoint and takes long. Its state transition fails; the barrier
      comes nevertheless and finds a task that is not ready: the barrier task fails. The checkpoint is declined, and the
      aggregation goes back to its last completed checkpoint: all slices since then are merged again the next time.
    hops:
      - {kind: delay, at: [AGGREGATE_LOOP], function: "streamjob::AggregateTask::PrepareSnapshot"}
      - {kind: throw, at: [TRANSITION_FAILS], limits: [TRANSITION_TIMEOUT, TRANSITION_FAILS], function: "streamjob::TaskManager::SwitchToCheckpointing"}
      - {kind: throw, at: [BARRIER_FAILS], function: "streamjob::StreamTask::RunBarrierTask"}
    tests:
      "AGGREGATE_LOOP->TRANSITION_FAILS": [HastySumJob.AnAggregationGetsReadyInTime]
      "TRANSITION_FAILS->BARRIER_FAILS": [FrequentCheckpoints.AllTasksTakePart]
      "BARRIER_FAILS->AGGREGATE_LOOP": [SumJob.SumsComeWithEachCheckpoint]
    needs:
      - "a transition time-out that is shorter than merging the slices of one checkpoint (in the first test 120 ms)"
      - "an aggregation with several slices per checkpoint, and another checkpoint after the one that failed"
  - id: checkpoint-restart
    story: >-
      Writing a checkpoint is slow, and the checkpoint expires. One failed checkpoint more than tolerable makes the job
      begin again at the last completed one. All records since then are processed again, so that the next checkpoint has
      their changes and those of the new records to write.
    hops:
      - {kind: delay, at: [SNAPSHOT_LOOP], function: "streamjob::CheckpointStorage::WriteSegment"}
      - {kind: throw, at: [CHECKPOINT_EXPIRED], limits: [CHECKPOINT_TIMEOUT, CHECKPOINT_EXPIRED], function: "streamjob::CheckpointCoordinator::Run"}
      - {kind: detector, at: [TOO_MANY_FAILURES], limits: [TOO_MANY_FAILURES], function: "streamjob::CheckpointFailureManager::OnFailure"}
    tests:
      "SNAPSHOT_LOOP->CHECKPOINT_EXPIRED": [ImpatientJob.ManyChangesAreWrittenInTime]
      "CHECKPOINT_EXPIRED->TOO_MANY_FAILURES": [StrictJob.LivesAsLongAsItsCheckpointsSucceed]
      "TOO_MANY_FAILURES->SNAPSHOT_LOOP": [TolerantJob.SurvivesALateCheckpoint]
    needs:
      - "a checkpoint time-out that is shorter than writing the changes of one interval (in the first test 100 ms)"
      - "tolerable_failures smaller than the failures in a row (in the second test 0)"
      - "restarts, and changes since the last completed checkpoint"
  - id: checkpoint-backlog
    story: >-
      Records are delivered slowly, and the barrier of a checkpoint waits behind them until it has expired. One failed checkpoint
      more than tolerable makes the job begin again at the last completed one: all records since then are delivered once more,
      in front of the next barrier.
    hops:
      - {kind: delay, at: [DELIVER_LOOP, ALIGN_LOOP], function: "streamjob::DataServer::Deliver"}
      - {kind: throw, at: [CHECKPOINT_EXPIRED], limits: [CHECKPOINT_TIMEOUT, CHECKPOINT_EXPIRED], function: "streamjob::CheckpointCoordinator::Run"}
      - {kind: detector, at: [TOO_MANY_FAILURES], limits: [TOO_MANY_FAILURES], function: "streamjob::CheckpointFailureManager::OnFailure"}
    tests:
      "DELIVER_LOOP->CHECKPOINT_EXPIRED": [TolerantJob.SurvivesALateCheckpoint]
      "CHECKPOINT_EXPIRED->TOO_MANY_FAILURES": [StrictJob.LivesAsLongAsItsCheckpointsSucceed]
      "TOO_MANY_FAILURES->DELIVER_LOOP": [TolerantJob.SurvivesALateCheckpoint]
    needs:
      - "a checkpoint time-out shorter than what waits in front of a barrier"
      - "tolerable_failures smaller than the failures in a row (in the second test 0)"
      - "restarts, and many records since the last completed checkpoint"
unplanted:
  - id: lookup-backlog
    story: >-
      As checkpoint-backlog, but the barrier waits behind records that a lookup task is slow to enrich. The job begins again, and the
      task looks up all records since the last completed checkpoint once more.
    hops:
      - {kind: delay, at: [LOOKUP_LOOP], function: "streamjob::LookupTask::OnData"}
      - {kind: throw, at: [CHECKPOINT_EXPIRED], limits: [CHECKPOINT_TIMEOUT, CHECKPOINT_EXPIRED], function: "streamjob::CheckpointCoordinator::Run"}
      - {kind: detector, at: [TOO_MANY_FAILURES], limits: [TOO_MANY_FAILURES], function: "streamjob::CheckpointFailureManager::OnFailure"}
    needs:
      - "a checkpoint time-out shorter than looking up what waits in front of a barrier"
decoys:
  - id: table-backoff
    limited: true
    story: "A lookup table is late, so it is loaded again, which is more loading."
    reason: >-
      A RestartStrategy with back-off and an attempt limit: a table is loaded at most table_attempts times, further
      apart each time, and always the same rows. After that the task goes without.
    hops:
      - {kind: delay, at: [TABLE_LOOP], function: "streamjob::LookupTask::ReadRows"}
      - {kind: throw, at: [TABLE_ERROR], function: "streamjob::LookupTask::LoadTable"}
    tests:
      "TABLE_LOOP->TABLE_ERROR": [HurriedLookup.TheTableIsLoadedInTime]
      "TABLE_ERROR->TABLE_LOOP": [Lookup.RecordsAreEnriched]
  - id: audit-guarantee
    story: >-
      The auditor keeps readers out, a reader that waited too long raises a doubt, a doubt leads to a recount, and a
      recount that finds nothing asks for another audit.
    reason: >-
      Readers wait for the auditor only with options_.guarantee == kExactlyOnce; recounts exist only with kAtLeastOnce.
      No job has both, but no two neighbouring hops contradict each other.
    hops:
      - {kind: delay, at: [AUDIT_LOOP], function: "streamjob::ResultStore::Audit"}
      - {kind: throw, at: [READ_ERROR], function: "streamjob::ResultReader::Read"}
      - {kind: throw, at: [DOUBT_ERROR], function: "streamjob::ResultReader::CheckDoubt"}
      - {kind: throw, at: [RECOUNT_ERROR], function: "streamjob::ResultReader::Recount"}
    tests:
      "AUDIT_LOOP->READ_ERROR": [AuditedResults.CanBeRead]
      "READ_ERROR->DOUBT_ERROR": [CommittedResults.HaveManyReaders]
      "DOUBT_ERROR->RECOUNT_ERROR": [EarlyResults.HaveManyReaders]
      "RECOUNT_ERROR->AUDIT_LOOP": [EarlyResults.ADoubtIsExplainedByRecordsThatCameTwice]
  - id: watermark-duration
    story: "Slow watermarks make somebody ask again for progress, and while he waits there are more watermarks."
    reason: >-
      Watermarks are emitted periodically: there are more only because the one who asks pauses and the run lasts longer.
      Their rate does not rise.
    hops:
      - {kind: delay, at: [WATERMARK_LOOP], function: "streamjob::ProgressService::EmitWatermarks"}
      - {kind: throw, at: [PROGRESS_ERROR], function: "streamjob::ProgressService::Watermark"}
    tests:
      "WATERMARK_LOOP->PROGRESS_ERROR": [WideJob.TheWatermarkFollowsTheSlowestHead]
      "PROGRESS_ERROR->WATERMARK_LOOP": [WatchedJob.TheWatermarkFollowsTheHead]
