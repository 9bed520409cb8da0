/** What a report says where one microsecond, one name or one answer makes the difference. */
import { describe, expect, test } from 'vitest';
import { evaluate } from '../../sim/report/expectation.ts';
import { listDistributions } from '../../sim/report/histogram-table.ts';
import { reportOf } from '../../sim/report/report.ts';
import { classifyGap, falseIntervals } from '../../sim/report/requirement.ts';
import { commandTo } from '../../sim/report/violations.ts';
import { ask, clerksRun, does, script } from '../support/systems/clerks.ts';
import { watchOf } from './looks.ts';

const report = (lines: string) => reportOf(clerksRun(lines), { title: '', file: 'a.yaml', overrides: [] });
const ENDED = { nowUs: 10, finished: true, lastDisturbanceUs: null };

describe('a gap', () => {
  const watchIn = (story: string) =>
    watchOf(story.split(' ').map((look) => ({ timeUs: Number.parseInt(look, 10), holds: look.endsWith('+') })));

  test.each([
    ['0+ 0-', [[0, null]]],
    ['0+ 0- 1+', [[0, 1]]],
    ['0- 1+', [[0, 1]]],
    [
      '0- 0+ 1-',
      [
        [0, 0],
        [1, null],
      ],
    ],
  ])('at the start counts once: %s', (story, gaps) => {
    expect(falseIntervals(watchIn(story)).map(({ fromUs, untilUs }) => [fromUs, untilUs])).toEqual(gaps);
  });

  test.each(['violated', 'violated for good'] as const)('shows "%s" from the first microsecond on', (kind) => {
    expect([0, 1].map((fromUs) => classifyGap({ kind }, { fromUs, untilUs: null }, ENDED))).toEqual([
      'allowed',
      'shown',
    ]);
  });
});

test.each([
  [4.25, '4.25, too much'],
  [3.75, '3.75, too little'],
])('%d is on one side of exactly 4', (value, finding) => {
  const subject = { kind: 'metric', name: 'it', statistic: null } as const;
  const evidence = { ...ENDED, watch: () => undefined, metric: () => ({ value, unit: '' }) };
  const requirement = { kind: 'bounds', min: 4, max: 4 } as const;
  expect(evaluate({ text: '', place: null, subject, requirement }, evidence).finding).toBe(finding);
});

test('five processes that could not join are all named', () => {
  expect(report('participants: { a: { count: 5, lost: true } }').warnings).toEqual([
    '5 of 5 clerks could not join: a-1, a-2, a-3, a-4, a-5.',
  ]);
});

test('of several properties that were meant to break, the first is explained', () => {
  const doors = script(does('1s', 'close'), does('2s', 'open'));
  expect(report(`expect: [ closed: violated, open: violated ]\n${doors}`).why).toBe(
    'peerscope why a.yaml --seed 1 closed',
  );
});

test('the first operation of a run can be the wrong answer that is explained', () => {
  expect(report(script(ask('1s', '1ms', 'wrong'))).why).toBe('peerscope why a.yaml --seed 1 0');
});

test('a command stops at the first microsecond, but not at the start', () => {
  const origin = { file: 'a', seed: '1', overrides: [] };
  expect([0, 1].map((us) => commandTo(us, origin))).toEqual([
    'peerscope a --seed 1',
    'peerscope a --seed 1 --until 1us',
  ]);
});

test('a latency of one microsecond has its distribution', () => {
  expect(listDistributions(report(script(ask('1s', '1us'))))[0].name).toBe('asks latency');
});

test.each([
  ['open: always from 1us', '', 'nothing that matters for it changed after 1us'],
  ['open: stable after 5s', script(does('0s', 'close'), does('0s', 'open')), null],
  ['asks: { at least: 0.5 }', script(ask('1s')), null],
])('whether "%s" could have failed', (expectation, lines, why) => {
  expect(report(`expect: { ${expectation} }\n${lines}`).expectations).toMatchObject([
    { result: 'passed', couldNotFail: why },
  ]);
});

test('a deadline that begins after one microsecond counts from there', () => {
  expect(report('expect: { open: eventually within 1s of 1us }').expectations[0]).toMatchObject({
    brief: 'at once',
    finding: 'true already at 1us, 1s before the deadline',
  });
});
