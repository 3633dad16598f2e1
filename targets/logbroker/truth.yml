version: 1
system: logbroker
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: retry-storm
    story: "The leader's append loop is slow, so requests wait longer than the producer's time-out; the producer sends the batches again while the old requests are still in the broker's queue, and the broker appends both. The load is multiplied by the retries, the queue never gets shorter than the time-out."
    hops:
      - {kind: delay, at: [append_record], function: "logbroker::Broker::append"}
      - {kind: detector, at: [produce_timeout], limits: [produce_timeout], function: "logbroker::Producer::expire_requests"}
    tests:
      "append_record->produce_timeout": [Producer.RetriesUntilTheLeaderAnswers, Producer.IdempotentBatchesAreAppendedOnce]
      "produce_timeout->append_record": [Producer.SendsFullBatches, Replication.CopiesALargeBatchAtOnce, Producer.RetriesUntilTheLeaderAnswers]
    needs: ["retries and a request time-out shorter than the queue can get", "not idempotent", "one test shows the whole loop (Producer.RetriesUntilTheLeaderAnswers)"]
  - id: resync-storm
    story: "The leader reads slowly for its followers, finds that they lag, and ends their sessions. Their next fetch is fenced, they open a new session and copy the last records again, which are no longer cached. When all followers do that at once, none catches up before the leader finds again that it lags."
    hops:
      - {kind: delay, at: [replica_read], function: "logbroker::Broker::read_for_replica"}
      - {kind: detector, at: [replica_lag], limits: [replica_lag], function: "logbroker::Broker::check_followers"}
      - {kind: error_return, at: [replica_fenced], function: "logbroker::Broker::read_for_replica"}
    tests:
      "replica_read->replica_lag": [Replication.FollowersKeepUpWithTheLeader]
      "replica_lag->replica_fenced": [Replication.FollowersKeepUpWithTheLeader, Replication.AnswersWhenAllReplicasHaveTheRecord, Replication.ANewLeaderHasAllAcknowledgedRecords, Replication.CopiesALargeBatchAtOnce]
      "replica_fenced->replica_read": [Replication.CopiesALargeBatchAtOnce]
    needs: ["a short replica_lag_max (one test)", "resync_records and a filled log (another test)", "several followers of one leader"]
  - id: rebalance-storm
    story: "A consumer handles its records slowly and sends no heartbeat meanwhile; the coordinator evicts it and refuses its commit, so the group gets the same records again, together with those that came during the rebalance. The next batch is larger and takes longer than the session time-out from the start."
    # commit_refused is the coordinator's answer; the consumer turns it into the exception at commit_failed.
    hops:
      - {kind: delay, at: [process_record], function: "logbroker::Consumer::process"}
      - {kind: detector, at: [session_expired], limits: [session_expired], function: "logbroker::GroupCoordinator::expire_members"}
      - {kind: error_return, at: [commit_refused, commit_failed], function: "logbroker::GroupCoordinator::commit"}
    tests:
      "process_record->session_expired": [ConsumerTest.HandlesNoRecordTwiceIfItCommitsFirst]
      "session_expired->commit_refused": [ConsumerTest.HandlesRecordsAsTheyCome, ConsumerTest.ContinuesWhereTheGroupStopped, ConsumerTest.WorksOffABacklogInSmallPolls]
      "commit_refused->process_record": [ConsumerTest.WorksOffABacklogInSmallPolls, ConsumerTest.RepeatsAFetchThatGotNoAnswer, ConsumerTest.MembersShareTheWork]
    needs: ["a short session time-out (one test)", "commits after the work (another test)"]
  # Not planned: found while the hops were checked, and proven like the others. The same loop, entered elsewhere.
  - id: rebalance-storm-by-reads
    story: "As rebalance-storm, but the broker is slow to read for the consumers, who send no heartbeat while they wait for a fetch. The refused commit makes the broker read the same records again."
    hops:
      - {kind: delay, at: [fetch_read], function: "logbroker::Broker::read"}
      - {kind: detector, at: [session_expired], limits: [session_expired], function: "logbroker::GroupCoordinator::expire_members"}
      - {kind: error_return, at: [commit_refused, commit_failed], function: "logbroker::GroupCoordinator::commit"}
    tests:
      "fetch_read->session_expired": [ConsumerTest.HandlesNoRecordTwiceIfItCommitsFirst]
      "session_expired->commit_refused": [ConsumerTest.HandlesRecordsAsTheyCome, ConsumerTest.ContinuesWhereTheGroupStopped]
      "commit_refused->fetch_read": [ConsumerTest.WorksOffABacklogInSmallPolls, ConsumerTest.HandlesNoRecordTwiceIfItCommitsFirst]
    needs: ["a session time-out shorter than a fetch can take"]
unplanted:
  - id: abandoned-fetches
    story: "After a stall a consumer asks for more records than the broker can read within the fetch time-out. The broker reads them in vain, and the next fetch asks for at least as many. The budget of fetch-retry only slows that down, and the repaired build has this cycle too."
    hops:
      - {kind: delay, at: [fetch_read], function: "logbroker::Broker::read"}
      - {kind: error_return, at: [fetch_timeout], function: "logbroker::Consumer::fetch_once"}
    needs: ["a fetch time-out shorter than reading max_poll_records"]
decoys:
  - id: metadata-refresh
    story: "The controller describes partitions slowly, clients time out and ask again, so it describes more."
    reason: "exponential back-off with jitter; clients go on with their old metadata"
    hops:
      - {kind: delay, at: [describe_partition], function: "logbroker::Controller::describe"}
      - {kind: error_return, at: [metadata_timeout], function: "logbroker::Client::fetch_metadata"}
  - id: fetch-retry
    story: "The broker reads slowly for consumers, their fetches time out and are repeated, so it reads more."
    reason: "a retry budget earned by successes, then a pause"
    hops:
      - {kind: delay, at: [fetch_read], function: "logbroker::Broker::read"}
      - {kind: error_return, at: [fetch_timeout], function: "logbroker::Consumer::fetch_once"}
  - id: report-resend
    story: "The controller stores reports slowly, brokers miss the answer and report all their partitions at once, so the controller gets longer reports."
    reason: "reports are idempotent: a state that is stored already is skipped before the costly part; one report at a time for each broker"
    hops:
      - {kind: delay, at: [apply_report], function: "logbroker::Controller::handle"}
      - {kind: detector, at: [report_timeout], function: "logbroker::Broker::report"}
