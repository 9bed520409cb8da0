import { describe, expect, it } from 'vitest';
import { type Expectation, planOf, Simulation } from '../../../sim/index.ts';
import { type RunMetadata, reportOf } from '../../../sim/report/report.ts';
import type { PlanParts } from '../../../sim/scenario/plan-parts.ts';
import { ABOUT, ask, clerksReport, script } from '../../support/systems/clerks.ts';
import { greeters } from '../../support/systems/greeters.ts';

const SECOND = 1_000_000;

const about: RunMetadata = { title: 'They greet', file: 'scenarios/greet.yaml', overrides: [] };

const named = (name: string) => [{ kind: 'name', name } as const];
const place = (line: number) => ({ line, column: 5 });

function expectation(name: string, requirement: Expectation['requirement'], line = 20): Expectation {
  const subject =
    requirement.kind === 'bounds'
      ? ({ kind: 'metric', name, statistic: null } as const)
      : ({ kind: 'property', name } as const);
  return { text: `${name}: ${requirement.kind}`, place: place(line), subject, requirement };
}

/** Three greeters; greeter-2 is down from 5 s to 8 s; two faults come to nothing. */
function run(parts: PlanParts = {}, untilUs = Number.POSITIVE_INFINITY) {
  const simulation = new Simulation(
    planOf(greeters, {
      nodes: 3,
      seed: 7,
      durationUs: 20 * SECOND,
      workload: [{ operation: 'greet', arrivals: { kind: 'rate', perSecond: 5 } }],
      actions: [
        {
          atUs: 5 * SECOND,
          action: { kind: 'crash', who: named('greeter-2'), restartAfterUs: 3 * SECOND, guard: false },
          place: place(11),
        },
        { atUs: 9 * SECOND, action: { kind: 'restart', who: named('greeter-1') }, place: place(12) },
        {
          atUs: 10 * SECOND,
          action: { kind: 'isolate', who: named('greeter-1'), answers: false, forUs: 2 * SECOND },
          place: place(13),
        },
        {
          atUs: 11 * SECOND,
          action: { kind: 'operation', name: 'greet', node: named('greeter-0'), arguments: { target: 1 } },
          place: place(14),
        },
        { atUs: 30 * SECOND, action: { kind: 'heal' }, place: place(15) },
      ],
      ...parts,
    }),
    { freeze: true },
  );
  simulation.runUntil(untilUs);
  return { simulation, report: reportOf(simulation, about) };
}

