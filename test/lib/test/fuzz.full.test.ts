/** The message of a failed test is true of the run that it prints. */

import { expect, test } from 'vitest';
import { modify } from '../../../lib/index.ts';
import { resultsOf } from '../../../lib/protocol.ts';
import { chord, news } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { findFuzzFailure } from './fuzz-message.ts';

const folder = temporaryFolder();

const RING = {
  ...{ nodes: [5, 10], config: { idBits: 8 }, loss: '1%', faults: ['crash', 'join'], operations: { lookup: '1/s' } },
  ...{ eventually: ['ideal ring', 'correct results'], within: '2m' },
};

test('a ring that never finds a key which equals an identifier is stuck, and gets no advice', async () => {
  const knownOwner = (state, target, ctx, original) => {
    const owner = original(state, target, ctx);
    return owner?.id === target.key ? null : owner;
  };
  const system = modify(chord, { name: 'open-interval', rules: { knownOwner } });
  const message = await findFuzzFailure(system, { ...RING, runs: 10 }, folder);
  expect(message).toMatch(/^correct results: .*\nstuck: [^.]*\.\n/);
});

test('the diagnosis is that of the shrunk run, which is stuck although the run of its seed is only slow', async () => {
  const rules = {
    knownOwner(state, target, ctx, original) {
      const hit = state.cache.find(({ key, owner }) => key === target.key && !target.avoid.includes(owner.address));
      return original(state, target, ctx) ?? hit?.owner ?? null;
    },
    finish(state, result, ctx, original) {
      const { goal, key, owner } = result;
      if (goal.kind !== 'lookup' || owner === null) return original(state, result, ctx);
      const cache = [{ key, owner }, ...state.cache.filter((entry) => entry.key !== key)].slice(0, 16);
      return original({ ...state, cache }, result, ctx);
    },
  };
  const system = modify(chord, { name: 'stale-cache', state: { cache: [] }, rules });
  expect(await findFuzzFailure(system, { ...RING, seed: 9 }, folder)).toMatch(/^ideal ring: .*\nstuck: /);
});

test('the step in which a crash fires is shown, although earlier transactions look the same', async () => {
  const noneTwice = (world) =>
    resultsOf(world, 'read', 'news').every(({ outcome }) => {
      const texts = outcome.news.map(({ text }) => text);
      return new Set(texts).size === texts.length;
    });
  const options = {
    ...{ variant: 'described', nodes: [2, 4], faults: ['partition', 'restart', 'pause'], seed: 8 },
    ...{ operations: { publish: '1/s', read: '1/s' }, always: { noneTwice } },
  };
  const message = await findFuzzFailure(news, options, folder);
  const [, time] = /fires at (\S+s)\./.exec(message);
  expect(message).toMatch(new RegExp(`^[ >]*${time}  .*\\n(?: {6,}.*\\n)*? +fault: crash`, 'm'));
});
