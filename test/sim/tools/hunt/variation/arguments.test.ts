import { expect, test } from 'vitest';
import { modify, search } from '../../../../../lib/index.ts';
import { chord } from '../../../../../lib/systems.ts';
import { Stream } from '../../../../../sim/random/stream.ts';
import { seedOf } from '../../../../../sim/random/streams.ts';
import { withArguments } from '../../../../../sim/tools/hunt/variation/arguments.ts';

/** A Chord whose replicas ignore the second upload of a name. */
const keepsOld = modify(chord, {
  name: 'keeps-old',
  messages: {
    peer: {
      store(state, input, ctx, original) {
        const { forOwner, files: sent } = input.message;
        const files = forOwner ? sent : sent.map((file) => state.store.find(({ name }) => name === file.name) ?? file);
        return original(state, { ...input, message: { ...input.message, files } }, ctx);
      },
    },
  },
});

test.each([
  ['finds replicas that ignore a second upload', keepsOld, 'failed'],
  ['finds nothing in the real Chord', chord, 'passed'],
])('a search with a plain workload of uploads %s', async (_, system, result) => {
  const workload = [{ upload: { rate: '2/s', until: '5s' } }];
  const scenario = { nodes: 4, duration: '10s', workload, expect: [{ 'keys in place': 'stable by 10s' }] };
  expect(await search(system, scenario, { runs: 6 })).toMatchObject({ result });
});

test('only some seeds add arguments, and a written argument stays', () => {
  const loads = [{ put: { rate: '1/s', size: 1 } }, { get: { rate: '1/s' } }];
  const draw = (seed: number) =>
    JSON.stringify(withArguments(loads, { put: [{ items: 2, size: 9 }] }, new Stream(seedOf(String(seed), 'test'))));
  const varied = [{ put: { items: 2, size: 1, rate: '1/s' } }, loads[1]];
  expect(new Set(Array.from({ length: 20 }, (_, seed) => draw(seed)))).toEqual(
    new Set([JSON.stringify(loads), JSON.stringify(varied)]),
  );
});
