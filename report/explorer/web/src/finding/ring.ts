// ring.ts — a cycle as its reader follows it: hops in order, and the stations of the drawing.
import type { Cycle, Edge, Fault } from '../api/answers';
import { isStructural } from '../words/phrases';

export interface Hop {
  index: number;  // In the cycle; `csnake repro FINGERPRINT/index` repeats it.
  edge: Edge;
  cause: Fault;
  effect: Fault;
}

// A place in the drawing: what is injected next, and the loops through which it got there without an injection.
export interface Station { fault: Fault; via: Fault[]; leaves: Hop }

// Begins where a delay is injected, because that is how such an outage is told. An edge between unknown faults is left out.
export function hopsOf(cycle: Cycle): Hop[] {
  const hops = cycle.edges.flatMap((edge, index) => {
    const cause = cycle.faults[edge.from], effect = cycle.faults[edge.to];
    return cause && effect ? [{ index, edge, cause, effect }] : [];
  });
  const first = hops.findIndex((hop) => hop.cause.kind === 'delay' && !isStructural(hop.edge.type));
  return [...hops.slice(Math.max(0, first)), ...hops.slice(0, Math.max(0, first))];
}

// Structural hops are no experiments: the loops that they join stand in one station. `hops` begin with a measured one.
export function stationsOf(hops: Hop[]): Station[] {
  const stations: Station[] = [];
  let via: Fault[] = [];
  for (const hop of hops) {
    if (isStructural(hop.edge.type)) via.push(hop.cause);
    else {
      stations.push({ fault: hop.cause, via, leaves: hop });
      via = [];
    }
  }
  if (stations[0]) stations[0].via = [...via, ...stations[0].via];
  return stations;
}
