import { expect, test } from 'vitest';
import { explain } from '../../../../lib/index.ts';
import { defineMachine, defineSystem, eachLive, SECOND } from '../../../../lib/protocol.ts';

/** Peer 0 is blocked from 1 s to 5 s, and peer 1 from 3.333 s on. All count ticks in the field beside it. */
function createSystem(pack, unpack) {
  const peer = defineMachine({
    start(_boot, _saved, ctx) {
      ctx.setTimer({ kind: 'tick' }, SECOND / 2);
      if (ctx.self === 0) ctx.setTimer({ kind: 'free' }, 5 * SECOND);
      if (ctx.self <= 1) ctx.setTimer({ kind: 'block' }, ctx.self === 0 ? SECOND : 3_333_000);
      return pack({ blocked: false, ticks: 0 });
    },
    onTimer(state, { timer }, ctx) {
      const fields = unpack(state);
      if (timer.kind !== 'tick') return pack({ ...fields, blocked: timer.kind === 'block' });
      ctx.setTimer(timer, SECOND / 2);
      return pack({ ...fields, ticks: fields.ticks + 1 });
    },
  });
  const check = (world) => eachLive(world, ({ state }) => (unpack(state).blocked ? 'is blocked' : null));
  return defineSystem({
    name: 'layers',
    roles: { peer },
    properties: { free: { description: 'None is blocked.', check } },
  });
}

const layered = createSystem(
  (layer) => ({ layer }),
  ({ layer }) => layer,
);
const deep = createSystem(
  (link) => ({ a: { b: { links: [link] } } }),
  ({ a }) => a.b.links.find(Boolean),
);
const ask = (system, nodes: number, free: string, events = 60_000) =>
  explain(system, { nodes, duration: '31s', expect: { free } }, { events });

test.each([
  ['one level down', layered, 16, 'stable after 30s'],
  ['in a list, four levels down', deep, 16, 'stable after 30s'],
  ['before the steps that a large run keeps', layered, 400, 'stable after 30s'],
  ['before an invariant begins', layered, 16, 'always from 30s'],
])('the counterexample has the step that last changed what the property reads: %s', async (_, system, nodes, free) => {
  const { steps } = await ask(system, nodes, free);
  expect(steps.find(({ us }) => us === 3_333_000)?.details.join()).toContain('blocked false → true');
});

test('an analysis that stops before the deadline says so, and names the process that stays broken', async () => {
  const { sentences } = await ask(layered, 100, 'stable after 30s', 500);
  expect(sentences.join(' ')).toMatch(
    /did not get to the property's deadline.*At the end of the run: peer-1 is blocked/,
  );
});
