// Machines with one thing wrong: their state, their effects, what they hear, or what they believe of their settings.

import {
  type Context,
  type Effect,
  type Input,
  type Machine,
  type ProtocolTypes,
  passOn,
  type Step,
  startOf,
  stepOf,
} from '../../../sim/index.ts';

interface Seen<P extends ProtocolTypes> {
  readonly before: P['State'];
  readonly input: Input<P>;
  readonly ctx: Context<P>;
}

/** A machine whose steps are changed before they count. */
export function mutate<P extends ProtocolTypes>(
  machine: Machine<P>,
  change: (step: Step<P>, seen: Seen<P>) => Step<P>,
): Machine<P> {
  return {
    ...machine,
    handle(before, input, ctx) {
      const { state, effects } = change(stepOf(machine, before, input, ctx), { before, input, ctx });
      passOn(effects, ctx);
      return state;
    },
  };
}

/** A machine whose state is changed after each step. */
export function withState<P extends ProtocolTypes>(
  machine: Machine<P>,
  change: (state: P['State'], seen: Seen<P>) => P['State'],
): Machine<P> {
  return mutate(machine, ({ state, effects }, seen) => ({ state: change(state, seen), effects }));
}

/** A machine with other effects; null: without this one. */
export function withEffects<P extends ProtocolTypes>(
  machine: Machine<P>,
  change: (effect: Effect<P>, seen: Seen<P>) => Effect<P> | null,
): Machine<P> {
  return mutate(machine, ({ state, effects }, seen) => ({
    state,
    effects: effects.map((effect) => change(effect, seen)).filter((effect) => effect !== null),
  }));
}

/** A machine that gives its clients other answers. */
export function answering<P extends ProtocolTypes>(
  machine: Machine<P>,
  change: (outcome: P['Outcome']) => P['Outcome'],
): Machine<P> {
  return withEffects(machine, (effect) =>
    effect.kind === 'complete' ? { ...effect, value: change(effect.value as P['Outcome']) } : effect,
  );
}

/** A machine that takes no notice of some inputs. */
export function ignoring<P extends ProtocolTypes>(
  machine: Machine<P>,
  isIgnored: (input: Input<P>, seen: Pick<Seen<P>, 'before' | 'ctx'>) => boolean,
): Machine<P> {
  return {
    ...machine,
    handle: (before, input, ctx) => (isIgnored(input, { before, ctx }) ? before : machine.handle(before, input, ctx)),
  };
}

/** A machine that believes in other settings than the scenario has. */
export function believing<P extends ProtocolTypes>(
  machine: Machine<P>,
  change: (config: P['Config']) => Partial<P['Config']>,
): Machine<P> {
  const misled = ({ self, nowUs, random, config }: Context<P>) => {
    return { self, nowUs, random, config: { ...(config as object), ...change(config) } };
  };
  const taken = ({ state, effects }: Step<P>, ctx: Context<P>) => {
    passOn(effects, ctx);
    return state;
  };
  return {
    start: (boot, durable, ctx) => taken(startOf(machine, boot, durable, misled(ctx)), ctx),
    handle: (before, input, ctx) => taken(stepOf(machine, before, input, misled(ctx)), ctx),
  };
}

/** A machine that never writes to its disk. */
export function neverSaving<P extends ProtocolTypes>(machine: Machine<P>): Machine<P> {
  return withEffects(machine, (effect) => (effect.kind === 'save' ? null : effect));
}
