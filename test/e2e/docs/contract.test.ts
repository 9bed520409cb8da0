/** The first examples of the pages on the contract and on scenes do what the pages say. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND } from '../../../lib/protocol.ts';
import { simulate } from '../../../lib/test.ts';

const readExample = (page: string) => /```ts\n([\s\S]*?)```/.exec(readFileSync(`docs/reference/${page}.md`, 'utf8'))[1];

test('the peer of the contract counts one failed request in each second after its partner has crashed', () => {
  const peer = new Function('defineMachine', 'SECOND', `${readExample('contract')} return peer;`)(
    defineMachine,
    SECOND,
  );
  const run = simulate(defineSystem({ name: 'probes', roles: { peer } }), {
    nodes: 2,
    duration: '5900ms',
    faults: { at: '2500ms', crash: 'peer-0' },
  }).finish();
  // The requests of the seconds 3, 4 and 5 are refused.
  expect(run.node('peer-1').state).toEqual({ missed: 3 });
});

test('the example of a scene spreads the processes over the circle, each with its term', () => {
  const { scene } = new Function(`return { ${readExample('scene')} };`)();
  const peer = defineMachine({ start: () => ({ term: 7 }) });
  const run = simulate(defineSystem({ name: 'terms', roles: { peer }, scene }), { nodes: 2 }).finish();
  expect(scene(run.simulation.world, null, { shown: run.nodes }).marks).toEqual([
    { process: 0, at: 0, note: 'term 7' },
    { process: 1, at: 0.5, note: 'term 7' },
  ]);
});
