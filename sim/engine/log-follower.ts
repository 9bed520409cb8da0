/**
 * Executes the log of a live network in place of the event list. Each entry becomes one event, so
 * the judge, reports and UIs work as for a simulated run.
 *
 * Messages, timers and events of the scenario still enter the event list, but they wait there until
 * an entry says that they happened. That gives each event its cause. An action of the scenario does
 * not touch a process at once: it becomes a command, and later entries say what the process did.
 */
import type { Input } from '../contract/input.ts';
import type { Address, Kinded, ProtocolTypes, RequestId } from '../contract/protocol-types.ts';
import { Stream } from '../random/stream.ts';
import { actionLabel } from '../scenario/label.ts';
import { type LiveCommand, type LiveEntry, type LiveLog, type LoggedStep, requesterOf } from '../scenario/live-log.ts';
import type { Action } from '../scenario/plan.ts';
import { ContractViolationError } from './contract-violation.ts';
import { hashEffects, toCanonicalJson } from './effect-hash.ts';
import type { Engine } from './engine.ts';
import {
  ACTION,
  DATAGRAM,
  EVENTS,
  FAILURE,
  HELD,
  isMessage,
  REPLY,
  REQUEST,
  RESTART,
  TIMEOUT,
  TIMER,
} from './event-kind.ts';
import { ScheduledEvent } from './event-queue.ts';
import { EnginePart } from './part.ts';
import type { ProcessRecord } from './processes/process-record.ts';

type EntryOf<Kind> = Extract<LiveEntry, { readonly kind: Kind }>;
type Subject = Pick<ScheduledEvent, 'kind' | 'target' | 'peer' | 'payload'>;

/** A message that has not arrived after this time counts as lost. */
const LOST_AFTER_US = 30_000_000;

const MESSAGE_EVENTS = { datagram: DATAGRAM, request: REQUEST, reply: REPLY };
const NETWORK_EVENTS = [DATAGRAM, TIMER, REQUEST, REPLY, TIMEOUT, FAILURE];

export class LogFollower<P extends ProtocolTypes> extends EnginePart<P> {
  /** What the clock of the current process showed. */
  clockUs = 0;
  private readonly log: LiveLog;
  private readonly onCommand: (command: LiveCommand) => void;
  /** Whether the scenario or a client acts now, and not a process. */
  private isCommanding = false;

  constructor(engine: Engine<P>, log: LiveLog, onCommand: (command: LiveCommand) => void = () => {}) {
    super(engine);
    this.log = log;
    this.onCommand = onCommand;
  }

  /** The time of the next entry, or Infinity. */
  get nextUs(): number {
    return this.nextEntry?.us ?? Infinity;
  }

  private get nextEntry(): LiveEntry | undefined {
    return this.log.entries[this.engine.followed - this.log.discarded];
  }

  /** The event that the next `scenario` entry carries out. */
  get nextOfScenario(): ScheduledEvent | undefined {
    return this.findFirst(({ kind }) => !NETWORK_EVENTS.includes(kind));
  }

  /** Like `Engine.advance`, but never beyond the end of the log. */
  advance(untilUs: number, atMost: number): number {
    const { engine, log } = this;
    const limitUs = Math.min(untilUs, log.untilUs);
    let handled = 0;
    while (handled < atMost && engine.contractViolation === null) {
      const entry = this.nextEntry;
      const measureUs = engine.measurements.nextUs;
      if (measureUs < this.nextUs && measureUs <= limitUs) {
        engine.nowUs = measureUs;
        engine.measurements.measure();
      } else if (entry !== undefined && entry.us <= limitUs) {
        handled++;
        engine.followed++;
        this.follow(entry);
      } else {
        engine.nowUs = Math.max(engine.nowUs, limitUs);
        if (log.isOver && limitUs >= engine.plan.durationUs) engine.finish();
        break;
      }
    }
    return handled;
  }

