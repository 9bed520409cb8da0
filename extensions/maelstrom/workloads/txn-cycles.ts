/**
 * Finds cycles of dependencies while a history grows. A new cycle has a new dependency, so the
 * search starts only from those. They mostly lead to recent transactions, which keeps it short.
 */
import { type OperationClock, spanOf } from '../../../sim/linearizability/span.ts';
import { type Anomaly, anomalyOf, type Checker } from '../history.ts';
import { clip } from '../json.ts';
import type { Request } from '../types.ts';
import { type Dependency, inferDependencies } from './txn-dependencies.ts';
import { type DataType, formatTransaction, type KeyHistory, TransactionHistory } from './txn-history.ts';

/** `real time`: the first transaction had ended before the second began. */
type Edge = Dependency | { readonly kind: 'real time'; readonly from: Request; readonly to: Request };

/**
 * @param kinds the dependencies that may form the cycle.
 * @param realTime the clock, if edges of real time count too.
 */
export function findCycle(
  type: DataType,
  kinds: readonly Dependency['kind'][],
  realTime: OperationClock | null = null,
): Checker {
  const history = new TransactionHistory(type);
  const graph = new Graph(realTime);
  const changed = new Set<KeyHistory>();
  return {
    begin(request) {
      graph.begin(request);
      for (const key of history.begin(request)) changed.add(key);
    },
    end(request) {
      graph.end(request);
      for (const { key } of history.end(request)) changed.add(key);
      const added = [...changed]
        .flatMap((key) => inferDependencies(type, key))
        .filter((edge) => kinds.includes(edge.kind) && graph.add(edge));
      changed.clear();
      const [shortest] = added
        .map((edge) => graph.findCycleThrough(edge))
        .filter((cycle) => cycle !== null)
        .sort((a, b) => a.length - b.length);
      return shortest === undefined ? null : describeCycle(shortest, graph);
    },
  };
}

class Graph {
  private readonly realTime: OperationClock | null;
  /** By the ids of both transactions; one dependency for each pair. */
  private readonly edges = new Map<number, Map<number, Dependency>>();
  /** In the order of their starts. Edges of real time are not stored, since there are too many. */
  private readonly begun: Request[] = [];
  private readonly ended = new Map<number, Request>();

  constructor(realTime: OperationClock | null) {
    this.realTime = realTime;
  }

  begin(request: Request): void {
    this.begun.push(request);
  }

  end(request: Request): void {
    this.ended.set(request.id, request);
  }

  /** The transaction with its outcome if it has ended, and otherwise without. */
  update(request: Request): Request {
    return this.ended.get(request.id) ?? { ...request, outcome: null, endUs: null };
  }

  /** @returns whether it is new. */
  add(edge: Dependency): boolean {
    const outgoing = this.edges.get(edge.from.id) ?? new Map<number, Dependency>();
    if (edge.from.id === edge.to.id || outgoing.has(edge.to.id)) return false;
    this.edges.set(edge.from.id, outgoing.set(edge.to.id, edge));
    return true;
  }

  /** A shortest one, by a breadth-first search. */
  findCycleThrough(first: Dependency): Edge[] | null {
    const reachedBy = new Map<number, Edge>([[first.to.id, first]]);
    const reach = (edge: Edge) => reachedBy.has(edge.to.id) || reachedBy.set(edge.to.id, edge);
    // The transactions from this index on have been reached.
    let later = this.begun.length;
    for (const { to: from } of reachedBy.values()) {
      if (from.id === first.from.id) return traceBack(from, reachedBy);
      for (const edge of this.edges.get(from.id)?.values() ?? []) reach(edge);
      const ended = this.ended.get(from.id);
      if (this.realTime === null || ended?.outcome?.kind !== 'ok') continue;
      const end = spanOf(ended, this.realTime).end ?? Infinity;
      while (later > 0 && spanOf(this.begun[later - 1], this.realTime).start > end)
        reach({ kind: 'real time', from, to: this.begun[--later] });
    }
    return null;
  }
}

/** The edges of the cycle that ends at a transaction, from its earliest transaction on. */
function traceBack(last: Request, reachedBy: ReadonlyMap<number, Edge>): Edge[] {
  const cycle = [reachedBy.get(last.id) as Edge];
  while (cycle[0].from.id !== last.id) cycle.unshift(reachedBy.get(cycle[0].from.id) as Edge);
  const start = cycle.reduce((best, { from }, index) => (from.id < cycle[best].from.id ? index : best), 0);
  return [...cycle.slice(start), ...cycle.slice(0, start)];
}

function describeCycle(cycle: readonly Edge[], graph: Graph): Anomaly {
  const lines = cycle.flatMap((edge) => [formatTransaction(graph.update(edge.from)), `    ${explainEdge(edge)}`]);
  const sentence = `transactions form a cycle (${nameCycle(cycle)}): each must come before the next, and the last before the first`;
  return anomalyOf([sentence, ...lines].join('\n'), ...cycle.map(({ from }) => from));
}

/** As Elle names it. */
function nameCycle(cycle: readonly Edge[]): string {
  const count = (wanted: Edge['kind']) => cycle.filter(({ kind }) => kind === wanted).length;
  const name = [count('wr') === 0 ? 'G0' : 'G1c', 'G-single'][count('rw')] ?? 'G2-item';
  return count('real time') === 0 ? name : `${name}-realtime`;
}

function explainEdge(edge: Edge): string {
  const [from, to] = [`#${edge.from.id}`, `#${edge.to.id}`];
  if (edge.kind === 'real time') return `real time: ${from} ended before ${to} began`;
  const value = `${clip(edge.value)} of key ${edge.key}`;
  return {
    wr: `wr: ${from} wrote ${value}, which ${to} read`,
    ww: `ww: ${from} wrote to the key before ${to} wrote ${value}`,
    rw: `rw: ${from} did not yet see ${value}, which ${to} wrote`,
  }[edge.kind];
}
