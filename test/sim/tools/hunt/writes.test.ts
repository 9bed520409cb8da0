import { expect, test } from 'vitest';
import { modify } from '../../../../lib/index.ts';
import { defineMachine, defineOperations, defineSystem } from '../../../../lib/protocol.ts';
import { gossip } from '../../../../lib/systems.ts';
import { systemsWith } from '../../../../lib/test/scenario.ts';
import { loadVariations } from '../../../../lib/test/variations.ts';
import { scenarioForFailure } from '../../../../sim/tools/hunt/patience.ts';
import { runVariation } from '../../../../sim/tools/hunt/seed.ts';
import { runScenario } from '../../../../sim/tools/runs/run.ts';
import { findFirstFailures } from '../../../support/fuzz.ts';
import { copies } from '../../../support/systems/copies.ts';

/** Each peer gives its writes the verdict that `decide` returns; null is no response. Reads are correct. */
function storeWith(decide: (state: { writes: number; isRestarted: boolean; ageUs: number }) => string | null) {
  const peer = defineMachine({
    start: (_boot, _saved, ctx) => ({ writes: 0, startUs: ctx.nowUs }),
    onOperation(state, { id, operation }, ctx) {
      const { writes, startUs } = state;
      const isWrite = operation.kind === 'write';
      const kind = isWrite ? decide({ writes, isRestarted: startUs > 0, ageUs: ctx.nowUs - startUs }) : 'correct';
      if (kind !== null) ctx.complete(id, { kind });
      return isWrite ? { writes: writes + 1, startUs } : state;
    },
  });
  const spec = { description: '', arguments: {} };
  const operations = defineOperations({ echo: spec, write: spec });
  return defineSystem({ name: 'store', roles: { peer }, operations, judge: copies.judge });
}

const options = { nodes: 2, faults: ['restart'], writes: { write: '1/s' }, operations: { echo: '1/s' } };
const listFailed = (decide, property) =>
  findFirstFailures(storeWith(decide), { ...options, eventually: [property] }, 6).map((each) => each.property);

test.each([
  ['each third one is wrong', ({ writes }) => (writes % 3 === 2 ? 'wrong' : 'correct'), 'correct results'],
  ['the first one is wrong', ({ writes }) => (writes === 0 ? 'wrong' : 'correct'), 'correct results'],
  ['a restart makes all wrong', ({ isRestarted }) => (isRestarted ? 'wrong' : 'correct'), 'correct results'],
  ['each third one hangs', ({ writes }) => (writes % 3 === 2 ? null : 'correct'), 'progress'],
  ['a restart makes all hang', ({ isRestarted }) => (isRestarted ? null : 'correct'), 'progress'],
  ['all hang', () => null, 'correct results'],
])('writes fail the test if %s', (_, decide, property) => {
  expect(listFailed(decide, property)).toEqual([property]);
});

test.each(['wrong', 'failed'])(
  'a first write that is %s fails a test that does not expect correct results',
  (verdict) => {
    expect(listFailed(({ writes }) => (writes === 0 ? verdict : 'correct'), 'progress')).toEqual(['correct results']);
  },
);

test.each(['wrong', 'failed', null])('a write that is %s only just after a start is no failure', (verdict) => {
  expect(listFailed(({ ageUs }) => (ageUs < 3e6 ? verdict : 'correct'), 'correct results')).toEqual([]);
});

test('a publication that is acknowledged and dropped fails the test, although the ledger believes it', () => {
  const addFile = (state, input, ctx, original) => original(state, input, ctx) && state;
  const drops = modify(gossip, { name: 'drops', operations: { peer: { addFile } } });
  const given = { nodes: 2, writes: { publishFile: '1/s' }, always: ['version monotonic'] };
  expect(findFirstFailures(drops, given, 1)).toMatchObject([{ message: expect.stringContaining('"lost"') }]);
  expect(findFirstFailures(gossip, given, 1)).toEqual([]);
});

test('the scenario of such a failure shows it', () => {
  const store = storeWith(() => 'wrong');
  const systems = systemsWith(store);
  const { base } = loadVariations(store, { ...options, eventually: ['correct results'] }, (text) => new Error(text));
  const {
    seed,
    failures: [failure],
  } = [1, 2, 3].map((each) => runVariation(base, each, { systems })).find((run) => run.failures.length > 0);
  const { failures } = runScenario(scenarioForFailure(base, seed, failure, systems), { systems });
  expect(failures).toMatchObject([{ key: failure.key }]);
});

test('a crash explains the writes that need the crashed peer, also long after it', () => {
  const writes = { publish: { rate: '0.2/s', quorum: 3 } };
  const given = { variant: 'hardened', nodes: 3, script: [{ at: 0, crash: 'n2' }], writes, eventually: ['progress'] };
  expect(findFirstFailures(gossip, { ...given, operations: { whoHas: '1/s' } }, 2)).toEqual([]);
});
