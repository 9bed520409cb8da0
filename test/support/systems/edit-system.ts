import { passOn, type Step, startOf, stepOf } from '../../../sim/contract/context.ts';
import type { Effect, ProtocolTypes, System } from '../../../sim/protocol.ts';

/** The system as after an edit of its code, which changes each new state or the effects of each step. */
export function editSystem(system: System, { state = (same) => same, effects = (same) => same }): System {
  const apply = (step: Step<ProtocolTypes>, ctx) => {
    passOn(effects(step.effects), ctx);
    return state(step.state);
  };
  const roles = Object.entries(system.roles).map(([name, role]) => {
    const machine = {
      start: (boot, saved, ctx) => apply(startOf(role.machine, boot, saved, ctx), ctx),
      handle: (before, input, ctx) => apply(stepOf(role.machine, before, input, ctx), ctx),
    };
    return [name, { ...role, machine }];
  });
  return { ...system, roles: Object.fromEntries(roles) };
}

/** Changes the message, result or data of each effect of this kind. */
export const changeValues = (kind: Effect['kind'], change: (value) => unknown) => (effects: readonly Effect[]) =>
  effects.map((effect) => (effect.kind === kind ? { ...effect, value: change(effect.value) } : effect));
