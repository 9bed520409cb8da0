import { describe, expect, it } from 'vitest';
import { crashOf, GREETINGS, open } from '../open.ts';
import { compareWith, differenceAfterCrash } from './compared.ts';
import { CASES, listTexts, RESTART, UP } from './summary-cases.ts';

describe.each(CASES)('the summary of %s', (_, text, seconds, victim, sentences) => {
  const summarize = () => listTexts(differenceAfterCrash(open(text), seconds, victim));

  it('says so', () => expect(summarize()).toEqual(expect.arrayContaining(sentences)));
});

it('does not blame the change for a recovery that both runs have', () => {
  expect(listTexts(differenceAfterCrash(open(GREETINGS + UP), 1, 'greeter-2')).join()).toContain('repaired');
  const opened = open(GREETINGS + UP);
  opened.goTo(1.5);
  opened.act({ kind: 'operate', peer: 'greeter-0', operation: 'greet', arguments: { target: 1 } });
  expect(listTexts(compareWith(opened, 0).difference).join()).not.toContain('repaired');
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

  it('the failover times of different faults are not side by side', () => {
    const difference = differenceAfterCrash(open(NEWS + FAULT), 12.3, 'commission2');
    expect(listTimes(difference)).toEqual([]);
    expect(difference.omitsRecoveries).toBe(true);
    expect(listTexts(difference).join()).not.toContain('failover');
  });

  it('a failover time that only one run has is shown', () => {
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
      new RegExp(`Requests in branch 1: \\d+ correct, ${failed} no result.*; in the trunk: \\d+ correct\\.`),
    );
  });
});

it('under churn, gives the row of the change, and the row of the churn in the trunk', () => {
  const ring = `{ system: chord, nodes: 10, duration: 90s, config: { stabilize: 1s, fixFingers: 500ms, idBits: 8 },
    churn: { joins: 30/min, from: 5s, until: 20s } }`;
  expect(listTexts(differenceAfterCrash(open(ring), 10, 'n1')).join()).toMatch(
    /In branch 1, crash n1: repaired after .*In the trunk, churn: repaired after /,
  );
});