describe('a report', () => {
  it('says what was run, how far it came and how to tell it again', () => {
    const { simulation, report } = run();
    expect(report.scenario).toEqual({
      title: 'They greet',
      file: 'scenarios/greet.yaml',
      sha256: null,
      system: 'greeters',
      variant: 'polite',
      nodes: 3,
      seed: '7',
      overrides: [],
    });
    expect(report.run).toEqual({
      ending: 'complete',
      durationUs: 20 * SECOND,
      reachedUs: 20 * SECOND,
      events: simulation.events,
      fingerprint: simulation.fingerprint,
      processes: { created: 3, up: 3, paused: 0, down: 0, gone: 0 },
      roles: { greeter: 3 },
      lastDisturbanceUs: 12 * SECOND,
    });
  });

  it('is plain JSON, and the same for the same run', () => {
    const { report } = run();
    expect(JSON.parse(JSON.stringify(report))).toEqual(report);
    expect(run().report).toEqual(report);
  });

  it('counts operations and their verdicts as the history has them', () => {
    const { simulation, report } = run();
    const { history } = simulation;
    const [greetings, ...others] = report.operations;
    expect(others).toEqual([]);
    const count = (verdict: string) => history.filter(({ judgement }) => judgement?.verdict === verdict).length;
    expect(greetings).toMatchObject({
      operation: 'greet',
      plural: 'greetings',
      begun: history.length,
      completed: history.filter(({ status }) => status === 'completed').length,
      aborted: history.filter(({ status }) => status === 'aborted').length,
      pending: history.filter(({ status }) => status === 'pending').length,
      skipped: 0,
    });
    const ended = greetings.completed + greetings.aborted;
    expect(greetings.verdicts.map(({ verdict, good }) => [verdict, good])).toEqual([
      ['correct', true],
      ['in vain', false],
      ['false negative', false],
    ]);
    for (const verdict of greetings.verdicts) {
      expect(verdict.count).toBe(count(verdict.verdict));
      expect(verdict.count).toBeGreaterThan(0);
      expect(verdict.share).toBe(verdict.count / ended);
    }
    const longest = Math.max(...history.map(({ startUs, endUs }) => (endUs ?? startUs) - startUs));
    expect(greetings.latency).toMatchObject({ count: greetings.completed, max: longest });
  });

  it('shows what the script asks, and the first of each bad verdict with what the judge says', () => {
    const { simulation, report } = run();
    const { lines, leftOut } = report.transcript;
    const answers = lines.filter((line) => line.kind === 'answer');
    expect(new Set(answers.map(({ verdict }) => verdict))).toEqual(new Set(['false negative', 'in vain']));
    expect(leftOut).toBe(simulation.history.length - answers.length);
    const first = simulation.history.find(({ judgement }) => judgement?.verdict === 'in vain');
    expect(answers.find(({ verdict }) => verdict === 'in vain')).toMatchObject({
      kind: 'answer',
      id: first?.id,
      operation: 'greet',
      at: expect.stringMatching(/^greeter-\d$/),
      question: 'greet 2',
      answer: { text: 'silence (refused)' },
      result: { class: 'wrong', kind: 'in vain' },
      verdict: 'in vain',
      good: false,
      why: 'greeter-2 was not there',
      startUs: first?.startUs,
      endUs: first?.endUs,
    });
  });

  it('gathers what the judge measured, in the order of the definitions', () => {
    const { simulation, report } = run();
    expect(report.measures.map(({ name, unit }) => [name, unit])).toEqual([
      ['round trip', 'us'],
      ['heard', 'beats'],
      ['known share', 'ratio'],
      ['mean beats', ''],
    ]);
    const shares = simulation.history.flatMap(({ judgement }) => judgement?.measures?.['known share'] ?? []);
    const { distribution } = report.measures[2];
    expect(distribution.mean).toBeCloseTo(shares.reduce((a, b) => a + b) / shares.length, 9);
    expect(distribution).toMatchObject({ count: shares.length, min: 1 / 3, max: 1 });
  });

  it('gives summary and gauges with their definitions, and no number where there is none', () => {
    const { report } = run();
    expect(report.values).toMatchObject([
      { name: 'mean of nothing', kind: 'summary', value: null, unit: 'us', description: 'A mean over no values.' },
      {
        name: 'beats a second',
        kind: 'summary',
        value: expect.any(Number),
        unit: '1/s',
        description: expect.any(String),
      },
      { name: 'beats heard', kind: 'gauge', value: expect.any(Number), unit: 'beats', description: expect.any(String) },
      { name: 'farewells', kind: 'gauge', value: 0, unit: '', description: 'Who left in good order.' },
    ]);
  });

  it('accounts for every message', () => {
    const { messages } = run().report;
    const { sent, duplicated, delivered, dropped, inFlight, droppedBy, sentByKind } = messages;
    expect(sent + duplicated).toBe(delivered + dropped + inFlight);
    const sum = (counts: Readonly<Record<string, number>>) => Object.values(counts).reduce((a, b) => a + b, 0);
    expect(sum(droppedBy)).toBe(dropped);
    expect(sum(sentByKind)).toBe(sent);
    expect(droppedBy.cut).toBeGreaterThan(0);
  });

  it('names the faults that changed nothing, and why', () => {
    const { faults } = run().report;
    expect(
      faults.map(({ line, struck, changed, nothingBecause }) => [line, struck, changed > 0, nothingBecause]),
    ).toEqual([
      [11, 1, true, null],
      [12, 1, false, expect.stringMatching(/^greeter-1 was not down/)],
      [13, 1, true, null],
      [14, 1, true, null],
      [15, 0, false, 'it was due at 30s, after the end'],
    ]);
    expect(faults[3]).toMatchObject({ isFault: false, label: 'greet (target 1) at greeter-0' });
  });

  it('counts the joins, leaves and crashes of churn, and processes that could not join', () => {
    const membership = { ...greeters.membership, join: () => null };
    const churn = [{ crashesPerSecond: 1, keep: 1, place: place(21) }, { joinsPerSecond: 1 }];
    const simulation = new Simulation(
      planOf({ ...greeters, membership }, { nodes: 3, durationUs: 60 * SECOND, churn }),
    );
    simulation.run();
    const none = { joins: 0, returns: 0, leaves: 0, crashes: 0, notJoined: 0 };
    const report = reportOf(simulation, about);
    expect(report.churn).toEqual([
      { ...none, line: 21, crashes: 2 },
      { ...none, line: null, notJoined: expect.any(Number) },
    ]);
    expect(report.churn[1].notJoined).toBeGreaterThan(30);
  });

  it('measures from the end of the warm-up on, and says what it leaves out', () => {
    const { simulation, report } = run({ measureFromUs: 10 * SECOND, sampleUs: SECOND });
    expect(report.measuredFromUs).toBe(10 * SECOND);
    const late = simulation.history.filter(({ startUs }) => startUs >= 10 * SECOND);
    const [greetings] = report.operations;
    expect(greetings.begun).toBe(late.length);
    expect(greetings.latency?.count).toBe(late.filter(({ status }) => status === 'completed').length);
    expect(greetings.warmUp).toEqual({ begun: simulation.history.length - late.length, bad: expect.any(Number) });
    // One reading in each second.
    for (const { kind, readings } of report.values) if (kind === 'gauge') expect(readings?.count).toBe(10);
  });

  it('keeps the time series', () => {
    const { simulation, report } = run();
    const { periodUs, timesUs, values } = report.series;
    expect(periodUs).toBe(simulation.plan.sampleUs);
    expect(timesUs[0]).toBeLessThan(periodUs);
    expect(values['live processes'][0]).toBe(3);
    expect(Math.min(...(values['live processes'] as number[]))).toBe(2);
    for (const column of Object.values(values)) expect(column).toHaveLength(timesUs.length);
  });
});

