/**
 * A dry run of operations, joins and scalings, which validates their arguments before the run.
 * Otherwise the system would reject a wrong name only when the action is due.
 */
import type { ProcessSpec } from '../../contract/membership.ts';
import { SetupError } from '../../contract/setup-error.ts';
import type { ProcessStatus, ProcessView, World } from '../../contract/world.ts';
import { Streams } from '../../random/streams.ts';
import { didYouMean } from '../errors/problem.ts';
import { mayGrow } from '../growth.ts';
import type { Action, Plan } from '../plan.ts';
import type { ProcessNames } from './names.ts';

export interface ValidationError {
  readonly message: string;
  /** The argument that it is about; null if the message names none. */
  readonly word: string | null;
  readonly hint: string | null;
}

/** The arguments of an action as strings, to match against an error message. */
export function argumentTexts(action: Action): readonly string[] {
  if (action.kind === 'scale') return [action.group];
  return 'arguments' in action ? Object.values(action.arguments).flat().map(String) : [];
}

/** With a space before and after each word, so that a part of a word is not found in it. */
const wholeWords = (text: string): string => ` ${text.split(/[\s"',;:]+/).join(' ')} `;

export class DryRun {
  private readonly plan: Plan;
  private readonly names: ProcessNames;
  private readonly world: World;
  /** Names that the system looked up and did not find. */
  private missed: string[] = [];
  /** The status of all processes. Their states are not known. */
  private status: ProcessStatus = 'down';
  /**
   * Bounds the accesses to processes: the system could search forever for one with another status.
   */
  private accessesLeft = 0;

  constructor(plan: Plan, initialProcesses: readonly ProcessSpec[], names: ProcessNames) {
    this.plan = plan;
    this.names = names;
    this.world = this.worldBefore(initialProcesses);
  }

  /** Why the system refuses the action; null if it accepts it, or if that depends on the run. */
  validate(action: Action): ValidationError | null {
    // Some systems refuse a process only because it is down.
    if (this.tryAction(action, 'up') === null) return null;
    const error = this.tryAction(action, 'down');
    if (!(error instanceof SetupError) || (error.needsJoins && mayGrow(this.plan))) return null;
    return this.toValidationError(error, argumentTexts(action));
  }

  /** Null if the system accepts the action. */
  private tryAction(action: Action, status: ProcessStatus): unknown {
    this.status = status;
    this.missed = [];
    this.accessesLeft = 100 * (this.world.size + 100);
    try {
      this.carryOut(action);
      return null;
    } catch (error) {
      return error;
    }
  }

  private toValidationError({ message, known = [] }: SetupError, words: readonly string[]): ValidationError | null {
    const { missed, names } = this;
    const word = words.find((each) => wholeWords(message).includes(wholeWords(each))) ?? null;
    // A process that the system misses now may join before the action.
    const later = words.filter((each) => missed.includes(each) && names.canJoin(each));
    if (word === null ? later.length > 0 : later.includes(word)) return null;
    if (word === null) return { message, word, hint: null };
    return { message, word, hint: missed.includes(word) ? names.hint(word) : didYouMean(word, known) };
  }

  private carryOut(action: Action): void {
    const { world } = this;
    const { membership, operations } = this.plan.system;
    const random = new Streams(this.plan.seed).faults;
    if (action.kind === 'scale') membership.scale?.(world, action.group, 0, random);
    if (action.kind === 'join') membership.join(world, action.arguments, random);
    if (action.kind !== 'operation') return;
    operations[action.name].make(action.arguments, { world, judged: null, issuer: 0, random, index: () => 0 });
  }

  /** The world in which no process has started yet. */
  private worldBefore(initialProcesses: readonly ProcessSpec[]): World {
    const { config, seed } = this.plan;
    const { processes } = this.names;
    const look = () => {
      if (this.accessesLeft-- === 0) throw new RangeError('the system looks for a process that is not there');
    };
    const process = (address: number): ProcessView => {
      look();
      const { role, host, boot } = initialProcesses[address];
      const name = processes[address];
      const never = { incarnation: 0, state: undefined, startedAtUs: 0, stoppedAtUs: null } as const;
      return { address, name, role, host: host ?? name, boot, status: this.status, ...never };
    };
    return {
      nowUs: 0,
      seed,
      config,
      size: initialProcesses.length,
      process,
      named: (name) => {
        const address = this.names.addressOf(name);
        if (address === undefined) this.missed.push(name);
        return address === undefined ? undefined : process(address);
      },
      alive: () => {
        look();
        return this.status === 'up';
      },
      reachable: () => false,
      inFlight: () => [],
      pending: () => [],
      ended: () => [],
    };
  }
}
