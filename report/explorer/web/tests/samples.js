// samples.js — answers as the server gives them, made without it.
//
//   `csnake cycles --json` and the source tree => fromFindings(): a real campaign, small
//   a number of edges and a seed               => synthetic():    any size, the same each time
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

// What the page asks for each finding, site and screen, by path.
export function fromFindings(stored, root, project) {
  const sites = new Map();
  const files = new Map();
  const linesOf = (file) => {
    if (!files.has(file)) {
      try { files.set(file, readFileSync(join(root, file), 'utf8').split('\n')); } catch { files.set(file, null); }
    }
    return files.get(file);
  };
  const withSource = (fault) => {
    const lines = fault.file && linesOf(fault.file);
    if (!lines) return { ...fault, source_missing: `${fault.file ?? 'The file'} is not there any more.` };
    const first = Math.max(1, fault.line - 14);
    return { ...fault, source: { first_line: first, lines: lines.slice(first - 1, fault.line + 14) } };
  };
  for (const cluster of stored.clusters) for (const cycle of cluster.cycles) for (const fault of cycle.faults) sites.set(fault.site, fault);
  const answers = {};
  const rows = stored.clusters.map((cluster) => {
    const [best] = cluster.cycles;
    const named = new Set(cluster.cycles.slice(0, 20).flatMap((cycle) => cycle.faults.map((fault) => fault.site)));
    for (const site of cluster.soak?.persists ?? []) named.add(site);
    for (const trigger of [cluster.soak?.trigger, ...(cluster.soak?.other_triggers ?? [])]) if (trigger?.site) named.add(trigger.site);
    for (const rate of cluster.soak?.timeline.rates ?? []) if (rate.site) named.add(rate.site);
    answers[`/api/findings/${cluster.id}`] = {
      ...cluster, cycles: cluster.cycles.slice(0, 20),
      sites: Object.fromEntries([...named].filter((site) => sites.has(site)).map((site) => [site, withSource(sites.get(site))])),
    };
    return {
      id: cluster.id, fingerprint: best.fingerprint, verdict: cluster.verdict, explanation: cluster.explanation, rank: cluster.rank, story: cluster.story, faults: best.faults,
      workloads: [...new Set(best.edges.map((edge) => edge.workload).filter(Boolean))],
      ...(cluster.soak && { soak: { name: cluster.soak.name, title: cluster.story.split('. ')[0], trigger: cluster.soak.trigger, ...(sites.has(cluster.soak.trigger.site) && { fault: sites.get(cluster.soak.trigger.site) }), recovered_ms: cluster.soak.recovered_ms, stayed_ms: cluster.soak.stayed_ms,
        persists: cluster.soak.persists.filter((site) => sites.has(site)).slice(0, 3).map((site) => sites.get(site)) } }),
    };
  });
  return { ...frame(rows, [...sites.values()], stored.campaign, project), ...answers };
}

// The same generator everywhere: https://en.wikipedia.org/wiki/Linear_congruential_generator
function numbers(seed) {
  let state = seed;
  return (below) => { state = (Math.imul(state, 1664525) + 1013904223) >>> 0; return state % below; };
}
const hex = (number, digits) => number.toString(16).padStart(digits, '0');

// A campaign with so many edges, and a finding for every hundred of them.
export function synthetic(edges, seed = 1) {
  const next = numbers(seed), kinds = ['delay', 'throw', 'error_return', 'library_error', 'negation', 'detector'];
  const folders = ['raft', 'log', 'rpc', 'storage', 'server', 'client', 'recovery', 'scheduler', 'metadata', 'compaction', 'gossip', 'session'];
  const faults = Array.from({ length: Math.max(40, Math.round(edges / 8)) }, (_, i) => {
    const folder = folders[next(folders.length)], unit = next(Math.max(3, edges / 4000)), name = `${folder[0].toUpperCase()}${folder.slice(1)}${hex(unit, 1)}`;
    return { site: hex(i + 1, 16), kind: kinds[next(kinds.length)], file: `src/${folder}/${name.toLowerCase()}.cc`, line: 20 + next(800), column: 3, function: `store::${folder}::${name}::Handle${i}`, text: `if (attempts > ${i})`, value: i % 2 === 0 };
  });
  const map = { faults, from: [], to: [], type: [], workloads: [], findings: {} };
  for (let i = 0; i < edges; ++i) {
    const from = next(faults.length), to = next(3) ? Math.min(faults.length - 1, Math.max(0, from + next(60) - 30)) : next(faults.length);
    map.from.push(from); map.to.push(to); map.workloads.push(1 + next(4));
    map.type.push(faults[from].kind === 'delay' ? (faults[to].kind === 'delay' ? 'S+(D)' : 'E(D)') : faults[to].kind === 'delay' ? 'S+(I)' : 'E(I)');
  }
  const rows = Array.from({ length: Math.max(12, Math.round(edges / 100)) }, (_, i) => {
    const loop = Array.from({ length: 2 + next(3) }, () => next(faults.length)), id = `c-${hex(i + 1, 12)}`;
    map.findings[id] = loop;
    return { id, fingerprint: hex(i + 77, 16), verdict: i < 3 ? 'confirmed' : i % 3 ? 'plausible' : 'damped', rank: i + 1, story: `Loop ${i + 1}`, faults: loop.map((at) => faults[at]), workloads: [`Suite${next(30)}.Case${next(9)}`], status: i % 4 ? 'known' : 'new' };
  });
  return { ...frame(rows, faults, 'synthetic', 'store'), '/api/map': map };
}

function frame(rows, sites, campaign, project) {
  const verdicts = {};
  for (const row of rows) verdicts[row.verdict] = (verdicts[row.verdict] ?? 0) + 1;
  const workloads = [...new Set(rows.flatMap((row) => row.workloads))];
  return {
    '/api/overview': { project, campaign, read_only: false, complete: true, verdicts, notices: [],
      done: { workloads: workloads.length, workloads_excluded: 0, sites: sites.length, sites_reached: sites.length, runs: 0, trials: 0 } },
    '/api/findings': { findings: rows },
    '/api/map': { faults: [], from: [], to: [], type: [], workloads: [] },
    '/api/runs': { total: 0, runs: [], sites: {} },
    '/api/trials': { trials: [], sites: {} },
    '/api/health': { workloads: [], losses: [], exclusions: [] },
  };
}

// The page with answers inside, as `csnake explore --save` writes it.
export function savedPage(page, answers) {
  const empty = '<script type="application/json" id="answers"></script>';
  if (page.split(empty).length !== 2) throw new Error('the page has no single place for answers');
  const json = JSON.stringify(answers).replaceAll('<', '\\u003c').replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');
  return page.replace(empty, () => empty.replace('></', `>${json}</`));
}