describe('the expectations of a run', () => {
  const always = { kind: 'always', fromUs: 0, untilUs: 20 * SECOND } as const;

  it('hold where they hold', () => {
    const { report } = run({
      expect: [
        expectation('all are up', { kind: 'violated' }),
        expectation('all are up', { kind: 'stable', withinUs: 5 * SECOND, since: { kind: 'instant', us: 5 * SECOND } }),
        expectation('greeter-0 has heard a beat', { kind: 'sometimes' }),
        expectation('greetings correct', { kind: 'bounds', min: 0.5, max: 1 }),
        expectation('greetings', { kind: 'bounds', min: 50, max: null }),
        expectation('farewells', { kind: 'bounds', min: 0, max: 0 }),
      ],
    });
    expect(report.expectations.map(({ result }) => result)).toEqual(Array(6).fill('passed'));
    expect(report.result).toBe('passed');
    expect(report.expectations[1]).toMatchObject({ measured: 3 * SECOND, margin: 2 * SECOND });
  });

  it('fail with the violation, the states, and a command to repeat it', () => {
    const { simulation, report } = run({ expect: [expectation('all are up', always)] });
    expect(report.result).toBe('failed');
    expect(report.expectations).toMatchObject([{ line: 20, result: 'failed', firstViolatedUs: 5 * SECOND }]);
    expect(report.violations).toEqual([
      {
        property: 'all are up',
        description: 'Nobody is missing.',
        source: 'these tests',
        isFailure: true,
        timeUs: 5 * SECOND,
        event: simulation.monitors[0].firstViolation?.event,
        message: 'greeter-2 is missing',
        states: [{ address: 2, name: 'greeter-2', state: { starts: 1, beats: 4, heard: 12 } }],
        command: 'peerscope scenarios/greet.yaml --seed 7 --until 5s',
      },
    ]);
  });

  it('are undecided when the run ends early, which is not a success', () => {
    const expectations = [
      expectation('all are up', always),
      expectation('greetings correct', { kind: 'bounds', min: 0.1, max: null }),
    ];
    const { report } = run({ expect: expectations }, 3 * SECOND);
    expect(report.run).toMatchObject({ ending: 'stopped', reachedUs: 3 * SECOND, durationUs: 20 * SECOND });
    expect(report.result).toBe('undecided');
    expect(report.expectations.map(({ result }) => result)).toEqual(['undecided', 'undecided']);
    expect(run({ expect: expectations }, 6 * SECOND).report.result).toBe('failed');
  });
});

it('the report names the files of the scenario, if it has any', () => {
  expect(clerksReport('churn: { trace: a }\ndata: { a: "x,0,5" }').scenario.files).toEqual([
    { file: 'a', form: expect.stringContaining('1 session') },
  ]);
  expect(clerksReport('').scenario).toStrictEqual({
    ...ABOUT,
    sha256: null,
    system: 'clerks',
    variant: 'plain',
    nodes: null,
    seed: '1',
  });
});

it('counts a scripted operation whose only request was unserved', () => {
  const { operations } = clerksReport(script('{ at: 1s, crash: 1 }', ask('2s', '1ms', 'fair', 1)));
  expect(operations).toMatchObject([{ begun: 0, verdicts: [{ verdict: 'unserved', count: 1 }] }]);
});
