// The judge of news without a run. A test says what the database commits, and what clients get.

import { endOf } from '../../../../protocols/news/database/log.ts';
import type {
  NewsRow,
  Operation,
  Outcome,
  Refusal,
  Statement,
  StatementResult,
} from '../../../../protocols/news/database/statements.ts';
import { get, type Tables } from '../../../../protocols/news/database/tables.ts';
import { execute } from '../../../../protocols/news/database/transactions.ts';
import { news } from '../../../../protocols/news/index.ts';
import type { JudgeState } from '../../../../protocols/news/judge/state.ts';
import type { DatabaseState } from '../../../../protocols/news/state.ts';
import type { NewsTypes } from '../../../../protocols/news/types.ts';
import {
  type Judgement,
  type Observation,
  type OperationRecord,
  type RunSummary,
  SECOND,
  type Violation,
} from '../../../../sim/index.ts';
import { recordOf, StillWorld } from '../../../support/protocols/stub-world.ts';
import { configOf } from '../config.ts';

/** An outcome without its retries and the process that answered. */
type Given = { readonly kind: Outcome['kind'] } & Readonly<Record<string, unknown>>;

export const DONE: Given = { kind: 'done' };
export const refused = (reason: Refusal): Given => ({ kind: 'refused', reason });
export const failed = (executed: 'no' | 'unknown'): Given => ({ kind: 'failed', at: 'node', executed });
export const shown = (...ids: number[]): Given => ({ kind: 'news', news: ids.map(rowOf) });
export const listed = (...areas: string[]): Given => ({ kind: 'areas', areas });
export const ALL: Operation = { kind: 'read', area: 'sport', unread: false };
export const UNREAD: Operation = { kind: 'read', area: 'sport', unread: true };
export const PUBLISH: Operation = { kind: 'publish', area: 'sport', text: 'goal' };

function rowOf(id: number): NewsRow {
  return { id, area: 'sport', author: 'user1', text: `news ${id}`, at: 0 };
}

/** user1 is an administrator. Both users are logged in, and have subscribed to sport and politics. */
export class JudgeHarness {
  readonly world: StillWorld<NewsTypes, JudgeState>;
  judged: JudgeState;
  private readonly records: OperationRecord<NewsTypes>[] = [];
  private readonly ended: { kind: string; startUs: number; verdict: string }[] = [];

  constructor(settings: object = {}, variant: 'described' | 'hardened' = 'described') {
    this.world = new StillWorld(news, configOf(variant, { users: 2, areas: 2, replicas: 1, ...settings }));
    this.world.patch('database', { duty: 'primary' });
    this.judged = news.judge.init(this.world);
    for (const user of ['user1', 'user2']) {
      this.commit({ kind: 'login', user });
      this.world.patch(user, { token: this.session(user).token });
    }
  }

  get database(): DatabaseState {
    return this.world.process(0).state as DatabaseState;
  }

  at(seconds: number, moreUs = 0): this {
    this.world.nowUs = Math.round(seconds * SECOND) + moreUs;
    return this;
  }

  session(user: string) {
    return { user, token: get(this.database.tables.sessions, user)?.token ?? null };
  }

  observe(seen: Observation<NewsTypes>): void {
    if (seen.kind === 'changed' && !news.judge.watches?.(seen.before, seen.after)) return;
    this.judged = news.judge.observe(this.judged, seen, this.world);
  }

  /** Executes and logs a statement. It is not committed yet. */
  log(statement: Statement, operation: number | null = null): StatementResult {
    const { durable } = this.database;
    const transaction = { statement, key: null, operation };
    const atUs = this.world.nowUs;
    const { tables, result } = execute(this.database.tables, transaction, atUs, this.world.config);
    const position = { number: endOf(durable.log).number + 1, epoch: durable.configuration.epoch };
    const log = {
      ...durable.log,
      entries: [...durable.log.entries, { ...position, atUs, transaction, answer: result }],
    };
    this.world.patch('database', { tables, durable: { ...durable, log } });
    return result;
  }

