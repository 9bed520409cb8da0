/** Plays a run once more, and records its steps, states and random draws up to a little after the failure. */

import { SECOND } from '../../base/time.ts';
import { CONTRACT_RULES } from '../../contract/contract-violation.ts';
import { allProcesses } from '../../contract/helpers.ts';
import type { Address } from '../../contract/protocol-types.ts';
import type { Checkpoint } from '../../engine/checkpoint.ts';
import { type RecordedAction, RecordedDraws } from '../../engine/recorded-draws.ts';
import type { Plan } from '../../scenario/plan.ts';
import { replaceExpectations } from '../../scenario/replace-expectations.ts';
import { Simulation } from '../../simulation/simulation.ts';
import { type Fact, isFiring, type RunStep, type StepReader, StepRecorder } from '../../steps/recorder.ts';
import { type TextContext, textContextOf } from '../../steps/text.ts';
import type { HasTime } from '../runs/time-limit.ts';
import { pause, playWithin, SLICE } from './budget.ts';
import { findDeadlineUs, isFalseInitially, mayHaveDeadline } from './deadline.ts';
import type { ExplainedStep, Pausable, WhyQuestion } from './question.ts';
import { captureState, isSameResult, isWaitingFor, type RunState } from './same-run.ts';
import { isSmallRun, StateHistory, type Transition } from './state-history.ts';

/** About this many events before a failure are recorded, since each stays in memory. Older ones count as given. */
export const MAX_RECORDED_EVENTS = 100_000;

export class RecordedRun {
  readonly question: WhyQuestion;
  /** With all its expectations and metrics. */
  readonly wholePlan: Plan;
  /** It checks only the property of the question. */
  readonly plan: Plan;
  readonly hasTime: HasTime;
  /** At the moment of the question after `record`; at an arbitrary moment after a re-run. */
  readonly run: Simulation;
  readonly draws = new RecordedDraws();
  readonly steps: RunStep[] = [];
  /** The latest states of each process, up to the failure. */
  readonly history = new StateHistory();
  /** The scenario events that changed something. */
  readonly actions = new Map<RecordedAction, ExplainedStep>();
  /** Faults that changed nothing. In a re-run without another fault they might. */
  readonly idleFaults: RecordedAction[] = [];
  /** When the recording of draws begins. */
  readonly fromUs: number;
  /** When the recording, and each re-run, ends. */
  untilUs = 0;
  /** For a property that had time to become true: when it was still false. Otherwise null. */
  deadlineUs: number | null = null;
  /** The number of the last event before the moment of the question. */
  failedEvent = 0;
  /** The run at that moment, with the message of its violation, and since when the property had been true. */
  recorded!: RunState & { readonly message: string; readonly heldSinceUs: number; readonly isFalseInitially: boolean };
  /** For texts. It keeps the names that a re-run may not have. */
  context: TextContext;
  /** Gets each fact. After the recording, each re-run puts its own reader here. */
  protected read: StepReader['read'] = (fact, step) => this.recordFact(fact, step);
  protected readonly recorder = new StepRecorder(
    { read: (fact, step, run) => this.read(fact, step, run) },
    this.history,
  );
  protected readonly checkpoints: Checkpoint[] = [];
  /** The scenario event of each operation that has waited for its service. */
  private readonly queuedActions = new Map<unknown, RecordedAction | undefined>();
  /** Whether the operation of the question has ended as it did in the original run. */
  private hasSameResult = false;

  constructor(plan: Plan, question: WhyQuestion, hasTime: HasTime) {
    const name = question.kind === 'property' ? question.name : null;
    const startUs = question.kind === 'answer' ? question.record.startUs - 1 : Infinity;
    this.question = question;
    this.wholePlan = plan;
    this.hasTime = hasTime;
    // A metric may watch another property.
    const measure = plan.measure && { measure: { ...plan.measure, metrics: [] } };
    const asked = plan.expect.filter(({ subject }) => subject.name === name);
    this.plan = { ...replaceExpectations(plan, asked), ...measure };
    const recentUs = Math.floor(question.us * (1 - MAX_RECORDED_EVENTS / (question.event + 1)));
    this.fromUs = Math.max(0, Math.min(startUs, recentUs));
    this.recorder.separatesInjections = true;
    this.recorder.interrupt(this.fromUs > 0);
    this.run = this.start(this.plan, this.fromUs > 0 ? null : this.draws);
    this.context = textContextOf(this.run);
  }

