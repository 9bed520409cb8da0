/**
 * A run ends early if the system under test violates the contract. That is a result about the
 * system, so the run keeps it as a value. Errors of the engine itself are thrown.
 */
import type { Input } from './input.ts';
import type { Address, ProtocolTypes } from './protocol-types.ts';
import { exceptionFrames } from './stack-frames.ts';

/** The rules that a run can check, each with its text. */
export const CONTRACT_RULES = {
  'no exception': 'state machines, judges, properties and all else that decides a run do not throw',
  'no mutation': 'a state machine returns a new state, and never mutates its arguments or earlier results',
  'plain data':
    'states, messages and saved data consist of strings, finite numbers, booleans, null, arrays and plain objects',
  'step returns a state': 'start and handle return a state',
  'valid effects': 'messages have a kind, and addresses, delays and all other arguments of ctx are valid',
  'known names': 'handlers have the names of the contract, and a modification declares and handles what it adds',
  'valid results': 'each function that decides a run returns what the contract expects of it',
  'valid members': 'a new process has a role of the system and a unique name',
  'declared verdicts': "every verdict that the judge gives is among the system's verdicts",
  'time advances': 'no endless sequence of events happens at one virtual time (a livelock)',
  'same states': 'the logged inputs of a live network give the effects that its processes had',
  'bounded history': 'the inputs and outputs of hosted code fit in memory',
} as const;

export type ContractRule = keyof typeof CONTRACT_RULES;

export interface ContractViolation {
  readonly rule: ContractRule;
  /** One sentence, with the name of the process if a state machine violated the rule. */
  readonly message: string;
  /** The process whose state machine violated the rule, or null. */
  readonly process: Address | null;
  /** The input of that process; null at its start. */
  readonly input: Input<ProtocolTypes> | null;
  /**
   * The stack in the system's own code, innermost first: `onTimer
   * (protocols/chord/peer.ts:88:13)`. Empty if no line of it is at fault.
   */
  readonly stack: readonly string[];
  readonly timeUs: number;
  /** The number of the event. */
  readonly event: number;
}

/** Aborts the event in which the contract was violated. The event loop catches it. */
export class ContractViolationError extends Error {
  readonly rule: ContractRule;
  readonly isMachine: boolean;
  private frames: readonly string[] | null = null;

  /** By its fields: the module of a user's own system may have another copy of this class. */
  static override [Symbol.hasInstance](error: unknown): boolean {
    return error instanceof Error && 'isMachine' in error && 'systemStack' in error;
  }

  /**
   * @param isMachine whether a state machine violated the rule.
   * @param cause the exception, if any.
   */
  constructor(rule: ContractRule, message: string, isMachine = false, cause?: unknown) {
    super(message, { cause });
    this.rule = rule;
    this.isMachine = isMachine;
  }

  /** Sets the stack in the system's own code. Default: that of the cause. */
  at(frames: readonly string[]): this {
    this.frames = frames;
    return this;
  }

  get systemStack(): readonly string[] {
    return this.frames ?? exceptionFrames(this.cause);
  }

  /** The message with the user's line. */
  get text(): string {
    return formatContractViolation({ message: this.message, stack: this.systemStack });
  }
}

export function errorText(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

/** The message with the source line of the exception, on one line. */
export function formatContractViolation({ message, stack }: Pick<ContractViolation, 'message' | 'stack'>): string {
  return stack.length === 0 ? message : `${message} (${stack[0].replace(/[()]/g, '')})`;
}

/** How JavaScript engines report a change of a frozen object. */
const FROZEN = /read.?only|not extensible|non-extensible|can(?:'|no)t (?:add|delete|define|redefine)|unable to delete/i;

/** The rule that a state machine violated by throwing this value. */
export function ruleViolatedBy(thrown: unknown): ContractRule {
  return thrown instanceof TypeError && FROZEN.test(thrown.message) ? 'no mutation' : 'no exception';
}
