version: 1
system: frontcache
# `limits` and `work` are model-labelled, from the sources and before any knock-out was made.
cycles:
  - id: cold-cache
    story: >-
      The database is slow in reading objects and fills time out, so nothing comes into the cache, and the next view of
      the page reads again. The database knows nothing of it and goes on reading what was given up.
    hops:
      - {kind: delay, at: [READ_LOOP], function: "frontcache::QueryEngine::Read"}
      - {kind: error_return, at: [QUERY_TIMEOUT, FILL_FAILED], limits: [QUERY_TIMEOUT], function: "frontcache::DbSession::Call"}
    tests:
      "READ_LOOP->QUERY_TIMEOUT": [ColdCache.IsFilledByThreeFrontEnds, ColdCache.AnswersEveryFrontEndTheSame]
      "QUERY_TIMEOUT->READ_LOOP": [SmallPages.AreReadOnce]
    needs:
      - "a fill time-out shorter than the queue of a database that has lost its cache (in the first tests 150 ms)"
      - "pages that are viewed again, by more threads than the database can serve"
  - id: look-aside-stampede
    story: >-
      The database is slow in reading objects, so fills time out. A page that lacks an object is an error, and the error
      is taken as a sign that the bundle is invalid: its keys are removed from the cache, also those of objects that were
      read. The next view reads all of them, and every front-end does so. (The outage of a social network on 23 September
      2010, whose clients deleted cache keys whenever the database gave an error.)
    hops:
      - {kind: delay, at: [READ_LOOP], function: "frontcache::QueryEngine::Read"}
      - {kind: error_return, at: [QUERY_TIMEOUT], limits: [QUERY_TIMEOUT], function: "frontcache::DbSession::Call"}
      - {kind: throw, at: [BUNDLE_ERROR], function: "frontcache::PageReader::Assemble"}
    tests:
      "READ_LOOP->QUERY_TIMEOUT": [ColdCache.IsFilledByThreeFrontEnds, ColdCache.AnswersEveryFrontEndTheSame]
      "QUERY_TIMEOUT->BUNDLE_ERROR": [CompletePages.AreReadOnceAndThenCached, LostCache.IsFilledAgain]
      "BUNDLE_ERROR->READ_LOOP": [CompletePages.AreReadOnceAndThenCached, LostCache.IsFilledAgain]
    needs:
      - "a fill time-out shorter than the queue of a database that has lost its cache (in the first test 150 ms)"
      - "no partial pages, so that one missing object fails the page"
      - "no coalescing; pages that are viewed again, by more threads than the database can serve"
  - id: retry-storm
    story: >-
      Scans are slow, front-ends give up and ask again at once. The database knows nothing of it: it executes what was
      abandoned, in order, before what somebody still waits for, so the repetitions come too late as well.
    hops:
      - {kind: delay, at: [SCAN_LOOP], function: "frontcache::QueryEngine::Scan"}
      - {kind: error_return, at: [QUERY_TIMEOUT], limits: [QUERY_TIMEOUT], function: "frontcache::DbSession::Call"}
    tests:
      "SCAN_LOOP->QUERY_TIMEOUT": [HurriedFeeds.ComeInTime]
      "QUERY_TIMEOUT->SCAN_LOOP": [PersistentFeeds.NeedOneAttempt]
    needs:
      - "a feed time-out that one slow scan, or a queue of them, exceeds (in the first test 150 ms)"
      - "several attempts (in the second test 3)"
  - id: connection-storm
    story: >-
      Logins are slow: one thread does them, and reads what each user may do. Front-ends give up and dial again, but the
      abandoned session keeps its place until the login thread comes to it, so the database runs out of sessions and
      resets whoever comes next. A front-end takes a session that breaks as the sign of a fail-over, drops all of its
      sessions and dials them again.
    hops:
      - {kind: delay, at: [GRANT_LOOP], limits: [DIAL_TIMEOUT], function: "frontcache::QueryEngine::Authenticate"}
      - {kind: detector, at: [SESSIONS_FULL], limits: [SESSIONS_FULL], function: "frontcache::DbServer::Admit"}
      - {kind: library_error, at: [SESSION_RECV, SESSION_SEND], function: "frontcache::ReceiveExactly"}
    tests:
      "GRANT_LOOP->SESSIONS_FULL": [LimitedSessions.SufficeForFourSmallFrontEnds]
      "SESSIONS_FULL->SESSION_RECV": [Sessions.AreOpenedByTwoFrontEndsAtOnce, Sessions.AreKeptBetweenRequests]
      "SESSION_RECV->GRANT_LOOP": [Sessions.AreOpenedByTwoFrontEndsAtOnce, Sessions.AreKeptBetweenRequests]
    needs:
      - "a dial time-out shorter than the login queue, and more than one attempt (in the first test 150 ms and 20)"
      - "as many sessions as the front-ends need, and hardly more (in the first test 4 for 4)"
      - "front-ends of several threads"
  - id: redial-storm
    story: >-
      The same without a limit: the login thread serves in order, so it is busy with sessions whose front-ends have given
      up and dialled again, and those come too late as well.
    hops:
      - {kind: delay, at: [GRANT_LOOP], function: "frontcache::QueryEngine::Authenticate"}
      - {kind: error_return, at: [DIAL_TIMEOUT], limits: [DIAL_TIMEOUT], function: "frontcache::DbSession::Dial"}
    tests:
      "GRANT_LOOP->DIAL_TIMEOUT": [HurriedDialers.AreLoggedInInTime]
      "DIAL_TIMEOUT->GRANT_LOOP": [PersistentFeeds.NeedOneAttempt, CompletePages.AreReadOnceAndThenCached]
    needs:
      - "a dial time-out shorter than the login queue (in the first test 150 ms)"
      - "more than one attempt (in the other tests 5)"
  - id: copy-storm
    story: >-
      The cache tells its followers what is new, and that it is there. A follower that has heard nothing for a while asks
      for a copy of everything. While the cache copies itself to one follower the others hear nothing, and ask for a copy
      as well. (A well-known outage of replicated in-memory stores: full resynchronisations that never end.)
    hops:
      - {kind: delay, at: [BEAT_LOOP], work: [COPY_LOOP], function: "frontcache::Replication::Round"}
      - {kind: error_return, at: [LINK_TIMEOUT], limits: [LINK_TIMEOUT], function: "frontcache::Link::Check"}
    tests:
      "BEAT_LOOP->LINK_TIMEOUT": [QuietFollowers.KeepTheirLinks]
      "LINK_TIMEOUT->BEAT_LOOP": [Followers.HaveWhatTheCacheHas, Followers.AreToldWhatChanges]
    needs:
      - "the hop back is nesting: more copies (COPY_LOOP) make a round longer (ROUND_LOOP, ICFG), and signs of life come after
        the copy in the same round (CFG)"
      - "a link time-out shorter than a round (in the first test 150 ms)"
      - "two followers or more, and a cache that takes longer to copy than the time-out"
