import { expect, test } from 'vitest';
import { modify } from '../../../../lib/index.ts';
import { chord, gossip } from '../../../../lib/systems.ts';
import { systemsWith } from '../../../../lib/test/scenario.ts';
import { loadVariations } from '../../../../lib/test/variations.ts';
import { scenarioForFailure } from '../../../../sim/tools/hunt/patience.ts';
import { runVariation } from '../../../../sim/tools/hunt/seed.ts';
import { runScenario } from '../../../../sim/tools/runs/run.ts';
import { findFirstFailures } from '../../../support/fuzz.ts';

/** Until that time, each peer calls itself the owner of every key. */
function lieUntil(us: number) {
  const finish = (state, result, ctx, original) =>
    original(state, result.goal.kind === 'lookup' && ctx.nowUs < us ? { ...result, owner: state.me } : result, ctx);
  return modify(chord, { name: 'liar', rules: { finish } });
}

const RING = { nodes: 4, config: { idBits: 8 }, operations: { lookup: '1/s' }, duration: '20s', strict: false };

test('without named properties, wrong results that never end are a failure, and its scenario shows it', () => {
  const liar = lieUntil(Infinity);
  const systems = systemsWith(liar);
  const { base } = loadVariations(liar, RING, (text) => new Error(text));
  const [failure] = runVariation(base, 1, { systems }).failures;
  expect(failure.property).toBe('correct results');
  const { failures } = runScenario(scenarioForFailure(base, 1, failure, systems), { systems });
  expect(failures).toMatchObject([{ key: failure.key }]);
});

test.each([
  ['with the faults', 10e6],
  ['a minute after the run', 80e6],
])('wrong results that end %s are no failure', (_, us) => {
  expect(findFirstFailures(lieUntil(us), RING, 1)).toEqual([]);
});

test('a test that names a property checks only that one', () => {
  expect(findFirstFailures(lieUntil(Infinity), { ...RING, always: ['valid ring'] }, 1)).toEqual([]);
});

test('a query may miss a write that is on its way, so the writes do not go on', () => {
  const options = { variant: 'hardened', nodes: 4, operations: { addFile: '1/s', whoHas: '2/s' } };
  expect(findFirstFailures(gossip, options, 2)).toEqual([]);
});

test('wrong results are no failure if the settings keep the system from converging', () => {
  const config = { t1: '1d', t2: '1d', t3: '1d', expiry: 'never', suspicion: 'never', maxAge: '1d' };
  const options = { nodes: 4, config, faults: [], operations: { filesOf: '1/s' }, duration: '2m' };
  expect(findFirstFailures(gossip, options, 2)).toEqual([]);
});
