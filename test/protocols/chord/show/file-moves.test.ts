import { expect, test } from 'vitest';
import { openScenario, SMALL } from '../../../support/ui/open-scenario.ts';

/** The steps that name the file after its upload, each with its arrow. */
function listMoves(change: string, settings = ''): readonly string[] {
  const { press, view } = openScenario(
    `system: chord
duration: 25s
config: { idBits: 6, ids: [8, 21, 32, 38, 42, 51], stabilize: 1s, fixFingers: off, repair: 5s, ${settings} }
network: { latency: 50ms }
script: [{ at: 1s, upload: { node: 8, file: a.txt, key: 25, size: 10kB } }, { at: 6s, ${change} }]`,
    { size: SMALL },
  );
  const moves = new Set<string>();
  while (!view().finished) {
    press(')');
    const { scene, sentence, texts } = view();
    const arrows = scene.arrows.map(({ from, to }) => `${texts.name(from)} → ${texts.name(to)}`);
    if (scene.showsChanges && sentence.includes('a.txt') && arrows.length > 0)
      moves.add(`${arrows}, ${scene.steps.at(-1).words[1]}: ${sentence}`);
  }
  return [...moves];
}

// 32 owns key 25, and 38 and 42 have its replicas.
test.each([
  ['join: { id: 28 }', '', '32 → 28, handover: 28 stores a.txt.'],
  ['join: { id: 28 }', '', '28 → 42, replica repair: 42 drops a.txt.'],
  ['leave: 32', '', '32 → 38, handover: 38 already has a.txt.'],
  ['leave: 32', 'replicas: 1', '32 → 38, handover: 38 stores a.txt.'],
  ['leave: 32', 'replicas: 1, bandwidth: 1Mbit/s', '32 → 38, handover: 38 stores a.txt.'],
  ['crash: 32', '', '38 → 51, replica repair: 51 stores a.txt.'],
  ['crash: 32', 'bandwidth: 1Mbit/s', '38 → 51, replica repair: 51 stores a.txt.'],
])('after "%s" with the settings "%s", a step is: %s', (change, settings, move) => {
  expect(listMoves(change, settings)).toContain(move);
});