decoys:
  - id: shed-reports
    limited: true
    story: "Slow report parts fill the queue, parts are shed, and a report of which a part was shed begins again."
    reason: >-
      Admission control: only report_queue_max parts wait, those that are shed cost nothing, and what is admitted is
      answered in time. A report begins again report_attempts times at most, after pauses that double.
    hops:
      - {kind: delay, at: [REPORT_LOOP], function: "frontcache::QueryEngine::Report"}
      - {kind: error_return, at: [REPORT_SHED, QUERY_TIMEOUT], function: "frontcache::DbServer::Enqueue"}
    tests:
      "REPORT_LOOP->REPORT_SHED": [ManyReports.FindRoom]
      "REPORT_SHED->REPORT_LOOP": [LoneReport.IsMadeOfItsParts]
  - id: retry-budget
    limited: true
    story: "Commits are slow and time out, and a commit that timed out is made again."
    reason: "A budget: one repetition for each ten commits that succeeded, so an outage allows only what was saved before."
    hops:
      - {kind: delay, at: [COMMIT_LOOP], function: "frontcache::QueryEngine::Commit"}
      - {kind: error_return, at: [QUERY_TIMEOUT], function: "frontcache::DbSession::Call"}
    tests:
      "COMMIT_LOOP->QUERY_TIMEOUT": [HurriedWriters.CommitInTime]
      "QUERY_TIMEOUT->COMMIT_LOOP": [PatientWriter.CommitsOnce]
  - id: coalesced-fills
    story: >-
      A slow read makes the threads that wait for it give up, their pages fail, and bundles of failed pages are removed
      and read again.
    reason: >-
      Threads wait for one another only with options_.coalesce, bundles are removed only without. The branch on it stands
      before the throw.
    hops:
      - {kind: delay, at: [READ_LOOP, QUERY_LOOP], function: "frontcache::QueryEngine::Read"}
      - {kind: error_return, at: [FOLLOWER_TIMEOUT], function: "frontcache::FillGroup::Follow"}
      - {kind: throw, at: [BUNDLE_ERROR], function: "frontcache::PageReader::Assemble"}
    tests:
      "READ_LOOP->FOLLOWER_TIMEOUT": [Coalescing.SimultaneousViewsReadOnce]
      "FOLLOWER_TIMEOUT->BUNDLE_ERROR": [Coalescing.SimultaneousViewsReadOnce]
      "BUNDLE_ERROR->READ_LOOP": [CompletePages.AreReadOnceAndThenCached]
  - id: sweep-duration
    story: "While the cache sweeps it does not answer, and after a get without an answer there are more sweeps."
    reason: >-
      Sweeps are periodic: there are more only because the front-end rests and the run lasts longer. Their rate does not
      rise.
    hops:
      - {kind: delay, at: [SWEEP_LOOP], function: "frontcache::CacheStore::Sweep"}
      - {kind: error_return, at: [GET_TIMEOUT], function: "frontcache::CacheClient::Get"}
    tests:
      "SWEEP_LOOP->GET_TIMEOUT": [SweptCache.ServesMeanwhile]
      "GET_TIMEOUT->SWEEP_LOOP": [RestingFrontEnd.SpareTheCache]
