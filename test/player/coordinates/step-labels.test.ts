import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { overlaps } from '../../../player/coordinates/collisions.ts';
import { placeFlights } from '../../../player/coordinates/messages.ts';
import { nameActors, placeStepLabels } from '../../../player/coordinates/step-labels.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';
import { markWith, sceneWith, times } from '../fixtures.ts';

it.each([40, 90])('a message in flight has its words beside it, inside a picture of width %i', (width) => {
  const run = openScenario('originals/gossip');
  run.press(...at('97470ms'));
  const { scene, flights, nowUs } = run.view();
  const layout = arrangeScene(scene, { width, height: 50, isTerminal: false, widthOf: ({ length }) => length });
  const placed = placeFlights(flights, scene, nowUs, layout);
  const labels = placeStepLabels(
    scene.steps.filter(({ fate }) => fate === 'sent'),
    placed,
    layout,
    (text) => text,
  );
  expect(labels.map(({ words }) => plainText(words))).toEqual([
    expect.stringMatching(/^\d+\. list X v3: \+song\.mp3$/),
  ]);
  expect(layout.boxOf(labels[0]).left).toBeGreaterThanOrEqual(0);
  expect(Math.abs(labels[0].y - placed[0].y)).toBeLessThan(3);
});

it.each(['demo/supernode', 'demo/news', 'demo/superpeer', 'demo/chord'])(
  'in %s, the words of a message never hide the label of its sender',
  (name) => {
    const run = openScenario(name);
    const hidden: string[] = [];
    let checked = 0;
    for (let presses = 0; presses < 12; presses++) {
      run.press(')');
      const { scene, flights } = run.view();
      const viewport = { width: 65, height: 51, isTerminal: false, widthOf: ({ length }) => length };
      const layout = arrangeScene({ ...scene, marks: nameActors(scene) }, viewport);
      for (const flight of flights) {
        const steps = scene.steps.filter(({ sequence }) => sequence === flight.sequence);
        const sender = layout.findNode(flight.from)?.node.label;
        const texts = layout.texts.filter(({ words }) => `${plainText(words)} `.startsWith(`${sender} `));
        for (const share of [0, 0.1, 0.3, 0.6]) {
          const nowUs = flight.sentAtUs + share * (flight.arrivesAtUs - flight.sentAtUs);
          for (const label of placeStepLabels(steps, placeFlights([flight], scene, nowUs, layout), layout, String)) {
            checked += texts.length;
            if (texts.some((text) => overlaps(layout.boxOf(text), layout.boxOf(label)))) hidden.push(sender);
          }
        }
      }
    }
    expect(checked).toBeGreaterThan(0);
    expect(hidden).toEqual([]);
  },
);

it.each(['ring', 'circle', 'graph', 'columns'])('a crowded %s names the holders and both ends of the step', (form) => {
  const marks = times(30, (i) =>
    markWith({
      process: i,
      at: form === 'columns' ? 0 : i / 30,
      label: `computer-${i}`,
      shape: i === 16 ? 'diamond' : 'dot',
    }),
  );
  const steps = [{ number: 1, from: 14, to: 29, fate: 'arrived', words: ['hello'] }];
  const indexes = [{ process: 0, size: 1, rows: [{ file: 'a.txt', node: 'computer-1', state: 'sought' }] }];
  const scene = sceneWith({ form, marks, steps, indexes });
  const viewport = { width: 65, height: 51, isTerminal: false, widthOf: ({ length }) => length };
  const { texts } = arrangeScene({ ...scene, marks: nameActors(scene) }, viewport);
  expect(texts.map(({ words }) => plainText(words))).toEqual(
    expect.arrayContaining([1, 14, 16, 29].map((i) => `computer-${i}`)),
  );
});
