/** The oracle of a play-out is the same scenario with a cool-down. */
import { describe, expect, test } from 'vitest';
import { evaluateExpectations } from '../../../../sim/report/expectations/assess.ts';
import { collectSettledStatistics } from '../../../../sim/report/metrics/play-out.ts';
import { measureMetric } from '../../../../sim/report/metrics/value.ts';
import { reportOf } from '../../../../sim/report/report.ts';
import { Simulation } from '../../../../sim/simulation/simulation.ts';
import { loadText, runText } from '../../../support/load-text.ts';

/** A lookup takes about a second, so many are on their way at the end. */
const SLOW =
  'system: chord\nnodes: 16\nduration: 6s\nconfig: { rpcTimeout: 1500ms }\nnetwork: { latency: 200ms }\nworkload: { lookup: 20/s }\n';
/** The lookups that meet a crashed peer still wait for their timeouts at the end, and one will be stale. */
const LATE_CRASH = `${SLOW}faults: { at: 5400ms, crash: any 8 }\n`;
const UPLOADS = 'system: chord\nnodes: 8\nduration: 2m\nworkload: { upload: 0.5/s }\n';
const SLOW_LINK = 'network: { access: [{ nodes: n3, up: 20kbit/s, down: 20kbit/s }] }\n';

const assess = (text: string) => evaluateExpectations(runText(text))[0];

describe('a bound', () => {
  test('fails if the uploads that hang at the end miss it, and says that it counts them', () => {
    const run = runText(`${UPLOADS}${SLOW_LINK}expect: { uploads correct: { at least: 99% } }`);
    const report = reportOf(run, { title: '', file: 'a.yaml', overrides: [] });
    const [{ begun, pending }] = report.operations;
    const [{ result, finding, counts, playedOut }] = report.expectations;
    expect({ result, total: counts?.[1], playedOut }).toEqual({ result: 'failed', total: begun, playedOut: pending });
    expect(finding).toContain(`after playing out ${pending} unfinished uploads`);
    expect(report).not.toHaveProperty('unfinished');
  });

  test('that only the unfinished uploads miss names a cool-down with which the run shows them', () => {
    const expectation = 'expect: { uploads correct: { at least: 99% } }';
    const { finding } = assess(`${UPLOADS}${SLOW_LINK}${expectation}`);
    const [, setting] = finding.split('`');
    const longer = assess(`${UPLOADS}${SLOW_LINK}${setting}\n${expectation}`);
    expect(longer.result).toBe('failed');
    expect(longer).not.toHaveProperty('playedOut');
  });

  test('holds if the unfinished lookups are healthy', () => {
    const { result, playedOut } = assess(`${SLOW}expect: { lookups correct: 100% }`);
    expect(result).toBe('passed');
    expect(playedOut).toBeGreaterThan(5);
  });

  test('plays nothing out if no result can change it', () => {
    expect(assess(`${SLOW}expect: { lookups correct: { at least: 10% } }`)).not.toHaveProperty('playedOut');
  });

  test.each([
    'lookups correct: { at least: 85% }',
    'lookups correct: { at least: 60%, from: 5s, until: 6s }',
    'lookups correct: { count: { at least: 100 } }',
    'lookups latency: { max: { at most: 3s } }',
    'path length: { max: { at most: 5 } }',
    'incorrect lookups per 10,000: { at most: 1 }',
    'incorrect lookups per 10,000: { at most: 1, from: 5s, until: 6s }',
  ])('"%s" has the value that a cool-down gives', (bound) => {
    const [played, cooled] = ['0s', '1m'].map((time) =>
      assess(`${LATE_CRASH}cool-down: ${time}\nexpect:\n  - ${bound}`),
    );
    expect(played.playedOut).toBeGreaterThan(0);
    expect([played.result, played.measured]).toEqual([cooled.result, cooled.measured]);
  });

  test('is undecided if the run cannot go on', () => {
    const run = runText(`${SLOW}expect: [lookups correct: 100%, correct results: always]`);
    run.engine.plan = { ...run.plan, live: { entries: [], discarded: 0, untilUs: run.nowUs, isOver: true } };
    const finding = expect.stringMatching(/unfinished lookups: real processes made this run.*`cool-down`/);
    expect(evaluateExpectations(run)).toMatchObject(Array(2).fill({ result: 'undecided', finding }));
  });
});

test('the run stays at its end, and no observer sees the later events', () => {
  const { plan } = loadText(`${LATE_CRASH}expect: [lookups correct: { at least: 85% }, correct results: always]`);
  let observed = 0;
  const run = new Simulation(plan, { observer: { event: () => observed++ } });
  run.run();
  const read = () => [
    observed,
    run.fingerprint,
    run.nowUs,
    run.finished,
    run.plan,
    run.history,
    run.monitors,
    run.series.timesUs.length,
  ];
  const before = read();
  expect(evaluateExpectations(run)[0].playedOut).toBeGreaterThan(0);
  expect(read()).toEqual(before);
});

test('the numbers of a study count slow operations with their results, and still say that they were pending', () => {
  const run = runText(UPLOADS + SLOW_LINK);
  const read = (name: string) => measureMetric(run, collectSettledStatistics(run), name, null).value;
  expect(read('uploads judged')).toBe(run.begun);
  expect(read('uploads correct')).toBeLessThan(0.9);
  expect(read('uploads pending')).toBe(run.world.pending().length);
});
