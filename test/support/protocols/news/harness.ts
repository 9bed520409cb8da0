/** Drives one state machine: inputs are literals, and steps are lines to read. */
import { news } from '../../../../protocols/news/index.ts';
import type { Message } from '../../../../protocols/news/messages.ts';
import { deepFreeze } from '../../../../sim/engine/processes/freeze.ts';
import {
  byAddress,
  type Effect,
  formatDuration,
  type Input,
  type Machine,
  type MachineEnvironment,
  messageText,
  type ProtocolTypes,
  type Random,
  type Step,
  startOf,
  stepOf,
} from '../../../../sim/index.ts';

export function configOf(variant: 'described' | 'hardened', settings: object = {}) {
  return news.configure(news.settings.parse(settings), news.variants[variant].traits, {
    variant,
    nodes: null,
    participants: [],
  });
}

/** Always the first of the candidates. */
export const FIRST: Random = {
  double: () => 0,
  int: () => 0,
  uniform: (low) => low,
  exponential: (mean) => mean,
  normal: (mean) => mean,
  chance: () => false,
  pick: (items) => items[0],
  shuffle: (items) => [...items],
  sampleUs: () => 0,
};

export class MachineHarness<P extends ProtocolTypes> {
  state!: P['State'];
  durable: P['Durable'] | null = null;
  nowUs = 0;
  private readonly machine: Machine<P>;
  private readonly boot: P['Boot'];
  private readonly self: number;
  private readonly config: P['Config'];
  /** What the start wanted. */
  readonly started: string[];

  constructor(machine: Machine<P>, boot: P['Boot'], config: P['Config'], self = 50) {
    this.machine = machine;
    this.boot = deepFreeze(boot);
    this.config = deepFreeze(config);
    this.self = self;
    this.started = this.restart();
  }

  private get surroundings(): MachineEnvironment<P> {
    return { self: this.self, nowUs: this.nowUs, config: this.config, random: FIRST };
  }

  /** Boots it: the first time, or after a crash, with what it saved. */
  restart(): string[] {
    return this.took(startOf(this.machine, this.boot, this.durable, this.surroundings));
  }

  take(input: Input<P>): string[] {
    return this.took(stepOf(this.machine, this.state, deepFreeze(input), this.surroundings));
  }

  private took({ state, effects }: Step<P>): string[] {
    this.state = deepFreeze(state);
    for (const { kind, value } of effects) if (kind === 'save') this.durable = value as P['Durable'];
    return effects.map((effect) => lineOf(effect));
  }

  request(from: number, id: number, message: Message): string[] {
    return this.take({ kind: 'request', from, id, message } as Input<P>);
  }

  reply(from: number, message: Message, tag: P['Tag']): string[] {
    return this.take({ kind: 'reply', from, message, tag } as Input<P>);
  }

  fail(to: number, reason: 'refused' | 'timeout' | 'unreachable' | 'reset', tag: P['Tag']): string[] {
    return this.take({ kind: 'failure', to, reason, tag } as Input<P>);
  }

  timer(timer: P['Timer']): string[] {
    return this.take({ kind: 'timer', timer } as Input<P>);
  }

  /** The step of an input, with its effects as they are: for the tags of requests. */
  effects(input: Input<P>): readonly Effect<P>[] {
    return stepOf(this.machine, this.state, deepFreeze(input), this.surroundings).effects;
  }
}

/** An effect as a line: `request 3: publish …`, `reply 12: done`, `timer health in 5s`. */
export function lineOf(effect: Effect): string {
  const { kind, target, us, name } = effect;
  const value = effect.value as never;
  switch (kind) {
    case 'request':
      return `request ${target}: ${messageText(news.messages, value, byAddress)}`;
    case 'reply':
      return `reply ${target}: ${messageText(news.messages, value, byAddress)}`;
    case 'setTimer':
      return `timer ${name} in ${formatDuration(us)}`;
    case 'cancelTimer':
      return `cancel ${name}`;
    case 'complete':
      return `complete ${target}: ${news.describe!.outcome!(value)}`;
    case 'note':
      return `note: ${news.describe!.note!(value)}`;
    default:
      return kind;
  }
}
