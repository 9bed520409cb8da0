/** The picture and the inspector of a cluster whose client has published one article three times. */
import { expect, test } from 'vitest';
import { news } from '../../../../protocols/news/index.ts';
import { describe } from '../../../../protocols/news/show/describe.ts';
import { scene } from '../../../../protocols/news/show/scene.ts';
import { SECOND } from '../../../../sim/index.ts';
import { focusOn, momentOf } from '../../../support/protocols/scenarios.ts';

const RETRIES = `variant: described, duration: 1m, config: { users: 1, services: 1, replicas: 2, areas: 1 },
  network: { latency: 10ms }, script: { at: 22s, publish: { node: user1, text: stop press } },
  faults: [ { at: 20s, degrade: { between: [gateway, client], latency: 1s, for: 10s } }, { at: 35s, crash: commission1-2 } ]`;

const at = (seconds: number) => momentOf(news, RETRIES, seconds * SECOND);
function sceneAt(seconds: number) {
  const { world, judged } = at(seconds);
  return scene(world, judged, focusOn(world, {}));
}

test('the picture has a row for each copy, and as many rows before the first', () => {
  const cellsAt = (seconds: number) => sceneAt(seconds).grid?.rows.flatMap(({ cells }) => cells);
  expect(cellsAt(1)).toEqual([null, null, null]);
  expect(cellsAt(34)).toEqual(Array(3).fill({ text: 'stop press', state: 'wrong' }));
});

test('a crashed replica of a small cluster keeps its place and its name', () => {
  const kept = sceneAt(55).marks.filter(({ at, isNamed }) => at === 3 && isNamed);
  expect(kept).toHaveLength(1);
  expect(kept[0].label).not.toBe('');
});

test('the state of the database has its tables as rows by key, and no chunks', () => {
  const { world } = at(34);
  const shown = describe.state?.(world.named('database').state);
  const article = { author: 'user1', text: 'stop press' };
  expect(shown).toMatchObject({ news: { 1: article, 2: article, 3: article }, users: { user1: { name: 'user1' } } });
  expect(JSON.stringify(shown)).not.toContain('chunks');
});

test.each([
  ['a service', '[commission1]', true],
  ['a service and a client', '[commission1, user1]', false],
])('with %s behind a partition, the areas count as served only if all clients are', (_, side, isServed) => {
  const text = `variant: hardened, duration: 1m, config: { users: 2, services: 2, areas: 2 },
    faults: { at: 10s, partition: [${side}, rest] }`;
  const { world, judged } = momentOf(news, text, 40 * SECOND);
  expect(JSON.stringify(scene(world, judged, focusOn(world, {}))).includes('✓ areas served')).toBe(isServed);
});
