// runs.ts — runs and soak trials in words.
import type { Fault, Run, Trial } from '../api/answers';
import { capital, marked, nameOf as functionOf, phraseOf, placeOf, triggerPhrase, type Phrase } from './phrases';
import { rate, span } from './units';

export const faultPhrase = (run: Run, sites: Record<string, Fault>): Phrase => {
  const fault = run.fault ? sites[run.fault] : undefined;
  return fault ? capital(phraseOf({ ...fault, value: run.value })) : run.fault ? [`Site ${run.fault}`] : ['No fault'];
};

export function doseText(run: Run): string {
  if (!run.fault || !run.dose) return '';
  if (run.dose.delay_ms) return `${span(run.dose.delay_ms)} an iteration, ${span(run.dose.total_ms ?? 0)} in all`;
  const from = run.dose.first_hit ?? 1, hits = run.dose.hits ?? 1;
  return hits > 1 ? `${hits} times, from hit ${from}` : from > 1 ? `at hit ${from}` : 'once';
}

export function triggerOf(trial: Trial, sites: Record<string, Fault>): Phrase {
  const fault = sites[trial.trigger.site ?? ''];
  if (trial.role === 'capacity') return fault ? ['Rising injected latency in ', { code: functionOf(fault), title: placeOf(fault) }] : ['No trigger'];
  return trial.trigger.event || trial.trigger.site ? capital(triggerPhrase(trial.trigger, fault)) : ['No trigger (a control)'];
}

export const conditionOf = (trial: Trial): Phrase => (trial.under ? marked(`, with ${trial.under}`) : []);

// A held test keeps its plan in its settings, and only the test's name tells a reader something.
export const settingsText = (settings: Record<string, string>): string =>
  settings['the test'] ?? Object.entries(settings).map(([name, value]) => `${name} ${value}`).join(', ');

// Such a trial only measures, and has no outage and no recovery.
export const isProbe = (trial: Trial): boolean => trial.role === 'capacity' || trial.role === 'force';

// "void" and "settled" say more than the outcomes that they belong to.
export const outcomeOf = (trial: Trial): string =>
  (trial.void ? 'void' : isProbe(trial) && trial.outcome !== 'not made' ? 'measured' : trial.settled ? 'settled' : trial.outcome);

// The values of the JSON in the words of the manual. Other values are their own words.
const outcomeWords: Record<string, string> = { stayed: 'did not recover', 'does not come back': 'failed permanently', 'not made': 'skipped', void: 'invalid' };
const phaseWords: Record<string, string> = {
  sweep: 'exploration', bisect: 'search for the threshold', larger: 'larger size', 'knock-out': 'ablation', 'long watch': 'long observation',
};
export const outcomeText = (trial: Trial): string =>
  (trial.verify_failed ? 'data lost or wrong' : trial.suspicion && outcomeOf(trial) === 'recovered' ? 'health is back, but errors continue' : outcomeWords[outcomeOf(trial)] ?? outcomeOf(trial));
export const phaseText = (trial: Trial): string => phaseWords[trial.role] ?? trial.role;

export const healthText = ({ health }: Trial): string => (health ? `${rate(health.before)} → ${rate(health.after)}` : '');

const quote = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll(`'`, `'\\''`)}'`);

// For a POSIX shell, which makes the folder of the spools. A variable's name must stand outside the quotes; one that a
// shell does not take, and an entry without a value, which unsets the variable, need `env` (as in runner/tests/repro.cc).
export function shellLine(environment: string[], command: string[]): string {
  const nameOf = (entry: string) => /^[A-Za-z_]\w*=/.exec(entry)?.[0] ?? '';
  const variable = (entry: string) => nameOf(entry) + (nameOf(entry) === 'CSNAKE_SPOOL=' ? '"$(mktemp -d)"' : quote(entry.slice(nameOf(entry).length)));
  const unset = environment.filter((entry) => !entry.includes('=')).map((name) => `-u ${quote(name)}`);
  const env = environment.every(nameOf) ? [] : ['env', ...unset];
  const start = command[0]?.includes('=') ? ['nice -n 0'] : []; // The program would be taken for a variable.
  return [...env, ...environment.filter((entry) => entry.includes('=')).map(variable), ...start, ...command.map(quote)].join(' ');
}
