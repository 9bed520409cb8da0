/**
 * What the tools know of a built-in system that a user has changed with `modify`. The changes are
 * one more trait, so `why`, `diff` and studies can compare a run with the original's.
 */
import type { Context } from './machine.ts';
import type { ProtocolTypes } from './protocol-types.ts';

/** The trait: true in every variant. With false, the system behaves as its base. */
export const MODIFIED = 'modified';

export interface Modification {
  /** The name of the built-in system. */
  readonly base: string;
  readonly changes: readonly Change[];
}

/** A user's function in a modification: a rule, a start, or the handler of an input. */
export interface Change {
  readonly name: string;
  /** Its keys in the argument of `modify`: `messages.peer.ping`. */
  readonly path: string;
  /** Gets the arguments of the original, and then the original. */
  readonly run: (...args: unknown[]) => unknown;
  /** The user's stack at the call of `modify`. */
  readonly frames: readonly string[];
}

/** The parts of a plan that say whose code runs. */
interface PlannedCode {
  readonly system: { readonly isBuiltIn?: boolean; readonly modification?: Modification };
  readonly made?: { readonly traits: Readonly<Record<string, unknown>> };
}

export function isModified({ system, made }: PlannedCode): boolean {
  return system.modification !== undefined && made?.traits[MODIFIED] === true;
}

export function runsUserCode(plan: PlannedCode): boolean {
  return plan.system.isBuiltIn !== true || isModified(plan);
}

/** What the trait adds to the configuration. */
export interface ModifiedConfig {
  /** Runs a change. `why` replaces this function to watch the user's code. */
  readonly callChange?: (change: Change, args: readonly unknown[]) => unknown;
}

/**
 * What a modification has used in a run: one of its functions, an undeclared field, an undeclared
 * kind of message, or a handler that it lacks. Functions and handlers are named by their paths.
 * Any code, also outside a modification, may pass an argument too many.
 */
export interface Use {
  readonly kind: 'function' | 'field' | 'message' | 'handler' | 'argument';
  readonly name: string;
}

export interface ModifiedContext extends Context<ProtocolTypes> {
  readonly config: ModifiedConfig;
  /** Tells the run, for its warnings. Missing outside a simulation. */
  recordUse?(kind: Use['kind'], name: string): void;
}

/** The sentences about a wrong use. For a function, the mistake is that a run has not used it. */
export function describeMistake({ kind, name }: Use): { readonly evidence: string; readonly remedy: string } {
  const [section, role, input] = name.split('.');
  switch (kind) {
    case 'field':
      return {
        evidence: `The modification writes the undeclared field "${name}", which the system may erase.`,
        remedy: `Declare it in modify, with its initial value: state: { ${name}: … }.`,
      };
    case 'message':
      return {
        evidence: `The modification sends the undeclared message "${name}".`,
        remedy: `Declare it in modify, with datagrams: { ${name}: { purpose, bytes } }, and handle it in messages.`,
      };
    case 'handler':
      return {
        evidence: `The role ${role} has no handler for the ${section === 'timers' ? 'timer' : 'datagram'} "${input}".`,
        remedy: `Handle it in modify, with ${section}: { ${role}: { ${input}(…) { … } } }, unless it was meant for another role.`,
      };
    case 'argument':
      return {
        evidence: `ctx.${name} takes one argument, and ignores the second: int(0, n) is always 0.`,
        remedy: 'Write int(n) for a number from 0 to n − 1, or low + int(high − low).',
      };
    case 'function': {
      const remedies: Readonly<Record<string, string>> = {
        rules: 'Check that the variant, the settings and the workload use this rule.',
        start: `Check that the scenario has a process with the role ${role}.`,
        timers: `Set the timer with ctx.setTimer, such as in start.${role}, and let the run last until it fires.`,
        messages: `Check that the role ${role} receives "${input}" with these settings and this workload.`,
        operations: `Check that the workload or the script gives "${input}" to a process with the role ${role}.`,
        builtInTimers: `Check that the role ${role} sets the timer "${input}" with this variant and these settings.`,
        failures: `Add a fault, such as a crash, that makes a request of the role ${role} fail.`,
        leave: `Let a process with the role ${role} leave, in the script or by churn.`,
      };
      return { evidence: `The modification's ${name} was never called.`, remedy: remedies[section] };
    }
  }
}
