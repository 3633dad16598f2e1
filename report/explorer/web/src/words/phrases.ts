// phrases.ts — faults and findings in sentences. Names from the program are parts of their own, so that they can be set as code.
import type { Edge, EdgeType, Fault, FindingRow, Kind, Status, Timeline, Triage, Trigger, Verdict } from '../api/answers';
import { capitalised, span } from './units';

export type Part = string | { code: string; title?: string };
export type Phrase = Part[];

// As in docs/code.md#sites.
export const nouns: Record<Kind, string> = {
  delay: 'delay', throw: 'exception', error_return: 'error return', library_error: 'failed library call', negation: 'unusual answer', detector: 'threshold check',
};
// What a trigger of some length is made of.
const during: Record<Kind, string> = {
  delay: 'delay in', throw: 'exceptions in', error_return: 'error returns from', library_error: 'failed library calls in',
  negation: 'a flipped predicate in', detector: 'a threshold check that fires in',
};
// A verdict, or a plausible one that `csnake cycles` sets apart.
export type Standing = Verdict | 'doubtful';
export const standingOf = (finding: { verdict: Verdict; doubtful?: boolean }): Standing => (finding.doubtful && finding.verdict === 'plausible' ? 'doubtful' : finding.verdict);
// As lists have them: what was made to happen first.
const standings: Standing[] = ['confirmed', 'conditional', 'plausible', 'doubtful', 'recovers', 'damped', 'expected'];
export const inOrder = <T extends { verdict: Verdict; doubtful?: boolean }>(findings: T[]): T[] =>
  standings.flatMap((standing) => findings.filter((one) => standingOf(one) === standing));
export const verdicts: Record<Standing, string> = {
  confirmed: 'Confirmed', conditional: 'Conditional', plausible: 'Plausible', doubtful: 'Doubtful', damped: 'Dies out', recovers: 'Recovers', expected: 'Expected',
};
export const verdictMeanings: Record<Standing, string> = {
  confirmed: 'an outage: soak trials reproduced it, and the system did not recover',
  conditional: 'soak trials reproduced it with a higher rate, injected latency or a slower machine',
  plausible: 'tests showed each edge of its cycle; no soak trial has reproduced it yet',
  doubtful: 'an edge rests on a single run, two edges were never seen one after the other, or no timeout or limit explains the error',
  damped: 'each round is weaker than the one before',
  recovers: 'soak trials met its conditions, and the system recovered',
  expected: 'marked as expected',
};
export const tests: Record<NonNullable<FindingRow['test']>, string> = { survived: 'The system recovered', stayed: 'The system stayed down', unreached: 'No soak reaches it', open: 'Not tried yet' };
export const statuses: Record<Status, string> = { new: 'New', known: 'Known', fixed: 'Repaired', 'not-checked': 'Not checked' };
export const decisions: Record<Triage['state'], string> = { open: 'Open', accepted: 'Accepted', expected: 'Expected', 'false-positive': 'Not real' };
const effects: Record<EdgeType, string> = {
  'E(D)': 'causes', 'S+(D)': 'makes more work for', 'E(I)': 'causes', 'S+(I)': 'makes more work for',
  ICFG: 'slows the loop around it', CFG: 'holds up the next loop', PRED: 'is asked elsewhere too',
};
// An expired decision decides nothing any more.
export const decisionOf = (triage: Triage | undefined): string => (triage?.expired ? 'Expired' : decisions[triage?.state ?? 'open']);

// The check lost headroom, and did not fire.
export const isOnlyNearer = (edge: Edge): boolean => Boolean(edge.tipping) && !edge.injected_mean;
export const effectOf = (type: EdgeType, onlyNearer = false): string => (onlyNearer ? 'leaves less headroom before' : effects[type]);

export const isStructural = (type: EdgeType): boolean => type === 'ICFG' || type === 'CFG' || type === 'PRED';

// "A delay in X causes an exception in Y"; "an exception in Y makes more work for X".
export function hopPhrase(type: EdgeType, cause: Fault, effect: Fault, onlyNearer = false): Phrase {
  const verb = isStructural(type) ? `${effects[type]}: ` : `${effectOf(type, onlyNearer)} `;
  return capital([...named(cause), ` ${verb}`, ...(type === 'E(D)' || type === 'E(I)' ? named(effect) : [code(effect)])]);
}

// "blockstore::(anonymous namespace)::NameNode::Apply<int>" => "NameNode::Apply". A lambda goes by the function that it is in, as in report/.
export function shortName(name: string): string {
  let plain = name;
  for (let last = ''; last !== plain;) {
    last = plain;
    plain = plain.replace(/<[^<>]*>/g, '');
  }
  const parts = plain.split('::').filter((part) => part && !part.startsWith('(') && !part.startsWith('lambda'));
  return parts.slice(-2).join('::') || name;
}

const activityOf = (fault: Fault): Phrase => [`${fault.activity_words ?? ''} `, fault.server === '*' ? 'every server' : { code: fault.server ?? fault.signal ?? '' }];

