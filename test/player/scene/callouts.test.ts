import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { addCallouts } from '../../../player/scene/callouts.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

const CRASH = `
system: chord
nodes: 64
duration: 1m
config: { idBits: 16, stabilize: 2s }
network: { latency: 40ms }
faults: [ { at: 5s, crash: n7 } ]
`;
const VIEWPORT = { width: 70, height: 56, isTerminal: false, widthOf: ({ length }: string) => length };

it('gives the ring of the web UI words for a crash, a wrong pointer and its repair, and keeps its size', () => {
  const { press, skipUntil, view } = openScenario(CRASH);
  const arrange = () => arrangeScene({ ...view().scene, marks: addCallouts(view().scene, String) }, VIEWPORT);
  const listTexts = () => arrange().texts.map(({ words }) => plainText(words));
  const { ring } = arrange();
  press(...at('5.001s'));
  const name = view().texts.name(view().scene.links[0].from);
  expect(listTexts()).toEqual(expect.arrayContaining(['n7 crashed', `${name}→n7 wrong`]));
  expect(arrange().ring).toEqual(ring);
  skipUntil(() => view().scene.links.length === 0);
  expect(listTexts()).toContainEqual(expect.stringMatching(new RegExp(`^${name}→n\\d+ fixed$`)));
});

// The scenario's own comment says: 52 had just joined, and 24 did not know it yet.
it.each([[['!']], [['!', 'y']]])('names the true owner of a wrong lookup on a phone, after the keys %j', (keys) => {
  const { press, skipUntil, view } = openScenario(readFileSync('scenarios/chord-come-and-go.yaml', 'utf8'));
  for (const key of keys) {
    press(key);
    skipUntil(() => view().wrongResults.length > 0);
  }
  const { scene } = view();
  const { texts } = arrangeScene({ ...scene, marks: addCallouts(scene) }, { ...VIEWPORT, width: 48, height: 48 });
  expect(texts.map(({ words }) => plainText(words))).toEqual(expect.arrayContaining(['52 owns it', '68 ✗']));
});