  /** Commits all that is logged. @param corruption what a broken database changes besides. */
  confirm(corruption: Partial<Tables> | null = null): void {
    const tables = corruption === null ? this.database.tables : { ...this.database.tables, ...corruption };
    const committedUpTo = endOf(this.database.durable.log).number;
    this.observe(this.world.patch('database', { tables, committed: tables, committedUpTo }));
  }

  commit(statement: Statement, operation: number | null = null): StatementResult {
    const result = this.log(statement, operation);
    this.confirm();
    return result;
  }

  /** Commits an operation of a user as one statement. */
  commitFor(user: string, operation: Operation, id: number | null = null): StatementResult {
    const who =
      operation.kind === 'login' || operation.kind === 'register' ? { user } : { session: this.session(user) };
    return this.commit({ ...operation, ...who } as Statement, id);
  }

  begin(user: string, operation: Operation): number {
    const id = this.records.length;
    const record = recordOf<NewsTypes>(this.world.addressOf(user), operation, null, { id, startUs: this.world.nowUs });
    this.records.push(record);
    this.observe({ kind: 'began', record });
    return id;
  }

  end(id: number, given: Given): Judgement {
    const outcome = { retries: 0, by: null, ...given } as Outcome;
    const record = { ...this.records[id], outcome };
    const judgement = news.judge.verdict(this.judged, this.judged, record, this.world);
    this.observe({ kind: 'noted', address: record.issuer, note: { kind: 'ended', id, outcome } });
    this.ended.push({ kind: record.operation.kind, startUs: record.startUs, verdict: judgement.verdict });
    return judgement;
  }

  /** The metrics of the run so far. @param before the judge's state at the end of the warm-up. */
  summarize(before: JudgeState, measuredFromUs = 0) {
    const measured = this.ended.filter(({ startUs }) => startUs >= measuredFromUs);
    const countEnded = (kind: string, verdict?: string) =>
      measured.filter((each) => each.kind === kind && each.verdict === (verdict ?? each.verdict)).length;
    const run = { world: this.world, judged: this.judged, measuredFromUs, before: { judged: before }, countEnded };
    return news.summary!(run as unknown as RunSummary<NewsTypes, JudgeState>);
  }

  /** The verdict on this outcome, with its reason. @param meanwhile happens during the operation. */
  rate(user: string, operation: Operation, given: Given, meanwhile: (id: number) => unknown = () => {}): string {
    const id = this.begin(user, operation);
    meanwhile(id);
    const { verdict, why } = this.end(id, given);
    return why === undefined ? verdict : `${verdict}: ${why}`;
  }

  /** An operation that the database executes once, and answers truly. */
  perform(user: string, operation: Operation): Judgement {
    const id = this.begin(user, operation);
    return this.end(id, this.commitFor(user, operation, id) as Given);
  }

  /** Publishes `news 1`, `news 2` and so on. */
  publish(count = 1, user = 'user1', area = 'sport'): this {
    for (let i = 0; i < count; i++) {
      this.perform(user, { kind: 'publish', area, text: `news ${this.database.tables.nextNewsId}` });
    }
    return this;
  }

  assign(commission: string, ...areas: string[]): this {
    for (const area of areas) this.commit({ kind: 'assign', area, commission });
    return this;
  }

  stop(...names: string[]): this {
    for (const name of names) {
      this.world.set(name, { status: 'down' });
      this.observe({ kind: 'stopped', address: this.world.addressOf(name), status: 'down' });
    }
    return this;
  }

  start(name: string): this {
    const { address, incarnation } = this.world.process(this.world.addressOf(name));
    this.world.set(name, { status: 'up', incarnation: incarnation + 1 });
    this.observe({ kind: 'started', address });
    return this;
  }

  check(property: string): Violation | null {
    return news.properties[property].check(this.world, this.judged);
  }

  /** How often each anomaly has happened. */
  get anomalies(): Readonly<Record<string, number>> {
    return Object.fromEntries(Object.entries(this.judged.anomalies).map(([name, { count }]) => [name, count]));
  }
}