export const nameOf = (fault: Fault): string => (fault.activity ? plain(activityOf(fault)) : fault.function ? shortName(fault.function) : `site ${fault.site}`);
export const placeOf = (fault: Partial<Fault>): string => (fault.file && !fault.activity ? `${fault.file}:${fault.line ?? '?'}` : '');

const code = (fault: Fault): Part => ({ code: nameOf(fault), title: `${fault.function ?? fault.site} ${placeOf(fault)}` });

const isCall = (fault: Fault): boolean => fault.work === 'call' && !!fault.text;
const called = (fault: Fault): Part => ({ code: (fault.text ?? '').replace(/^::/, '').replace(/\(.*$/s, ''), title: placeOf(fault) });

// "delay in `NameNode::Apply`", "slow `fsync` in `Log::Sync`".
export function phraseOf(fault: Fault): Phrase {
  if (fault.activity) return activityOf(fault);
  if (fault.kind === 'negation' && fault.text)
    return [{ code: fault.text }, ` answers ${fault.value ? 'true' : 'false'} in `, code(fault)];
  return isCall(fault) ? ['slow ', called(fault), ' in ', code(fault)] : [`${nouns[fault.kind]} in `, code(fault)];
}

export function triggerPhrase(trigger: Trigger, fault: Fault | undefined): Phrase {
  if (trigger.event) return ['event ', { code: trigger.event }, ...(trigger.ms > 0 ? [` for ${span(trigger.ms)}`] : [])];
  if (fault && isCall(fault)) return [`${span(trigger.ms)} of `, ...phraseOf(fault)];
  const kind = trigger.kind ?? fault?.kind ?? 'delay';
  return [`${span(trigger.ms)} of ${during[kind]} `, fault ? code(fault) : { code: trigger.site ?? '?' }];
}

// The finding in one sentence. `title`: the server's, of a confirmed outage.
export function headline(faults: Fault[], verdict: Verdict, title?: string): Phrase {
  if (title) return marked(title);
  const delayed = faults.filter((fault) => fault.kind === 'delay');
  const errors = faults.filter((fault) => fault.kind !== 'delay');
  const first = delayed[0] ?? errors[0];
  if (!first) return ['An outage that no cycle explains yet'];
  if (verdict === 'damped') return capital([...named(first), ' comes back, and dies out']);
  if (verdict === 'recovers') return capital([...named(first), ' comes back, and the system recovers']);
  const through = (delayed.length > 0 ? errors : errors.slice(1)).slice(0, 2);
  const sentence: Phrase = delayed.length > 0 ? ['A slow ', code(first), ' may keep itself slow'] : [...named(first), ' may bring itself back'];
  through.forEach((fault, i) => sentence.push(i === 0 ? ', through ' : ' and ', ...named(fault)));
  return capital(sentence);
}

// As a part of a sentence: "an exception in `X`", "an unusual answer of `IsStale(node)`".
function named(fault: Fault): Phrase {
  if (isCall(fault)) return ['a ', ...phraseOf(fault)];
  const noun = nouns[fault.kind], article = /^[aeiou]/.test(noun) ? 'an' : 'a';
  return fault.kind === 'negation' && fault.text ? [`${article} ${noun} of `, { code: fault.text, title: placeOf(fault) }] : [`${article} ${noun} in `, code(fault)];
}

export function capital(phrase: Phrase): Phrase {
  const [first, ...rest] = phrase;
  return typeof first === 'string' ? [capitalised(first), ...rest] : phrase;
}

export function headlineOfRow(row: FindingRow): Phrase {
  return headline(row.faults, row.verdict, row.soak?.title);
}

// Rows with one id are outages in different soaks or under different conditions.
export const queryOfRow = (row: FindingRow) => ({ outage: row.outage?.toString() });

// The server's sentences mark code with `backquotes`.
export const marked = (text: string): Phrase => text.split('`').map((part, i) => (i % 2 === 0 ? part : { code: part }));

// A condition of the solver, without the numbers that tell two reads of a value apart: `n@2 == 1`. A value that has no text of its own becomes "…".
export const asWritten = (condition: string): string =>
  condition.replace(/~[0-9a-f]{16}/g, '…').replace(/(?<=^|[\s(!])@\d+(\.\d+)?/g, '…').replace(/@\d+(\.\d+)?/g, '');

// For filters, titles and people who hear the page.
export const plain = (phrase: Phrase): string => phrase.map((part) => (typeof part === 'string' ? part : part.code)).join('');

// What a rate was before the trigger, and in the last third of the time after it.
export function riseOf(timeline: Timeline, perSecond: number[]): { before: number; after: number } {
  const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);
  const [begin = 0, end = 0] = timeline.trigger;
  return { before: mean(perSecond.slice(0, begin)), after: mean(perSecond.slice(perSecond.length - Math.floor((perSecond.length - end) / 3))) };
}
