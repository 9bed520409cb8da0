import { describe, expect, test } from 'vitest';
import { describeStateDifference } from '../../../cli/diff/version-difference.ts';
import { type MakeRun, StateComparison } from '../../../sim/compare/states.ts';
import { planFromRaw } from '../../../sim/hunt/run.ts';
import { Simulation } from '../../../sim/index.ts';
import { greeter, greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';

/** Greeters whose first state has more in it, and that count their inputs. */
function greetersWith(more: (patienceUs: number, self: number) => object = () => ({}), others: object = {}) {
  const seen = { inputs: 0 };
  const machine: typeof greeter = {
    start: (boot, durable, ctx) => ({ ...greeter.start(boot, durable, ctx), ...more(ctx.config.patienceUs, ctx.self) }),
    handle(state, input, ctx) {
      seen.inputs++;
      return greeter.handle(state, input, ctx);
    },
  };
  const roles = { greeter: { ...greeters.roles.greeter, machine } };
  return { seen, systems: customGreeters(() => undefined, { roles, ...others }) };
}

describe('two versions of the code', () => {
  const readable = {
    describe: { ...greeters.describe, state: ({ size }: { size: number }) => ({ shown: size * 10 }) },
  };
  function compared(earlier: object, now: object) {
    const [left, right] = [earlier, now].map((more): MakeRun => {
      const { systems } = greetersWith(() => more, readable);
      const plan = planFromRaw({ system: 'greeters', nodes: 2, duration: '2s' }, systems);
      return (observer) => new Simulation(plan, observer && { observer });
    });
    const comparison = new StateComparison(left, right, 2e6);
    comparison.play(100);
    return describeStateDifference(comparison);
  }

  test('differ in the words of the readable state, if that shows the difference', () => {
    expect(compared({ size: 1, old: true }, { size: 2 })).toMatchObject({
      state: { us: 0, process: 'greeter-0', differences: [{ path: 'shown', left: 10, right: 20 }] },
      notCompared: ['old'],
    });
  });

  test('name the parts that only one has, also if all others are the same', () => {
    expect(compared({ size: 1 }, { size: 1, added: 1 })).toEqual({ state: null, notCompared: ['added'] });
  });
});
