// The evidence against which a reason is checked: a log of all steps of a run. Neither this file nor
// the claims import anything from a protocol, so they cannot share a mistake with its explanations.

import { expect } from 'vitest';
import { type OperationRecord, type Plan, parseDuration, Simulation, type World } from '../../../sim/index.ts';
import type { WhyQuestion } from '../../../sim/tools/why/question.ts';
import { openingSentences } from '../../../sim/tools/why/sentences.ts';

/** A process handles an input. */
export interface Step {
  readonly us: number;
  readonly name: string;
  readonly input;
  /** The state of the process before the step. */
  readonly state;
  /** The step that sent the message or the request, or set the timer. */
  readonly cause: Step | undefined;
}

/** A result or a violation, with the sentences of its reason. */
export interface Failure {
  readonly sentences: readonly string[];
  /** Undefined for a violation that is not about a result. */
  readonly record: OperationRecord | undefined;
  readonly property: string | undefined;
  /** The processes that the violation names. */
  readonly violators: readonly string[];
  /** The step in which it happened, then its cause, and so on. */
  readonly chain: readonly Step[];
}

/** What a kind of sentence asserts. In its pattern, `NAME` is a process and `AGO` a time before now. */
export type Claims = Record<string, (trace: Trace, failure: Failure, ...parts: string[]) => void>;

/** A run with other settings may flood the network. */
const MAX_EVENTS = 40_000;
/** A sentence rounds a time to a tenth of a second. */
const ROUNDING_US = 50_000;

export class Trace {
  readonly steps: Step[] = [];
  readonly notes: { us: number; name: string; note }[] = [];
  readonly stops: { us: number; name: string; status: string }[] = [];
  run: Simulation;
  private readonly bySequence = new Map<number, Step>();
  private readonly byTag = new Map<unknown, Step>();
  private event;
  private questions: Partial<WhyQuestion>[] = [];

  constructor(plan: Plan) {
    const here = (address: number) => ({ us: this.run.nowUs, name: this.nameOf(address) });
    const observer = {
      created: (run) => (this.run = run),
      event: (event) => {
        this.event = event;
        // An event without an input, such as a retransmission, passes its cause on.
        if (event.sequence >= 0) this.bySequence.set(event.sequence, this.bySequence.get(event.cause));
      },
      input: (address, input) => {
        const { state } = this.world.process(address);
        // The event before a failure may be the receiver's crash, so the tag leads to the request.
        const cause = input.kind === 'failure' ? this.byTag.get(input.tag) : this.bySequence.get(this.event.cause);
        const step = { ...here(address), input, state, cause };
        this.steps.push(step);
        this.bySequence.set(this.event.sequence, step);
      },
      effect: (address, { kind, value, tag }) => {
        if (kind === 'note') this.notes.push({ ...here(address), note: value });
        if (kind === 'request') this.byTag.set(tag, this.steps.at(-1));
      },
      stopped: (address, status) => this.stops.push({ ...here(address), status }),
      ended: (record) => this.questions.push({ kind: 'answer', record }),
      property: (name, holds) => holds || this.questions.push({ kind: 'property', name, us: this.run.nowUs }),
    };
    this.run = new Simulation({ ...plan, strict: false }, { observer, gauges: false });
  }

  /** Plays the run, and stops after each result and each violation. */
  *play(): Generator<Failure> {
    const { run } = this;
    while (run.events < MAX_EVENTS && run.step()) {
      const questions = this.questions.splice(0);
      const lastResult = questions.findLast(({ record }) => record)?.record;
      for (const question of questions) {
        const { name: property, record = run.plan.system.properties[property]?.aboutAnswers && lastResult } = question;
        const violation = run.monitors.find(({ name }) => name === property)?.lastViolation;
        const violators = violation?.processes.map((address) => this.nameOf(address)) ?? [];
        const { sentences } = openingSentences(question, run).reason;
        const chain: Step[] = [];
        for (let step = this.bySequence.get(this.event.sequence); step; step = step.cause) chain.push(step);
        yield { sentences, record: record || undefined, property, violators, chain };
      }
    }
  }

  get world(): World {
    return this.run.world;
  }

  /** All that have ever run. */
  get processes() {
    return Array.from({ length: this.world.size }, (_, address) => this.world.process(address));
  }

  nameOf(address: number): string {
    return this.world.process(address).name;
  }

  process(name: string) {
    return this.world.named(name);
  }

  isAlive(name: string): boolean {
    return this.world.alive(this.process(name).address);
  }

  lastStop(name: string) {
    return this.stops.findLast((stop) => stop.name === name);
  }

  /** The states that the process has had from that time on. */
  statesSince(name: string, us: number) {
    const steps = this.steps.filter((step) => step.name === name && step.us >= us);
    return [...steps.map(({ state }) => state), this.process(name).state];
  }

  /** @param ago `just before`, or a time such as `2.5s earlier`. */
  expectTime(ago: string, us: number | undefined): void {
    const agoUs = ago === 'just before' ? 0 : parseDuration(ago.replace(' earlier', ''));
    expect(Math.abs(this.run.nowUs - agoUs - us), `the error of "${ago}"`).toBeLessThanOrEqual(ROUNDING_US);
  }

  expectStop(name: string, ago: string): void {
    this.expectTime(ago, this.lastStop(name)?.us);
  }
}

/** @throws if the sentence is false, is not about this failure, or is of an unknown kind. */
export function checkSentence(sentence: string, claims: Claims, trace: Trace, failure: Failure): void {
  for (const [pattern, check] of Object.entries(claims)) {
    const source = pattern.replaceAll('NAME', '([\\w-]+)').replaceAll('AGO', '(just before|\\S+ earlier)');
    const match = new RegExp(`^${source}\\.$`).exec(sentence);
    if (match === null) continue;
    check(trace, failure, ...match.slice(1));
    return;
  }
  expect.fail('no claim has the pattern of this sentence');
}
