import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { textContextOf, valueText } from '../../../../sim/steps/text.ts';
import { loadText } from '../../../support/load-text.ts';
import { at, finishExplaining, openScenario } from '../../../support/ui/open-scenario.ts';

const upload = (at: string, file: string) => `{ at: ${at}, upload: { node: ana, file: ${file} } }`;
const download = (at: string, file: string) => `{ at: ${at}, download: { node: ana, file: ${file} } }`;

test.each([
  ['one upload has no number', [upload('5s', 'a'), download('7s', 'a')], ['a', 'a']],
  [
    'each file counts its own uploads',
    [upload('5s', 'a'), upload('6s', 'b'), upload('7s', 'a')],
    ['a v1', 'b', 'a v2'],
  ],
  ['a file from the start is v0', [download('5s', 'own'), upload('7s', 'own')], ['own v0', 'own v1']],
])('%s', (_, script, names) => {
  const participants = '{ ana: {}, bruno: { files: [own] }, carla: {} }';
  const { plan } = loadText(`{ system: chord, duration: 10s, participants: ${participants}, script: [${script}] }`);
  const run = new Simulation(plan);
  run.run();
  const results = run.history.map(({ outcome }) => valueText('outcome', outcome, textContextOf(run)));
  expect(results.map((text) => /^\w+ (.*?) (?:at|from) /.exec(text)[1])).toEqual(names);
});

test('the steps, the result, the inspector and "why?" of a stale download name its version', () => {
  const harness = openScenario('chord-stale-replica');
  const { press, select, view, screen, session } = harness;
  press(...at('14.4s'));
  expect(screen()).toMatch(/→ v1 from 32 .*8 → 32 +fetch notes.pdf +file notes.pdf v1/s);
  select('32');
  expect(view().inspected.state).toMatchObject({ store: ['notes.pdf v1'] });
  expect(screen()).toMatch(/Key 30 +notes.pdf v1 \(stale\)/);
  press('y');
  finishExplaining(harness);
  expect(session.getSnapshot().explanation.sentences.map(({ text }) => text)).toEqual(
    expect.arrayContaining([
      // The second upload ended at 10.1s.
      '32 returned notes.pdf v1, although the upload of notes.pdf v2 had been acknowledged 4.3s earlier.',
      expect.stringMatching(/^notes.pdf v2 is at 38, 42, 51,/),
    ]),
  );
});