  /** @returns true if this must wait for the real process. Then it gets the command. */
  defer(command: LiveCommand): boolean {
    if (this.isCommanding) this.onCommand(command);
    return this.isCommanding;
  }

  reply(from: Address, id: RequestId, message: Kinded): void {
    const { engine } = this;
    const to = requesterOf(id);
    if (to in engine.processes) engine.schedule(0, REPLY, to, from, id, message);
    else engine.transport.drop('late', from, -1, message);
  }

  // --- One entry ---

  private follow(entry: LiveEntry): void {
    const { engine } = this;
    this.isCommanding = entry.kind === 'scenario' || entry.kind === 'invoke' || entry.kind === 'action';
    this.clockUs = 'clockUs' in entry ? entry.clockUs : entry.us;
    if (entry.kind === 'scenario') {
      const due = this.nextOfScenario ?? this.fail('the scenario has no further event');
      engine.queue.remove(due);
      this.handle(entry, due, due, () => EVENTS[due.kind].handle(due, engine as unknown as Engine));
      return;
    }
    const process = engine.processes[entry.process] ?? this.fail(`there is no process ${entry.process}`);
    if (entry.kind === 'input') this.followInput(entry, process);
    else if (entry.kind === 'start')
      this.handle(entry, about(RESTART, entry.process), null, () => this.start(entry, process));
    else this.handle(entry, about(ACTION, -1), null, () => this.act(entry, process));
  }

  /** @param pending the event of the list that happens now; null if nothing in the run caused it. */
  private handle(entry: LiveEntry, subject: Subject, pending: ScheduledEvent | null, act: () => void): void {
    const { engine } = this;
    const { kind, target, peer, payload } = subject;
    const { sequence = engine.scheduled++, cause = -1, bornUs = entry.us, operation = -1 } = pending ?? {};
    const event = new ScheduledEvent(entry.us, sequence, kind, target, peer, 0, payload, cause, bornUs);
    event.operation = entry.kind === 'input' && entry.input.kind === 'operation' ? entry.input.id : operation;
    engine.handle(event, () => {
      act();
      this.dropUndeliverable();
    });
  }

  private followInput(entry: EntryOf<'input'>, process: ProcessRecord<P>): void {
    if (!process.live) this.fail(`${process.name} is not running`);
    const { input, timerId = 0 } = entry;
    const { address } = process;
    const step = () => {
      this.engine.machines.step(address, input as Input<P>);
      this.compareEffects(process, entry);
    };
    if (input.kind === 'timer') {
      this.handle(entry, about(TIMER, address, -1, input.timer), this.takeTimer(address, input.timer, timerId), step);
    } else if (input.kind === 'failure') {
      const kind = input.reason === 'timeout' ? TIMEOUT : FAILURE;
      this.handle(entry, about(kind, address, input.to), this.closeRequest(address, input.to, input.tag), step);
    } else if ('message' in input) {
      if (input.kind === 'reply') this.closeRequest(address, input.from, input.tag);
      const arrival = about(MESSAGE_EVENTS[input.kind], address, input.from, input.message);
      this.handle(entry, arrival, this.takeMessage(arrival), step);
    } else this.handle(entry, about(HELD, address), null, step);
  }

  private start(entry: EntryOf<'start'>, process: ProcessRecord<P>): void {
    if (process.live) this.fail(`${process.name} is running already`);
    process.durable = entry.durable;
    process.stream = new Stream(entry.seed);
    this.engine.lifecycle.startAgain(process, process.boot);
    this.engine.recordDisturbance();
    this.compareEffects(process, entry);
  }

  private act(entry: EntryOf<'invoke' | 'action' | 'stop'>, process: ProcessRecord<P>): void {
    const { operations, plan, lifecycle } = this.engine;
    if (entry.kind === 'invoke') {
      const spec = plan.system.operations[entry.name] ?? this.fail(`there is no operation ${entry.name}`);
      operations.issue(spec, entry.operation, process.address);
    } else if (entry.kind === 'action') this.inject(toAction(entry, process.name), entry.us);
    else if (entry.how === 'killed') this.inject(toAction({ action: 'crash' }, process.name), entry.us);
    else {
      lifecycle.end(process, entry.how);
      this.engine.recordDisturbance();
    }
  }

