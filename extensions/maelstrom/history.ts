/**
 * Makes a property from a checker of histories. The checker gets each request once, so a long run
 * takes linear time. After a step back, a new checker reads the history from its start.
 */
import type { OperationClock } from '../../sim/linearizability/span.ts';
import type { Address, Property, Reason, World } from '../../sim/protocol.ts';
import type { JsonObject } from './json.ts';
import { type Config, timeLimitUs } from './settings.ts';
import type { JudgeState, Request, Types } from './types.ts';

export interface Anomaly {
  /** One sentence. Further lines may list requests. */
  readonly message: string;
  readonly processes: readonly Address[];
  /** The messages that an explanation should show. */
  readonly matters?: Reason['matters'];
}

export interface Checker {
  /** Gets each request before any that ends after its start. Its outcome must not be read here. */
  begin?(request: Request): void;
  /** Gets requests in the order of their ends, and final reads too. The first anomaly is final. */
  end(request: Request): Anomaly | null;
}

export type Rule = Property<Types, JudgeState>;

export function historyRule(
  description: string,
  createChecker: (config: Config, clock: OperationClock) => Checker,
): Rule {
  const readers = new WeakMap<World<Types>, HistoryReader>();
  const check = (world: World<Types>, { finalReads }: JudgeState) => {
    const ended = world.ended();
    let reader = readers.get(world);
    if (reader === undefined || !reader.continues(ended, finalReads)) {
      reader = new HistoryReader(createChecker(world.config, world));
      readers.set(world, reader);
    }
    return reader.read(ended, world.pending(), finalReads);
  };
  return {
    description,
    aboutAnswers: true,
    touchedBy: () => false,
    check(world, judged) {
      const anomaly = check(world, judged);
      return anomaly && { message: anomaly.message, processes: anomaly.processes };
    },
    explain(world, judged) {
      const { processes = [], matters } = check(world, judged) ?? {};
      return matters === undefined ? null : { sentences: [], processes, matters };
    },
  };
}

class HistoryReader {
  private readonly checker: Checker;
  private readonly ended: Request[] = [];
  private readonly finalReads: Request[] = [];
  private readonly begun = new Set<number>();
  private anomaly: Anomaly | null = null;

  constructor(checker: Checker) {
    this.checker = checker;
  }

  /** Whether this history extends the one that was read. Another branch has other records. */
  continues(ended: readonly Request[], finalReads: readonly Request[]): boolean {
    const extend = (read: readonly Request[], all: readonly Request[]) => read.at(-1) === all[read.length - 1];
    return extend(this.ended, ended) && extend(this.finalReads, finalReads);
  }

  read(ended: readonly Request[], pending: readonly Request[], finalReads: readonly Request[]): Anomaly | null {
    const [fresh, freshFinal] = [ended.slice(this.ended.length), finalReads.slice(this.finalReads.length)];
    const waiting = [...fresh, ...pending].filter(({ id }) => !this.begun.has(id)).sort((a, b) => b.id - a.id);
    for (const request of [...fresh, ...freshFinal]) {
      (isFinalRead(request) ? this.finalReads : this.ended).push(request);
      const endUs = isFinalRead(request) ? Infinity : (request.endUs ?? Infinity);
      while ((waiting.at(-1)?.startUs ?? Number.NaN) <= endUs) this.begin(waiting.pop() as Request);
      this.anomaly ??= this.checker.end(request);
    }
    return this.anomaly;
  }

  private begin(request: Request): void {
    this.begun.add(request.id);
    this.checker.begin?.(request);
  }
}

export function isFinalRead({ id }: Request): boolean {
  return id < 0;
}

/** The response to a successful request of this kind; null for all other requests. */
export function okBody({ operation, outcome }: Request, kind: string): JsonObject | null {
  return operation.kind === kind && outcome?.kind === 'ok' ? outcome.body : null;
}

/** Whether the final reads must show its effect: it succeeded, and the system had time to recover. */
export function isSettled({ outcome, startUs }: Request, config: Config): boolean {
  return outcome?.kind === 'ok' && startUs <= timeLimitUs(config);
}

export function nodeOf({ issuer }: Request): string {
  return `n${issuer}`;
}

export function anomalyOf(message: string, ...requests: readonly Request[]): Anomaly {
  return { message, processes: [...new Set(requests.map(({ issuer }) => issuer))] };
}
