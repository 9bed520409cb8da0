import { describe, expect, test } from 'vitest';
import { simulate } from '../../../lib/test.ts';
import { defineMachine, defineSystem, startOf } from '../../../sim/index.ts';
import { Streams } from '../../../sim/random/streams.ts';

describe.each([
  ['spread', (ctx) => ({ ...ctx })],
  ['derived', (ctx) => Object.create(ctx)],
  ['destructured', ({ send, random }) => ({ send, random })],
])('a %s context has effects', (_, copy) => {
  const machine = defineMachine({
    start(_boot, _durable, ctx) {
      for (const each of [copy(ctx), ctx]) each.send(each.random.int(2), { kind: 'hello' });
      return {};
    },
  });

  test('in a run', () => {
    const system = defineSystem({ name: 'copies', roles: { peer: { machine } } });
    expect(simulate(system, { nodes: 2 }).finish().messages.sent).toBe(4);
  });

  test('in a single step', () => {
    const environment = { self: 0, nowUs: 0, config: null, random: new Streams('1').setup };
    expect(startOf(machine, null, null, environment).effects).toHaveLength(2);
  });
});