  private inject(action: Action, atUs: number): void {
    this.engine.environment.actions.injectNow({
      action,
      label: actionLabel(action),
      atUs,
      afterEvent: null,
      place: null,
    });
  }

  private compareEffects({ name }: ProcessRecord<P>, { effects, hash = 0 }: LoggedStep): void {
    const { fingerprint, machines } = this.engine;
    const { rows, count } = machines.context;
    fingerprint.mix(effects ?? hash);
    if (effects !== undefined && hashEffects(rows.slice(0, count)) !== effects)
      this.fail(`the real process of ${name} had other effects in this step`);
  }

  private fail(why: string): never {
    throw new ContractViolationError('same states', `the run does not match its log: ${why}`);
  }

  // --- What waits in the event list ---

  private takeTimer(address: Address, { kind: name }: Kinded, id: number): ScheduledEvent | null {
    const timer = this.findFirst(
      ({ kind, target, extra, payload }) =>
        kind === TIMER && target === address && extra === id && (payload as Kinded).kind === name,
    );
    this.engine.timers.cancel(address, name, id);
    return timer ?? null;
  }

  /** @returns its timeout, which knows the cause of the request. */
  private closeRequest(from: Address, to: Address, tag: unknown): ScheduledEvent | null {
    const { transport, connections } = this.engine;
    const request = transport.requestsOf(from).findLast((each) => each.to === to && isSame(each.tag, tag));
    if (request === undefined) return null;
    connections.close(request);
    return request.timeout;
  }

  /** Null for a message from outside, such as a text that a user sent to a multicast group. */
  private takeMessage({ kind, target, peer, payload }: Subject): ScheduledEvent | null {
    const sent = this.findFirst(
      (each) => each.kind === kind && each.target === target && each.peer === peer && isSame(each.payload, payload),
    );
    if (sent === undefined) this.engine.counters.countSent((payload as Kinded).kind);
    else this.engine.queue.remove(sent);
    return sent ?? null;
  }

  /** No entry tells of a message that did not arrive. */
  private dropUndeliverable(): void {
    const { queue, transport, nowUs } = this.engine;
    const isOver = (event: ScheduledEvent) =>
      event.kind === FAILURE ||
      (isMessage(event) && (!transport.isLive(event.target) || nowUs - event.bornUs > LOST_AFTER_US));
    const over = queue.snapshot().filter(isOver);
    for (const event of over.sort((a, b) => a.sequence - b.sequence)) {
      const { kind, peer, target, payload } = event;
      queue.remove(event);
      const reason = !transport.isLive(target) ? 'dead' : kind === REPLY ? 'late' : 'lost';
      if (kind !== FAILURE) transport.drop(reason, peer, target, payload as Kinded);
    }
  }

  private findFirst(matches: (event: ScheduledEvent) => boolean): ScheduledEvent | undefined {
    let first: ScheduledEvent | undefined;
    for (const event of this.engine.queue.snapshot())
      if ((first === undefined || event.isBefore(first)) && matches(event)) first = event;
    return first;
  }
}

function about(kind: number, target: Address, peer = -1, payload: unknown = null): Subject {
  return { kind, target, peer, payload };
}

function isSame(one: unknown, other: unknown): boolean {
  return toCanonicalJson(one) === toCanonicalJson(other);
}

function toAction({ action: kind, via }: Pick<EntryOf<'action'>, 'action' | 'via'>, name: string): Action {
  const who = [{ kind: 'name', name }] as const;
  switch (kind) {
    case 'crash':
      return { kind, who, restartAfterUs: null, guard: false };
    case 'restart':
      return { kind, who };
    case 'leave':
      return { kind, who, guard: false };
    case 'join':
      return { kind, arguments: via === undefined ? { name } : { name, via }, count: 1 };
  }
}
