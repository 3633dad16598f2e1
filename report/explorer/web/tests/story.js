// story.js — a small campaign in which every field of the contract occurs: the cascade of the project's README.
const loop = { site: '0000000000000001', kind: 'delay', file: 'src/name_node.cc', line: 12, column: 3, function: 'blockstore::NameNode::ApplyReport', text: 'for (const Entry& entry : report)' };
const error = { site: '0000000000000002', kind: 'throw', file: 'src/name_node_stub.cc', line: 9, column: 5, function: 'blockstore::NameNodeStub::ReportBlocks', text: 'throw RpcError("no answer")' };
const stale = { site: '0000000000000003', kind: 'negation', file: 'src/name_node.cc', line: 40, column: 7, function: 'blockstore::NameNode::CheckReplicas', text: 'IsStale(node)', value: true };

const source = (line, text) => ({ first_line: line - 8, lines: Array.from({ length: 17 }, (_, i) => (i === 8 ? text : i % 5 ? `  Step(${i});  // ${i}` : '')) });
const edge = (from, to, type, workload, more = {}) => ({ from, to, type, workload, injected: '5/5', plain: '0/5', injected_mean: 3, plain_mean: 0, q: 0.001, gain: { low: 1, mid: 2, high: null },
  dose: { delay_ms: 5, total_ms: 500 }, shortest_dose: { delay_ms: 2, total_ms: 200 }, ...more });
const many = 'PromptReports.ASlowAndTwoFastWritersAreReportedSoon', throttled = 'ThrottledReports.ManyBlocksTravelInOneReport';

const account = {
  title: 'The error at src/name_node_stub.cc:9 keeps the outage going: `throw RpcError("no answer")` in `NameNodeStub::ReportBlocks`',
  symptom: 'After a stall of 300 ms in `NameNode::ApplyReport`, health stays at 6 (100 before).',
  cause: 'It does not happen when this error cannot occur (0 of 3 instances stayed down).',
  round: 'The error occurs 46 times a second (none before). `NameNode::ApplyReport` has 4.9 times the work.',
  also_necessary: [{ site: stale.site, words: 'the condition at src/name_node.cc:40: `IsStale(node)` is true' }],
  failures: [{ site: error.site, words: 'the error at src/name_node_stub.cc:9, 46 times a second' }],
  work: [{ site: loop.site, words: '`NameNode::ApplyReport` has 4.9 times the work' }],
};

const step = (role, label, fault, measured) => ({ role, label, name: fault.function, place: `${fault.file}:${fault.line}`, measured, site: fault.site });
const sustaining = { stress: 'a rate of 800',
  nodes: [step('trigger', 'trigger', loop, 'stalls for 300 ms'), step('failure', 'error', error, '46 times a second'), step('repeated_work', 'repeated work', loop, '980 times a second')],
  arrows: [{ from: 0, to: 1, proved: true, evidence: '3 of 3 instances stayed down' }, { from: 1, to: 2, proved: true, evidence: '0 of 3 stayed down with it disabled' }, { from: 2, to: 1, proved: false, evidence: 'both occur' }] };

function soak() {
  const windows = Array.from({ length: 160 }, (_, i) => i);
  const rates = [
    { site: null, usual: [95, 105], per_second: windows.map((i) => (i < 20 ? 100 + (i % 3) : i < 30 ? 60 : 4 + (i % 5))) },
    { site: error.site, usual: [0, 0], per_second: windows.map((i) => (i < 24 ? 0 : 40 + ((i * 7) % 13))) },
    { site: loop.site, usual: [180, 230], per_second: windows.map((i) => (i < 20 ? 200 + (i % 9) : 900 + ((i * 31) % 170))) },
  ];
  return { name: 'writers', settings: { replicas: '3' }, trigger: { ms: 300, site: loop.site, kind: 'delay' }, recovered_ms: 100, stayed_ms: 300, with: '3/3', without: '0/3', persists: [error.site, loop.site, stale.site],
    other_triggers: [{ ms: 600, event: 'restart' }, { ms: 600, site: stale.site, kind: 'negation' }], timeline: { window_ms: 100, trigger: [20, 30], rates },
    sustaining_loop: sustaining, clock: 'real', explanation: 'cascade', knock_outs: 6, health: { before: 100, after: 6, back: false }, path: [{ function: error.function, file: error.file, line: 5 }],
    prevented_by: [{ ...error, with: '0/3', keeps_firing: true }, { ...stale, with: '0/1', keeps_firing: true }],
    failures: [{ ...error, before: 0, after: 46, callers: [] }], work: [{ ...loop, before: 200, after: 980, more_time: 0.7, callers: [{ function: 'blockstore::NameNode::Serve' }] }],
    log: [{ text: 'report of # blocks failed: no answer within # ms', before: 0, after: 48 }, { text: 'sending # blocks again', before: 0.1, after: 47 }] };
}

