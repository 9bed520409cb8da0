import { expect, it } from 'vitest';
import { arrangeScene } from '../../../session/picture/arrange.ts';
import { plainText } from '../../../session/picture/legend.ts';
import { placeFlights } from '../../../session/picture/messages.ts';
import { placeStepLabels } from '../../../session/picture/step-labels.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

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
