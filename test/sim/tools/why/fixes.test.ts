import { describe, expect, test } from 'vitest';
import { explain } from '../../../../lib/index.ts';
import { defineMachine, defineSystem, SECOND } from '../../../../lib/protocol.ts';
import type { Plan } from '../../../../sim/index.ts';
import { findFix } from '../../../../sim/tools/why/fixes.ts';
import { runToCompletion } from '../../../../sim/tools/why/question.ts';
import { failureIn, planWith, runnerFor } from './relays.ts';

const fixIn = (plan: Plan, question = failureIn(plan)) => runToCompletion(findFix(runnerFor(plan, question)));
const CRASH = 'faults: { at: 1s, crash: 0 }';
const EITHER = `${CRASH}, expect: { careful or quick: always }`;

test('a fix is the first trait with which the property holds', () => {
  expect(fixIn(planWith(EITHER))).toEqual({ traits: [['careful', true]], violates: null });
});

test('a trait is no fix if it fails with other delays', () => {
  const script = 'script: { at: 1s, call: { node: 1, hops: 1 } }';
  expect(fixIn(planWith(`${script}, expect: { on time and careful: always }`))).toBeNull();
});

describe('a trait that violates another property', () => {
  test('gives way to one that does not', () => {
    const plan = planWith(`system: costly, ${CRASH}, expect: [ careful or quick: always, not careful: always ]`);
    expect(fixIn(plan)).toEqual({ traits: [['quick', true]], violates: null });
  });

  test('is no fix, even if it is in the fixed variant', () => {
    const plan = planWith(`system: fixed, ${CRASH}, expect: [ careful or quick: always, not careful: always ]`);
    expect(fixIn(plan)).toEqual({ traits: [['careful', true]], violates: 'not careful' });
  });

  test('is no fix if the scenario does not expect that property, and no fixed variant has the trait', () => {
    const plan = planWith(`system: costly, ${CRASH}, expect: { careful and quick: always }`);
    expect(fixIn(plan)?.violates).toBe('not careful');
  });

  test('gets the trait that fixes that property too', () => {
    const plan = planWith(`${CRASH}, expect: [ careful or quick: always, careful and quick: always ]`);
    const check = ({ config, nowUs }) => nowUs < 2e6 || config.quick || !config.careful;
    const properties = { ...plan.system.properties, 'careful and quick': { description: 'Not only careful.', check } };
    const flaws = { careful: { breaks: ['careful or quick'] }, quick: { breaks: ['careful and quick'] } };
    const fix = fixIn({ ...plan, system: { ...plan.system, properties, flaws } });
    expect(fix).toEqual({ traits: Object.entries({ careful: true, quick: true }), violates: null });
  });

  test('is a fix if that property fails without it too', () => {
    const plan = planWith(`${CRASH}, expect: [ careful or quick: always, all are up: always ]`);
    expect(fixIn(plan)?.violates).toBeNull();
  });
});

test('no trait is tried if the start of the run was not recorded', () => {
  const plan = planWith(EITHER);
  expect(fixIn(plan, { ...failureIn(plan), event: 100_000, us: 150_000 })).toBeNull();
});

test('no trait is tried if the plan does not say what it was made of', () => {
  const { configInputs: _, ...plan } = planWith(EITHER);
  expect(fixIn(plan)).toBeNull();
});

test('an error of `configure` is not hidden', () => {
  const plan = planWith(EITHER);
  const configure = () => {
    throw new TypeError('a bug');
  };
  expect(() => fixIn({ ...plan, system: { ...plan.system, configure } })).toThrow('a bug');
});

test.each([
  ['correct', 'baseline', false],
  ['paper', 'other', false],
  ['flawed', 'fixed', true],
])('with the variant %s, is a trait of the variant %s a fix? %s', async (own, other, isFix) => {
  const peer = defineMachine({
    start(_boot, _saved, ctx) {
      ctx.setTimer({ kind: 'prune' }, SECOND);
      return { isEager: true };
    },
    onTimer: (state, _input, ctx) => (ctx.config.prunes ? { isEager: false } : state),
  });
  const system = defineSystem({
    name: 'links',
    variants: {
      [own]: { description: 'Prunes.', traits: { prunes: true } },
      [other]: { description: 'Does not.', traits: { prunes: false } },
    },
    roles: { peer },
    properties: { eager: { description: 'The link is eager.', check: (world) => world.process(0).state.isEager } },
  });
  const { fix, steps, sentences } = await explain(system, {
    variant: own,
    nodes: 2,
    duration: '2s',
    expect: { eager: 'always' },
  });
  expect(sentences.join()).toContain('With traits.prunes=false');
  expect([fix.length > 0, steps.some(({ faulty }) => faulty), sentences.join().includes('Fix:')]).toEqual([
    isFix,
    isFix,
    isFix,
  ]);
});
