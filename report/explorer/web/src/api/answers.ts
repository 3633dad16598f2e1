// answers.ts — the only way to data: the server's answers, or those that a saved page holds.
//
//   ../../../api/openapi.yaml => schema.d.ts (npm run types) => here => screens
import type { components } from './schema';

type Schemas = components['schemas'];
export type Kind = Schemas['Kind'];
export type Verdict = Schemas['Verdict'];
export type Status = Schemas['Status'];
export type EdgeType = Schemas['EdgeType'];
export type Fault = Schemas['Fault'];
export type Site = Schemas['SiteWithSource'];
export type SiteDetail = Schemas['SiteDetail'];
export type Neighbour = Schemas['Neighbour'];
export type Source = Schemas['Source'];
export type Overview = Schemas['Overview'];
export type Survival = Schemas['Survival'];
export type Notice = Schemas['Notice'];
export type FindingRow = Schemas['FindingRow'];
export type Finding = Schemas['Finding'];
export type Account = Schemas['Account'];
export type Cycle = Schemas['Cycle'];
export type Dose = Schemas['Dose'];
export type Edge = Schemas['Edge'];
export type Meeting = Schemas['Meeting'];
export type Situation = Schemas['Situation'];
export type Soak = Schemas['Soak'];
export type Diagnosis = NonNullable<Schemas['Diagnosis']>;
export type Step = Schemas['Step'];
export type Frame = Schemas['Frame'];
export type FrameSources = Schemas['FrameSources'];
export type Sentences = Schemas['Sentences'];
export type SustainingLoop = Schemas['SustainingLoop'];
export type LoopOfFinding = Schemas['LoopOfFinding'];
export type Timeline = Schemas['Timeline'];
export type Trigger = Schemas['Trigger'];
export type Triage = Schemas['Triage'];
export type PastTriage = Schemas['PastTriage'];
export type TriageChange = Schemas['TriageRequest']['changes'][number];
export type GraphMap = Schemas['Map'];
export type Run = Schemas['Run'];
export type RunDetail = Schemas['RunDetail'];
export type Trial = Schemas['Trial'];
export type Lanes = Schemas['Lanes'];
export type Health = Schemas['Health'];
export type Live = Schemas['Live'];

const embedded = readEmbedded();
// A saved page: nothing can be written, nothing is live, and only what it holds can be shown.
export const isSaved = embedded !== undefined;
const token = takeToken();
const asked = new Map<string, Promise<unknown>>();

function readEmbedded(): Record<string, unknown> | undefined {
  const text = document.getElementById('answers')?.textContent?.trim();
  return text ? (JSON.parse(text) as Record<string, unknown>) : undefined;
}

// The token of the address is kept for this tab, and taken out of the address so that a link passed on does not carry it.
function takeToken(): string {
  const given = new URLSearchParams(location.search).get('token');
  try {
    if (given) sessionStorage.setItem('csnake-token', given);
    if (given) history.replaceState(history.state, '', location.pathname + location.hash);
    return given ?? sessionStorage.getItem('csnake-token') ?? '';
  } catch {
    return given ?? '';  // Storage is switched off: the address keeps its token.
  }
}

function ask<T>(path: string): Promise<T> {
  const known = asked.get(path);
  if (known) return known as Promise<T>;
  const answer = embedded ? fromPage(embedded, path) : fromServer(path);
  asked.set(path, answer);
  answer.catch(() => asked.delete(path));
  return answer as Promise<T>;
}

// Next time the server is asked again.
export function forgetAnswers(): void {
  asked.clear();
}

async function fromPage(answers: Record<string, unknown>, path: string): Promise<unknown> {
  if (path in answers) return answers[path];
  throw new Error('This saved page does not hold what was asked for. Open the campaign itself: csnake explore');
}

async function fromServer(path: string, init?: RequestInit): Promise<unknown> {
  const response = await fetch(path, init).catch(() => {
    throw new Error('The explorer does not answer; it may have been ended. Start it again: csnake explore');
  });
  const answer: unknown = await response.json().catch(() => undefined);
  if (response.ok || response.status === 409) return answer;
  const problem = (answer as Schemas['Problem'] | undefined)?.error;
  throw new Error(problem ?? `The explorer answered ${response.status} to ${path}.`);
}

export const api = {
  overview: () => ask<Overview>('/api/overview'),
  findings: () => ask<Schemas['FindingList']>('/api/findings'),
  finding: (id: string) => ask<Finding>(`/api/findings/${encodeURIComponent(id)}`),
  map: () => ask<GraphMap>('/api/map'),
  site: (site: string) => ask<SiteDetail>(`/api/sites/${encodeURIComponent(site)}`),
  source: (site: string, lines: number) => ask<Source>(`/api/sites/${encodeURIComponent(site)}/source?lines=${lines}`),
  runs: () => ask<Schemas['RunList']>('/api/runs'),
  run: (id: string) => ask<RunDetail>(`/api/runs/${encodeURIComponent(id)}`),
  trials: () => ask<Schemas['TrialList']>('/api/trials'),
  lanes: (id: string) => ask<Lanes>(`/api/trials/${encodeURIComponent(id)}`),
  health: () => ask<Health>('/api/health'),
};

// Writes all changes or none. `taken`: someone else changed one of these decisions first; `decisions` has them as they are now.
export async function decide(changes: TriageChange[]): Promise<{ taken: boolean; decisions: Record<string, Triage>; written?: string }> {
  const response = await fetch('/api/triage', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...(token && { 'X-CSnake-Token': token }) },  // Without it the cookie of the address counts.
    body: JSON.stringify({ changes }),
  }).catch(() => {
    throw new Error('The explorer does not answer; nothing was written. Start it again: csnake explore');
  });
  const answer = (await response.json().catch(() => ({}))) as Partial<Schemas['TriageAnswer'] & Schemas['Problem']>;
  if (!answer.decisions) throw new Error(answer.error ?? `The explorer answered ${response.status}; nothing was written.`);
  forgetAnswers();
  return { taken: response.status === 409, decisions: answer.decisions, written: answer.written };
}