export function story() {
  const loops = { fingerprint: 'a3f1c2d400000001', delays: 1, errors: 1, experiments: 2, gain: { low: 1, mid: 2, high: null }, verdict: 'plausible', reason: 'threshold', decided: true,
    sentence: 'When `NameNode::ApplyReport` is slow, `NameNodeStub::ReportBlocks` throws `RpcError`, then `NameNode::ApplyReport` has more to do, and it begins again.',
    needs: ['options.report_interval_ms > 0'], faults: [loop, error], edges: [edge(0, 1, 'E(D)', many), edge(1, 0, 'S+(I)', throttled, { injected_mean: 124.5, plain_mean: 41, dose: { delay_ms: 0, total_ms: 0 }, shortest_dose: { delay_ms: 0, total_ms: 0 } })] };
  const longer = { ...loops, fingerprint: 'a3f1c2d400000002', errors: 2, faults: [loop, stale, error], doubt: 'DataNode::SendReport in one test, DataNode::Heartbeat in the other', edges: [edge(0, 1, 'E(D)', many, { mediators: [error] }), edge(1, 2, 'E(I)', throttled), edge(2, 0, 'S+(I)', throttled)] };
  const confirmed = 'c-000000000001', plausible = 'c-000000000002';
  const sites = { [loop.site]: { ...loop, source: source(12, '  for (const Entry& entry : report) {') }, [error.site]: { ...error, source: source(9, '    throw RpcError("no answer");') }, [stale.site]: { ...stale, source_missing: 'src/name_node.cc was deleted since.' } };
  const branch = (taken) => [{ function: 'blockstore::NameNodeStub::ReportBlocks', line: 7, condition: 'reply.has_value()', taken }];
  const found = { cycles_total: 2, cycles: [loops, longer], sites, gain: loops.gain, reason: 'stayed', explanation: 'it stayed in soak trials after a short trigger, and did not come without', story: 'a delay causes an error; the error makes more work',
    situations: [{}, { occurred: { workload: many, callers: ['blockstore::DataNode::SendReport'], branches: branch(false) }, injected: { workload: throttled, callers: ['blockstore::DataNode::Heartbeat'], branches: branch(true) } }],
    refused: [{ fault: error, occurred_in: many, injected_in: 'KnownNodes.TakeBlocksInTurn', because: ['options.replication == 1', 'options.replication >= 3'] }] };
  const row = (id, rank, verdict, cycle, more) => ({ id, fingerprint: cycle.fingerprint, verdict, rank, story: found.story, faults: cycle.faults, workloads: [many, throttled], ...more });
  const { log, ...proof } = soak();
  const sustained = [{ finding: confirmed, outage: 0, loop: sustaining }];
  const runs = [
    { id: 'r1', workload: many, repeat: 0, ending: 'passed', status: 0, ms: 812, losses: 0 },
    { id: 'r2', workload: many, fault: loop.site, dose: { delay_ms: 5, total_ms: 500, first_hit: 1, hits: 1 }, repeat: 0, ending: 'crashed', status: 11, ms: 1420, losses: 1 },
  ];
  return {
    '/api/overview': { project: 'blockstore', campaign: 'blockstore, seed 1', created_s: 1750000000, read_only: false, complete: true, verdicts: { confirmed: 1, plausible: 1 },
      done: { workloads: 24, workloads_excluded: 1, sites: 412, sites_reached: 288, experiments: 610, edges: 530, runs: 1840, trials: 85, wall_ms: 1_800_000 },
      damage: [{ soak: 'writers', settings: {}, trigger: { ms: 0, event: 'kill' }, words: 'Soak writers does not recover after the event `kill`, in 2 of 2 trials: name_node is gone' }],
      notices: [{ severity: 'warning', text: 'Parts of a spool did not make sense and were skipped.', count: 2 }] },
    '/api/findings': { findings: [
      row(confirmed, 1, 'confirmed', loops, { status: 'new', soak: { name: 'writers', title: account.title, repair: error, trigger: proof.trigger, fault: loop, recovered_ms: 100, stayed_ms: 300, persists: [error, loop] }, log: log.map((line) => line.text) }),
      row(plausible, 2, 'plausible', longer, { doubtful: true, test: 'unreached', status: 'known', triage: { state: 'accepted', reason: 'Back-off comes with version 4.', owner: 'Ada', expires: '2031-01-31', revision: '7' } })],
      baseline: { slower: [], one_sided: [] },
      gone: [{ id: 'c-00000000000a', status: 'fixed', story: 'Lease recovery holds up the name node, and fails again' }] },
    [`/api/findings/${confirmed}`]: { id: confirmed, verdict: 'confirmed', rank: 1, status: 'new', soak: { ...proof, log }, account, ...found,
      history: [{ state: 'open', at_s: 1741000000, author: 'Ben', commit: 'a'.repeat(40) }, { state: 'accepted', reason: 'Seen once in February.', owner: 'Ada', at_s: 1740000000, author: 'Ada Lovelace', commit: 'b'.repeat(40) }] },
    [`/api/findings/${plausible}`]: { id: plausible, verdict: 'plausible', doubtful: true, rank: 2, status: 'known', triage: { state: 'accepted', reason: 'Back-off comes with version 4.', owner: 'Ada', expires: '2031-01-31', revision: '7' }, ...found, cycles: [longer], cycles_total: 1, tests: ['No soak reaches src/name_node.cc:40 in `NameNode::CheckReplicas`.'], explanation: 'an error lies on the way, and errors have a threshold: a larger load may bring it every time' },
    '/api/map': { loops: sustained, faults: [loop, error, stale], from: [0, 1, 0, 2], to: [1, 0, 2, 1], type: ['E(D)', 'S+(I)', 'E(D)', 'E(I)'], workloads: [2, 1, 1, 1], findings: { [confirmed]: [0, 1], [plausible]: [0, 2, 1] } },
    [`/api/sites/${loop.site}`]: { ...sites[loop.site], guard: { line: 11, condition: 'report.size() > 0', forced_to: true }, reached_by: [{ workload: many, count: 41 }], findings: [confirmed, plausible], loops: sustained,
      causes: [{ fault: error, type: 'S+(I)', workload: throttled, injected: '5/5', plain: '0/5', q: 0.001 }], effects: [{ fault: error, type: 'E(D)', workload: many, injected: '5/5', plain: '0/5', q: 0.001 }] },
    '/api/runs': { total: 2, runs, sites: { [loop.site]: loop } },
    '/api/runs/r1': { run: runs[0], command: ['build/blockstore_test', `--gtest_filter=${many}`], events: [], sites: {} },
    '/api/runs/r2': { run: runs[1], command: ['build/blockstore_test', `--gtest_filter=${many}`], environment: ['CSNAKE_SPOOL=$(mktemp -d)', 'REPL_TIMEOUT=3 s'], injection: { hits: 41, fired: 41, first_ms: 12, last_ms: 520, slept_ms: 500 },
      events: [{ site: error.site, count: 12, usual: 0, first_ms: 130, last_ms: 900 }], losses: [{ severity: 'note', text: 'Frames lay deeper than the shadow stack follows.', count: 3 }], output: 'Segmentation fault', sites: { [loop.site]: loop, [error.site]: error } },
    '/api/trials': { sites: { [loop.site]: loop, [error.site]: error }, trials: [
      { id: '0000000a', role: 'knock-out', knocked_out: [stale], health: proof.health, output: 'ops/s: 6', note: 'The log was cut.', clock: 'simulated', simulated_ms: 13300, real_ms: 700,
        soak: 'writers', settings: { replicas: '3' }, trigger: proof.trigger, repeat: 0, fresh: true, outcome: 'stayed', watched_ms: 13000, persists: [error.site], timeline: proof.timeline },
      { id: '0000000b', role: 'sweep', settled: true, clock: 'real', simulated_ms: 0, real_ms: 2600, soak: 'writers', settings: { replicas: '1' }, trigger: { ms: 600, event: 'restart' }, repeat: 0, fresh: false, outcome: 'recovered', recovery_ms: 900, watched_ms: 2000 }] },
    '/api/trials/0000000a': { from_s: -2, trigger_s: 1, to_s: 12, control: '0000000b',
      load: [{ name: 'retries', lines: [{ unit: 'retries/s', trial: [[-1, 0], [5, 7], [11, 9]], control: [[-1, 0], [5, 1], [11, 1]] }] }], lanes: [
      { name: 'm1', roles: ['leader'], struck: true, log: '  +1.0 <b>lost</b>\n  +9.0 asks again\n', lines: [{ unit: 'messages/s', trial: [[-1, 20], [11, 80]], control: [[-1, 20], [11, 20]] }] },
      { name: 'load', struck: false, log: '  +2.0 ops/s: 9\n', lines: [] }] },
    '/api/trials/0000000b': { from_s: 0, trigger_s: 0, to_s: 0, lanes: [] },
    '/api/health': { workloads: [{ name: 'Scrub.FindsRot', reason: 'flaky: 1 of 5 runs without a fault failed' }], endings: { passed: 1200, failed: 90, 'timed out': 4 }, losses: [{ severity: 'warning', text: 'Parts of a spool did not make sense and were skipped.', count: 2 }],
      exclusions: [{ reason: 'its bound is a constant', count: 31, examples: [loop] }], units: [{ file: 'src/generated.cc', reason: 'excluded by csnake.yml' }] },
  };
}
