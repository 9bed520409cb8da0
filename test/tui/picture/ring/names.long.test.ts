/** A ring of up to 16 members names them all: with any identifiers and files, in both UIs, and in a lesson. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrangeScene } from '../../../../player/coordinates/arrange.ts';
import { addCallouts } from '../../../../player/scene/callouts.ts';
import { arrangePicture } from '../../../../tui/picture/picture.ts';
import { loadText } from '../../../support/load-text.ts';
import { isFull } from '../../../support/long.ts';
import { at, openScenario, SMALL } from '../../../support/ui/open-scenario.ts';
import { openLesson, recordLesson } from '../../../support/ui/toy.ts';

/** The pictures on a screen of 80 × 24, and in a small window of a browser. */
const [ALONE, BESIDE_LESSON] = [
  { columns: 49, rows: 18 },
  { columns: 39, rows: 19 },
];
const BROWSER = { width: 70, height: 56, isTerminal: false, widthOf: ({ length }: string) => length };

const write = ({ seed = 1, nodes = undefined, perPeer = 0, ...config }) =>
  JSON.stringify(
    {
      system: 'chord',
      seed,
      nodes,
      duration: '20s',
      config: { ...config, stabilize: '8s', files: { perPeer } },
      script: { at: '4.5s', lookup: { node: 'any', key: 20 } },
      faults: { at: '5s', crash: 'any 1' },
    },
    null,
    1,
  );

const common = { seed: fc.nat(999), perPeer: fc.constantFrom(0, 2, 10) };
const ids = fc.uniqueArray(fc.nat(31), { minLength: 3, maxLength: 16, size: 'max' });
const rings = fc.oneof(
  fc.record({ ...common, nodes: fc.constantFrom(3, 9, 13, 16), idBits: fc.constantFrom(6, 16, 52) }),
  fc.record({ ...common, ids, idBits: fc.constantFrom(5, 5, 8) }),
);

function teach(text: string, stop: object) {
  const question = { title: 'Owner', ask: 'Who?', choices: [{ text: 'A', right: true }, { text: 'B' }] };
  const lesson = openLesson(recordLesson(loadText(text), [[5.001, { ...question, ...stop }]]), { size: SMALL });
  lesson.press('1');
  lesson.clock.pass(200);
  return lesson;
}

const arrange = ({ session, dashboard }, room) =>
  arrangePicture(session.getSnapshot().view, dashboard.getSnapshot().ui, room);

test('each peer has its name, and a wrong pointer has words', async () => {
  const property = fc.property(rings, (ring) => {
    const run = openScenario(write(ring), { size: SMALL });
    run.press(...at('5.001s'));
    const { scene, peers } = run.view();
    const layouts = {
      dashboard: arrange(run, ALONE),
      lesson: arrange(teach(write(ring), { look: peers[0].name }), BESIDE_LESSON),
      browser: arrangeScene({ ...scene, marks: addCallouts(scene) }, BROWSER),
    };
    for (const [where, { texts }] of Object.entries(layouts))
      expect(
        peers.filter(({ address }) => !texts.some(({ of }) => of?.node.process === address)),
        where,
      ).toEqual([]);
    const [{ from, to }] = scene.links;
    expect(run.picture(ALONE).plain()).toMatch(new RegExp(`${peers[from].name}( \\(\\d+\\))?→${peers[to].name}\\b`));
  });
  await fc.assert(property, { numRuns: isFull ? 100 : 8, endOnFailure: true });
});

test('a question hides the owner, the route and the wrong pointer', () => {
  const lesson = teach(write({ nodes: 16, idBits: 16, perPeer: 10 }), { hide: ['owner', 'way', 'links'] });
  const { nodes } = arrange(lesson, BESIDE_LESSON);
  const running = nodes.filter(({ node }) => node.word === 'member');
  expect(running).toHaveLength(15);
  expect(new Set(running.map(({ node }) => `${node.symbol} ${node.tone} ${node.emphasis}`)).size).toBe(1);
  expect(lesson.screen()).not.toMatch(/owns|→n\d|◇\d/);
});

test('the numbers of keys in the starter add up to its 100 files', () => {
  const run = openScenario('start/chord');
  run.press(...at('10s'));
  const counts = [...run.screen().matchAll(/◇(\d+)/g)].map(([, count]) => Number(count));
  expect(counts).toHaveLength(16);
  expect(counts.reduce((sum, count) => sum + count)).toBe(100);
});

test('in a browser, the labels of two peers that overlap are in the order of the ring', () => {
  const run = openScenario('start/chord');
  for (const time of ['19s', '21s', '23s']) {
    run.press(...at(time));
    const { texts } = arrangeScene({ ...run.view().scene, marks: addCallouts(run.view().scene) }, BROWSER);
    // Both pairs are on the right, where the ring runs downwards.
    const rows = ['n10', 'n5', 'n14', 'n2'].map((name) => texts.find(({ of }) => of?.node.label === name).y);
    expect(rows, time).toEqual(rows.toSorted((a, b) => a - b));
  }
});