  /** Plays up to the moment of the question. */
  *record(): Pausable<void> {
    const { run, question, fromUs } = this;
    if (fromUs > 0) {
      yield* playWithin(this.hasTime, run, fromUs);
      run.setDraws(this.draws);
      this.recorder.interrupt(false);
    }
    yield* this.recordUntil(question.us, () => this.isAtQuestion(run));
    this.history.endStep(run.world);
    this.failedEvent = run.events;
    const [monitor] = run.monitors;
    this.recorded = {
      ...captureState(run),
      message: run.contractViolation?.message ?? monitor?.lastViolation?.message ?? '',
      heldSinceUs: monitor?.trueIntervals.at(-1)?.fromUs ?? 0,
      isFalseInitially: isFalseInitially(question, run),
    };
  }

  /** Plays on, since a re-run may fail a little later, and a property may have time to become true. */
  *recordRest(): Pausable<void> {
    const { run, question, plan } = this;
    if (mayHaveDeadline(question, run)) {
      yield* this.recordUntil(plan.durationUs, () => run.monitors[0].holds === true);
      this.deadlineUs = findDeadlineUs(question, run);
    }
    this.history.close(run.world);
    const graceUs = Math.min(Math.max(Math.floor(question.us / 20), 2 * SECOND), 15 * SECOND);
    this.untilUs = this.deadlineUs ?? question.us + graceUs;
    yield* this.recordUntil(this.untilUs, () => false);
    const all = allProcesses(run.world);
    const named = (name: string) => all.find((process) => process.name === name);
    this.context = { ...this.context, world: { size: all.length, process: (address) => all[address], named } };
    this.read = () => {};
    this.recorder.interrupt(true);
  }

  /** For a property with a deadline, the failure is complete only then. */
  get failureUs(): number {
    return this.deadlineUs ?? this.question.us;
  }

  precedesFailure({ number, timeUs }: { readonly number: number; readonly timeUs: number }): boolean {
    return this.deadlineUs === null ? number <= this.failedEvent : timeUs <= this.deadlineUs;
  }

  get stepsBeforeFailure(): readonly RunStep[] {
    return this.steps.filter(({ event }) => this.precedesFailure(event));
  }

  /** The latest changes of its state before the failure. */
  transitionsOf(process: Address): readonly Transition[] {
    return this.history.of(process).filter(({ step }) => this.precedesFailure(step.event));
  }

  /** Whether all steps and all changes of states are known, and few enough to examine each. */
  get isSmall(): boolean {
    return this.fromUs === 0 && isSmallRun(this.context.world.size, this.steps.at(-1)?.event.number ?? 0);
  }

  /**
   * Whether the recorded run shows what the question asks about, as the original run did. For a
   * property, ask after `recordRest`: a periodic check may see it a moment later.
   */
  hasRecurred(): boolean {
    const { question, run, plan } = this;
    if (question.kind === 'message') return run.world.inFlight().some(({ sequence }) => sequence === question.sequence);
    if (question.kind === 'answer')
      return question.record.endUs === null ? isWaitingFor(question.record, run) : this.hasSameResult;
    if (Object.hasOwn(CONTRACT_RULES, question.name)) return run.contractViolation?.rule === question.name;
    const monitor = run.monitors.find(({ name }) => name === question.name);
    // `never` fails when the property is true.
    return monitor?.firstViolation !== null || plan.expect.some(({ requirement }) => requirement.kind === 'never');
  }

  protected start(plan: Plan, draws: RecordedDraws | null): Simulation {
    return new Simulation(plan, { observer: this.recorder, gauges: false, draws });
  }

  protected isAtQuestion({ events, nextEventUs }: Simulation): boolean {
    return events >= this.question.event && nextEventUs <= this.question.us;
  }

  private *recordUntil(untilUs: number, isOver: () => boolean): Pausable<void> {
    const { run, checkpoints } = this;
    for (let count = 1; !isOver(); count++) {
      const isDue = run.events - (checkpoints.at(-1)?.events ?? -Infinity) > SLICE + 10 * run.world.size;
      if (isDue && run.nextEventUs > run.nowUs) checkpoints.push(run.snapshot());
      if (run.runUntil(untilUs, 1) === 0) return;
      if (count % SLICE === 0) yield* pause(this.hasTime);
    }
  }

  private recordFact(fact: Fact, step: RunStep | null): void {
    if (fact.what === 'ended' && this.question.kind === 'answer')
      this.hasSameResult ||= isSameResult(fact.record, this.question.record);
    if (step === null) return;
    if (step.facts.length === 1) this.steps.push(step);
    const isAct =
      fact.what === 'fault' ? fact.changed > 0 || fact.lasts : fact.what === 'input' && fact.input.kind === 'operation';
    const { currentAction } = this.draws;
    if (fact.what === 'queued' && fact.input.kind === 'operation') this.queuedActions.set(fact.input, currentAction);
    const action = (fact.what === 'input' && this.queuedActions.get(fact.input)) || currentAction;
    if (action === undefined || this.actions.has(action) || isFiring(fact)) return;
    if (isAct) this.actions.set(action, { step, fact });
    else if (fact.what === 'fault') this.idleFaults.push(action);
  }
}
