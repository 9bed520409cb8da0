/** The scenarios in the pages about play and teaching do what the pages say. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { formatNumber, formatShare } from '../../../sim/base/format.ts';
import { tried } from '../../extensions/support/preview.ts';
import { loaded } from '../../support/sim/play.ts';

const read = (file: string) => readFileSync(file, 'utf8');
const scenariosIn = (file: string) => [...read(file).matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, text]) => text);

it('the example of controls has a challenge that its solution solves', () => {
  const [text] = scenariosIn('docs/how-to/write-lessons.md').filter((each) => each.includes('\nplay:'));
  const [{ goal, solution }] = loaded(text).play.challenges;
  expect([tried(text, [goal]).hasPassed, tried(text, [...solution, goal]).hasPassed]).toEqual([false, true]);
});

it('the solutions of the homework run', () => {
  const [_lecture, ...solutions] = scenariosIn('docs/how-to/teach.md');
  const results = solutions.map((text) => tried(text, []));
  expect(results.map(({ right, hasPassed }) => [right, hasPassed])).toEqual([
    [1, true],
    [1, true],
  ]);
});

it('the lab has the figures of play', () => {
  const runs = ['1s', '5s', '20s', '60s'].map((time) =>
    tried(read('scenarios/play/chord.yaml'), [
      'churn.crashes=20/min',
      'churn.joins=20/min',
      `config.stabilize=${time}`,
    ]),
  );
  const shares = runs.map(({ right }) => formatShare(right ?? 0, 1).replace('%', ' %'));
  const messages = runs.map(({ messages }) => formatNumber(messages));
  expect(read('docs/how-to/teach.md')).toContain(`| ${shares.join(' | ')} |\n| messages | ${messages.join(' | ')} |`);
});
