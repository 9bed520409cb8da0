import { expect, test } from 'vitest';
import { explain, minimize, modelCheck, search } from '../../../lib/index.ts';
import { simulate } from '../../../lib/test.ts';
import { copies } from '../../support/systems/copies.ts';
import { greeters } from '../../support/systems/greeters.ts';

const QUIET = { nodes: 2, duration: '3s', expect: [{ 'all are up': 'always' }] };
const CRASH = { ...QUIET, faults: [{ at: '2s', crash: 'greeter-1' }] };

test('the result of each function is the input of the next', async () => {
  const found = await search(greeters, { ...QUIET, nodes: 4, hunt: { faults: [{ crash: 'any' }] } });
  expect(found).toMatchObject({ result: 'failed', counterexample: { property: 'all are up' } });
  const small = await minimize(greeters, found.counterexample.scenario);
  expect(small.events.after).toBeLessThan(small.events.before);
  expect(simulate(greeters, small.scenario).finish().failures).toHaveLength(1);
  const explained = await explain(greeters, small.scenario);
  expect(explained.causes).toMatchObject([{ text: expect.stringMatching(/crash .*greeter-/) }]);
  expect(JSON.parse(JSON.stringify([found, small, explained]))).toEqual([found, small, explained]);
});

test.each([search, modelCheck])('%o fails only with the crash', async (check) => {
  expect([(await check(greeters, QUIET)).result, (await check(greeters, CRASH)).result]).toEqual(['passed', 'failed']);
});

test.each([
  [search, { ...QUIET }, { runs: Infinity }, { result: 'undecided' }],
  [modelCheck, { ...QUIET, nodes: 6 }, { rounds: 9 }, { result: 'undecided' }],
  [minimize, CRASH, {}, { stoppedBy: 'signal' }],
  [explain, CRASH, {}, { stoppedBy: 'signal' }],
])('%o can be aborted at its first progress', async (work, scenario, options, expected) => {
  const controller = new AbortController();
  const control = { signal: controller.signal, onProgress: () => controller.abort() };
  expect(await work(greeters, scenario, { ...options, ...control })).toMatchObject(expected);
});

test('a timer can end a search without a limit', async () => {
  expect((await search(greeters, QUIET, { runs: Infinity, signal: AbortSignal.timeout(1) })).result).toBe('undecided');
});

test.each([
  [search, 'system: greeters\nduration: 1s\nnodse: 2', {}, 'scenario:3:1'],
  [search, { ...QUIET, hunt: { faults: [{ crsh: 'any' }] } }, {}, 'hunt.faults.0.crsh'],
  [search, QUIET, { runs: Number.NaN }, 'runs: found NaN'],
  [minimize, QUIET, {}, 'nothing to minimize'],
  [explain, QUIET, { about: 'all are up' }, 'is not violated'],
  [modelCheck, { nodes: 2 }, {}, 'no invariant'],
])('%o rejects wrong input (%#)', async (work, scenario, options, message) => {
  await expect(work(greeters, scenario, options)).rejects.toThrow(message);
});

test('fuzzing is undecided if in some runs an `eventually` property holds only in the initial state', async () => {
  const script = [{ at: '1s', write: { node: 0 } }];
  const scenario = { nodes: 3, script, expect: [{ converged: 'eventually by 30s' }], hunt: { loss: '90%' } };
  expect(await search(copies, scenario, { runs: 10 })).toMatchObject({
    result: 'undecided',
    reasons: [{ text: expect.stringContaining('"stable"') }],
  });
});
