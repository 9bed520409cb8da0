import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Translator } from '../../../extensions/web/browser/language/translator.ts';
import { BEATS, crashOf, GREETINGS, open, QUIET } from '../open.ts';
import { compareWith, differenceAfterCrash } from './compared.ts';

const listTexts = ({ summary }) => summary.map(({ text }) => text);
const RESTART = `${QUIET}faults: [{ at: 5s, restart: greeter-1 }]\n`;
const UP = 'expect: [all are up: sometimes]\n';

/** Each has the scenario, the second and the victim of a crash, and the sentences that the scenario's text implies. */
const CASES: readonly (readonly [string, string, number, string, readonly string[]])[] = [
  [
    'a verdict that changes',
    `${GREETINGS}expect: [greetings in vain: { at most: 30% }, greetings correct: { at least: 60% }]\n`,
    1.5,
    'greeter-2',
    ['Only branch 1 fails "greetings in vain: at most 30%" and 1 more.'],
  ],
  [
    'a failure of both runs',
    `${GREETINGS}expect: [all are up: always]\n`,
    7,
    'greeter-1',
    ['Both runs fail "all are up: always".', 'In branch 1, "all are up" breaks at 7s, and stays broken.'],
  ],
  [
    'a repair',
    RESTART + UP,
    2,
    'greeter-1',
    ['Both runs meet all expectations.', 'In branch 1, "all are up" breaks at 2s, and holds again 3s later.'],
  ],
  [
    "a repair that the scenario's own fault delays",
    `${QUIET}faults: [{ at: 3s, crash: greeter-2 }, { at: 5s, restart: greeter-1 }, { at: 6s, restart: greeter-2 }]\n${UP}`,
    2,
    'greeter-1',
    ['In branch 1, "all are up" breaks at 2s. It later breaks in the trunk too, so the repair has no time of its own.'],
  ],
  [
    'a metric',
    `${GREETINGS}measure: { metrics: [round trip] }\n`,
    1.5,
    'greeter-2',
    ['The metric "round trip" is 60ms in branch 1, and 70ms in the trunk.'],
  ],
  ['no effect', QUIET, 1, 'greeter-2', ['No metric differs.']],
  [
    'chance',
    BEATS.replace('1000s', '5s').replace('20ms', '20ms, loss: 10%'),
    2.5,
    'greeter-1',
    ['Some differences may be due to chance (random network).'],
  ],
];

describe.each(CASES)('the summary of %s', (_, text, seconds, victim, sentences) => {
  const summarize = () => listTexts(differenceAfterCrash(open(text), seconds, victim));

  it('says so', () => expect(summarize()).toEqual(expect.arrayContaining(sentences)));

  it.each(['es', 'pt'])('has a translation into %s', (code) => {
    const translator = new Translator(
      code,
      JSON.parse(readFileSync(`extensions/web/browser/language/${code}.json`, 'utf8')),
    );
    expect(
      summarize().filter((each) =>
        /\b(the|in|and|runs|differs)\b/.test(translator.translateRun(each).replace(/".*"|«.*»/, '')),
      ),
    ).toEqual([]);
  });
});

it('does not blame the change for a property that is false in both runs', () => {
  expect(listTexts(differenceAfterCrash(open(GREETINGS + UP), 1, 'greeter-2')).join()).toContain('breaks at 1s');
  const opened = open(GREETINGS + UP);
  opened.goTo(1.5);
  opened.act({ kind: 'operate', peer: 'greeter-0', operation: 'greet', arguments: { target: 1 } });
  expect(listTexts(compareWith(opened, 0).difference).join()).not.toContain('breaks');
});

it('tells what the branch did, also on the trunk', () => {
  const opened = open(RESTART + UP);
  const onBranch = differenceAfterCrash(opened, 2, 'greeter-1');
  opened.act({ kind: 'switchTo', timeline: 0 });
  expect(compareWith(opened, 1).difference.summary).toEqual(onBranch.summary);
});

describe('in the news cluster', () => {
  const NEWS = `system: news
variant: hardened
nodes: 2
duration: 30s
config: { areas: [sport, science, culture], services: 3, replicas: 1, healthEvery: 2s }
workload: [read: { rate: 1/s }]
measure: { metrics: [mean failover time] }
expect: [every area is served: stable within 20s of the last fault, longest failover time: { at most: 1m }]
`;
  const FAULT = 'faults: [{ at: 3s, crash: commission1 }]\n';
  const listTimes = ({ main, numbers }) =>
    [...main, ...numbers].filter(({ name }) => /failover time|is served/.test(name)).map(({ values }) => values);

  it('the recovery times of different faults are not side by side', () => {
    const difference = differenceAfterCrash(open(NEWS + FAULT), 12.3, 'commission2');
    expect(listTimes(difference)).toEqual([]);
    expect(difference.omitsRecoveries).toBe(true);
    expect(listTexts(difference).join()).not.toContain('failover');
  });

  it('a recovery time that only one run has is shown', () => {
    const times = listTimes(differenceAfterCrash(open(NEWS), 12.3, 'commission2'));
    expect(times).toContainEqual(['–', expect.stringMatching(/\ds$|ms$/)]);
  });

  it('the failed requests are those of a run with that crash in its scenario', () => {
    const crashes = 'faults: [{ at: 3s, crash: agent1 }]\ncool-down: 3s\n';
    const text = NEWS.replace('replicas: 1', 'replicas: 1, agents: 1');
    const { operations } = open(text + crashes).goTo(33).view.statistics;
    const failed = operations
      .flatMap(({ verdicts }) => verdicts)
      .reduce((sum, { good, count }) => sum + (good ? 0 : count), 0);
    const opened = open(text);
    opened.goTo(3);
    opened.act({ kind: 'whatIf', action: crashOf('agent1') });
    expect(failed).toBeGreaterThan(0);
    expect(listTexts(compareWith(opened, 0).difference).join()).toMatch(
      new RegExp(`Failed requests: ${failed} of \\d+ in branch 1, and 0 of`),
    );
  });
});
