import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { arrangePicture, findNodeAt } from '../../../../tui/picture/picture.ts';
import { at, openScenario, SMALL } from '../../../support/ui/open-scenario.ts';

const RING = `
system: chord
nodes: 40
duration: 1m
config: { idBits: 16, stabilize: 2s }
network: { latency: 40ms }
`;
const CRASH = `${RING}faults: [ { at: 5s, crash: n7 } ]`;

it('names a crashed peer, the pointer that leads to it, and then the repair', () => {
  const { press, screen, skipUntil, view } = openScenario(CRASH, { size: SMALL, colours: 'none' });
  press(...at('5.001s'));
  expect(screen()).toMatch(/✕ n7 crashed|n7 crashed ✕/);
  const [, predecessor] = /(n\d+)→n7\b/.exec(screen()) ?? [];
  skipUntil(() => view().scene.links?.length === 0);
  expect(screen()).toMatch(new RegExp(`${predecessor}→n\\d+ (fixed|✓)|✓ ${predecessor}→`));
});

it('names the target of each step, also while it is connecting', () => {
  const { press, picture, stepUntil, view } = openScenario(`${RING}script: { at: 1s, lookup: { node: n1, key: 9 } }`);
  press(...at('1s'));
  stepUntil(() => view().scene.steps?.at(-1)?.result === 'connecting');
  const [ring] = picture({ columns: 49, rows: 18 }).plain().split('Steps');
  for (const { to } of view().scene.steps ?? []) expect(ring).toMatch(new RegExp(`${view().texts.name(to)}\\b`));
});

it.each(['iterative', 'recursive'])(
  'draws a message only from its sender, also in an upload with %s routing',
  (routing) => {
    const source = RING.replace('stabilize: 2s', `routing: ${routing}`);
    const { press, view, dashboard } = openScenario(
      `${source}script: [ { at: 1s, upload: { node: n1, file: a, size: 1kB } } ]`,
    );
    press(...at('2.9s'));
    const { strokes } = arrangePicture(view(), dashboard.getSnapshot().ui, { columns: 76, rows: 34 });
    const listEnds = (wanted: string) => strokes.flatMap(({ kind, ends }) => (kind === wanted && ends ? [ends] : []));
    const sent = view().scene.steps.map(({ from, to }) => [from, to]);
    const store = view().scene.steps.find(({ message }) => message.kind === 'store');
    expect(sent).toEqual(expect.arrayContaining(listEnds('arrived')));
    expect(listEnds('arrived')).toContainEqual([store.from, store.to]);
    expect(listEnds('referral').length > 0).toBe(routing === 'iterative');
  },
);

it('keeps the origin above a ring whose rows all have labels', () => {
  const { screen } = openScenario(RING.replace('nodes: 40', 'nodes: 24'), { size: SMALL, colours: 'none' });
  expect(screen()).toMatch(/^ +0 →/m);
});

it('selects the crashed peer whose cross is clicked, although idle peers share its cell', () => {
  const source = `${RING.replace('nodes: 40', 'nodes: 200')}faults: [ { at: 10ms, crash: any 30 } ]`;
  const { press, picture, view, dashboard } = openScenario(source);
  const room = { columns: 49, rows: 18 };
  press(...at('11ms'));
  const rows = picture(room).plain().split('● peer')[0].split('\n');
  const crosses = rows.flatMap((row, y) => [...row.matchAll(/✕/g)].map(({ index: x }) => ({ x, y })));
  const clicked = crosses.map((cell) => findNodeAt(view(), dashboard.getSnapshot().ui, room, cell));
  expect(crosses.length).toBeGreaterThan(12);
  expect(clicked.filter((address) => view().peers[address].status !== 'down')).toEqual([]);
});

it('draws no short referrals beside a close-up, where they would crowd around the key', () => {
  const { press, screen } = openScenario(readFileSync('scenarios/chord-churn.yaml', 'utf8'), { size: SMALL });
  press(...at('58s'));
  expect(screen()).toMatch(/n25: download.*Close-up/s);
  expect(screen()).not.toContain('△');
});
