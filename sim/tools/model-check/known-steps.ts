/**
 * A model has many global states, but each process has few local ones. Machines are pure, so each
 * step is computed once, and all global states share its new state, its messages and their hashes.
 */
import type { Effect } from '../../contract/effect.ts';
import type { Input } from '../../contract/input.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { deepFreeze, isImmutable } from '../../engine/processes/freeze.ts';
import type { Draws, ScriptedRandom } from './choices.ts';
import { Hash } from './hash.ts';
import { hashProcess, type ModelProcess } from './state.ts';
import type { Delays } from './timer-order.ts';

export interface Transition {
  /** The very state that the step began with, because judges compare parts of states by identity. */
  readonly before: unknown;
  /** The process with its new state, before the effects; null if the state is the same. */
  readonly after: ModelProcess | null;
  readonly effects: readonly Effect[];
  /** Of the timers and timeouts that it sets, in each extreme case. None if it sets none. */
  readonly delays: readonly Delays[];
}

/** Limits the memory for a protocol whose local states rarely repeat. */
const MAX_STEPS = 200_000;

export class KnownSteps {
  private readonly known = new Map<number, { readonly transition: Transition; readonly draws: Draws }>();

  /** @param compute runs the step, with this `random`. */
  find(
    process: ModelProcess,
    input: Input<ProtocolTypes>,
    random: ScriptedRandom,
    compute: () => Transition,
  ): Transition {
    const hash = new Hash().add(hashProcess(process));
    for (const field in input) hash.addValue(input[field as keyof typeof input]);
    const key = random.addScriptTo(hash).toNumber();
    const known = this.known.get(key);
    if (known !== undefined) {
      random.repeat(known.draws);
      return known.transition;
    }
    const { result: transition, draws } = random.record(compute);
    if (this.known.size === MAX_STEPS) this.known.clear();
    // The hash of a mutable input may be out of date.
    if (isImmutable(deepFreeze(input))) this.known.set(key, { transition, draws });
    return transition;
  }
}
