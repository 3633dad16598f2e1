// diagnoses.js — the campaign of story.js with diagnoses: a round that repeats in its outage, and a wait in its permanent failure.
import { story } from './story.js';

const frame = (name, file, line) => ({ function: name, file, line, module: 'blockstore', offset: 0x4a10 });
const closing = [frame('blockstore::Link::Drop', 'src/link.cc', 31), frame('blockstore::Replica::OnTimeout', 'src/replica.cc', 88), frame('uv_run', '../deps/uv/core.c', 12), frame('', '', 0)];
const sourceAround = (line, text, site) => ({ site, first_line: line - 8, lines: Array.from({ length: 17 }, (_, i) => (i === 8 ? text : `  Step(${i});`)) });
const sources = {
  'src/link.cc:31': sourceAround(31, '  close(socket_);', '00000000000000f1'),
  'src/replica.cc:88': sourceAround(88, '  if (now > deadline_) link_.Drop();', '00000000000000f2'),
};

export const step = (at, kind, node, peer, words, more = {}) =>
  ({ kind, node, peer, text: '', words, at_s: at, age_s: 0, sent: 0, received: 0, times: 1, shared: false, departs: false, fails: false, lines: [], stack: [], ...more });
const log = (at, node, text, more = {}) => step(at, 'log', node, '', `logs "${text}"`, { text, lines: [text.replaceAll('#', '17')], ...more });
const shared = true;

function repeats() {
  const opening = () => [
    step(0, 'connect', 'replica', 'primary', 'connects to primary', { shared }),
    step(0.002, 'accept', 'primary', 'replica', 'accepts a connection of replica', { shared }),
    log(0.004, 'primary', 'Starting a full copy of # blocks for replica #', { shared }),
    step(0.01, 'start', 'primary', '', 'starts snapshot', { text: 'snapshot', shared }),
  ];
  const ending = (at) => step(at, 'exit', 'primary', '', 'ends with exit 0', { text: 'exit 0', age_s: at, shared });
  return {
    shape: 'repeats', node: 'replica', period_s: 4, rounds: 12, overlaps: false, twin: 'shorter_trigger', twin_words: 'in an instance that recovered from a shorter trigger', healthy_from: 4,
    sentences: { happened: 'After a stall of 300 ms, `replica` never catches up.', sustains: 'Every 4 s, `replica` gives up on `primary` before the copy is ready, and asks again.', ends: 'Pausing the load for 8 s ends it.', fix: '' },
    statements: [{ text: 'Pausing the load ended the outage in 2 of 2 instances, while 1 of 1 untreated stayed down.', proof: 'experiment' }, { text: '`replica` closes each connection after 3 s.', proof: 'observed' }],
    failing: [
      ...opening(),
      step(0.2, 'send', 'load', 'primary', 'sends 2,400 bytes to primary', { sent: 2400, times: 40, departs: true }),
      log(3, 'replica', 'Timeout: no data from the primary for # s', { stack: closing.slice(1) }),
      step(3, 'close', 'replica', 'primary', 'closes its connection to primary after 3 s without an answer', { text: 'unanswered', age_s: 3, fails: true, stack: closing }),
      step(3.1, 'closed', 'primary', 'replica', 'finds that replica has closed a connection', { age_s: 3.1 }),
      step(3.1, 'error', 'primary', '', 'gets an error: write: Broken pipe', { text: 'write: Broken pipe' }),
      ending(3.6),
      step(3.7, 'connect', 'load', '', 'connects'),
    ],
    healthy: [...opening(), step(1.1, 'receive', 'replica', 'primary', 'receives 12 MB from primary', { received: 12e6 }), ending(1.2), log(1.4, 'replica', 'The copy is complete')],
    functions: [{ why: 'fails', node: 'replica', words: 'takes the failing step', stack: closing }, { why: 'retries', node: 'replica', words: 'begins each round', stack: [frame('blockstore::Replica::Cron', '', 0)] }],
    remedies: [
      { kind: 'reset', node: 'replica', peer: 'primary', words: 'resetting the connections of replica to primary', recovered: 0, of: 1, watched_s: 20, is_cure: false, result: 'no recovery within 20 s' },
      { kind: 'pause_load', node: '', peer: '', words: 'pausing the load for 8 s', recovered: 2, of: 2, watched_s: 0, is_cure: true, result: '2 of 2 recovered' },
    ],
    debug_packages: ['libuv1-dbgsym'], limits: ['The load has no native stacks.'], complete: true, real_s: 9,
    missing: [], waits_for: '', queue: null, wasted: 0, wasted_of: 0, first_check: null, untreated: { down: 1, of: 1, watched_s: 20 }, lifted: { down: 0, of: 0, watched_s: 0 },
  };
}

const waits = () => ({
  ...repeats(), shape: 'waits', period_s: 0, rounds: 0, twin: 'none', twin_words: '', healthy: [], healthy_from: 0, functions: [], remedies: [], debug_packages: [], limits: [], complete: false,
  sentences: { happened: '`replica` stops for good.', sustains: '`replica` waits for `primary`.', ends: 'No remedy was tried.', fix: '' },
  failing: [log(0, 'replica', 'Asking for block #'), step(0.5, 'send', 'replica', 'primary', 'sends 84 bytes to primary', { sent: 84, fails: true })],
});

// No ablation has named a line of this outage.
export function diagnosed() {
  const answers = story(), finding = answers['/api/findings/c-000000000001'], diagnosis = repeats(), wait = waits();
  Object.assign(finding.soak, { diagnosis, prevented_by: [] });
  Object.assign(finding, { brief: { ...diagnosis.sentences, what: '', when: '', change: '' }, frame_sources: structuredClone(sources), trials: ['0000000a'] });
  Object.assign(answers['/api/overview'].damage[0], { diagnosis: wait, brief: wait.sentences, frame_sources: {} });
  return answers;
}
