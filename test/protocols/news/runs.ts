import type { Operation, Outcome } from '../../../protocols/news/database/statements.ts';
import { news } from '../../../protocols/news/index.ts';
import type { NewsTypes } from '../../../protocols/news/types.ts';
import { type Action, type OperationRecord, SECOND, type Simulation, type WorkloadPlan } from '../../../sim/index.ts';
import { at, operation, type Parts, run } from '../../support/protocols/runs.ts';

/** A whole run with all properties watched, by default for a minute. */
export function runNews(parts: Parts, system = news) {
  const result = run(system, { durationUs: 60 * SECOND, ...parts });
  // No area is served for a moment at the start.
  const names = Object.keys(news.properties).filter((name) => name !== 'every area is served');
  return { ...result, broken: names.filter(result.wasViolated) };
}

type NewsRun = ReturnType<typeof runNews>;

export function firstViolation({ monitor }: NewsRun, name: string): string | null {
  return monitor(name).firstViolation?.violation.message ?? null;
}

export function ask(seconds: number, client: string, name: string, args: Readonly<Record<string, unknown>> = {}) {
  return at(seconds * SECOND, operation(name, client, args));
}

/** Faults drawn from a rate until a time. */
export function often(action: Action, perSecond: number, untilUs: number) {
  return { action, perSecond, untilUs };
}

type Work = Pick<WorkloadPlan, 'operation' | 'arrivals' | 'arguments'>;

export function work(operation: string, perSecond: number, args: Readonly<Record<string, unknown>> = {}): Work {
  return { operation, arrivals: { kind: 'rate', perSecond }, arguments: args };
}

/** All that users do, as a multiple of a lively mix. */
export function everything(times = 1): Work[] {
  return [
    work('publish', 2 * times),
    work('read', times),
    work('read', 2 * times, { unread: true }),
    work('deleteNews', 0.3 * times),
    work('subscribe', 0.4 * times),
    work('unsubscribe', 0.3 * times),
    work('addArea', 0.4 * times),
    work('deleteArea', 0.3 * times),
    work('listAreas', 0.2 * times),
    work('listSubscriptions', 0.2 * times),
    work('logout', 0.1 * times),
    work('login', 0.3 * times),
    work('register', 0.05 * times),
  ];
}

/** Operations as `client: operation → outcome`, in order of their beginnings. */
export function answersIn({ simulation }: NewsRun): string[] {
  return simulation.history.map((record) => line(simulation, record));
}

function line(simulation: Simulation<NewsTypes>, record: OperationRecord<NewsTypes>): string {
  const { name } = simulation.world.process(record.issuer);
  const outcome = record.outcome === null ? record.status : news.describe!.outcome!(record.outcome as Outcome);
  return `${name}: ${news.describe!.operation!(record.operation as Operation)} → ${outcome}`;
}
