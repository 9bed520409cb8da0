/** What a run watches and keeps: properties, gauges, records of operations, and what it tells an observer. */
import { describe, expect, test } from 'vitest';
import { Engine } from '../../sim/engine/engine.ts';
import { concatValues } from '../../sim/engine/measure/columns.ts';
import { History } from '../../sim/engine/measure/history.ts';
import { violationAt } from '../../sim/engine/measure/monitors.ts';
import { RecordedDraws } from '../../sim/engine/recorded-draws.ts';
import { type Observer, Simulation, type SimulationOptions, type World } from '../../sim/index.ts';
import { alarm, ask, doing, echo, remark, tell } from '../support/engine/scripted-system.ts';
import { who } from './support/names.ts';
import { at, constant, does, fault, MS, planFor, puppetsWith, type Story, UDP } from './support/stories.ts';

const expecting = (name: string, kind: 'property' | 'metric' = 'property') =>
  [{ text: '', place: null, subject: { kind, name, statistic: null }, requirement: { kind: 'never' } }] as const;

function ran(story: Story, options: SimulationOptions = {}): Simulation {
  const run = new Simulation(planFor(story), options);
  run.run();
  return run;
}

/** A property that no change of a state touches, with a judge that does not change. */
function watching(check: (world: World) => unknown, story: Story = {}): Story {
  const properties = { sure: { check, touchedBy: () => false } };
  return {
    ...story,
    system: { properties, judge: { observe: (judged: unknown) => judged } },
    expect: expecting('sure'),
  };
}

const periods = (run: Simulation) => run.watches[0].trueIntervals.map(({ fromUs, untilUs }) => [fromUs, untilUs]);

describe('a property', () => {
  test('that reads the messages in flight is checked after each event', () => {
    const run = ran(watching((world) => world.inFlight().length === 0, { actions: [does(1, 0, tell(1, 1))] }));
    expect(periods(run)).toEqual([
      [0, MS],
      [51 * MS, null],
    ]);
  });

  test('that reads operations is checked when one begins, and when it ends', () => {
    const actions = [at(0, 'disk', { nodes: 'p0', latency: '5ms' }), does(1, 0, { ...remark(1), kind: 'save' })];
    expect(periods(ran(watching((world) => world.pending().length === 0, { actions })))).toEqual([
      [0, MS],
      [6 * MS, null],
    ]);
  });

  test('is not checked for what only another one reads', () => {
    const reader = { check: (world: World) => [world.nowUs, world.ended(), world.inFlight()].length > 0 };
    let checks = 0;
    const calm = { check: () => ++checks > 0, touchedBy: () => false };
    const system = { properties: { reader, calm }, judge: { observe: (judged: unknown) => judged } };
    ran({
      system,
      expect: [...expecting('reader'), ...expecting('calm')],
      actions: [does(1, 0, tell(1, 1), remark(1))],
    });
    expect(checks).toBe(1);
  });

  test('is checked when a process stops or starts by itself', () => {
    const exit = { ...remark(1), kind: 'exit' } as const;
    expect(periods(ran(watching((world) => world.alive(0), { actions: [does(1, 0, exit)] })))).toEqual([[0, MS]]);
  });

  test('gives up if it first reads the operations after some were forgotten', () => {
    const story = watching((world) => world.alive(1) || world.ended().length > 0, {
      workload: [{ operation: 'do', arrivals: { kind: 'every', us: 1 }, count: 2, arguments: { outcome: 'done' } }],
      actions: [at(3, 'crash', 'p1')],
    });
    expect(ran(story, { keepFirst: 2 }).watches[0].gaveUp).toBeNull();
    expect(ran(story, { keepFirst: 1 }).watches[0].gaveUp).toEqual({
      timeUs: 3 * MS,
      message: 'its check read the operations only after the run had forgotten some: read them in each check',
    });
  });

  test('that gives up counts as true at first, and stays false if it was', () => {
    const gaveUp = { message: 'too hard', processes: [], gaveUp: true };
    expect(ran(watching(() => gaveUp)).watches).toMatchObject([
      { holds: true, everHeld: false, checks: 1, sinceUs: 0 },
    ]);
    const later = watching((world) => (world.alive(1) ? 'no' : gaveUp), { actions: [at(1, 'crash', 'p1')] });
    expect(ran(later).watches).toMatchObject([{ holds: false, checks: 2, checkedUs: MS }]);
  });

  test('keeps its first violation, its first break and its last one', () => {
    const crashes = [10, 20, 30].map((ms) => at(ms, 'crash', { nodes: 'p1', restart: '1ms' }));
    const check = (world: World) => (world.nowUs > 0 && world.alive(1)) || `at ${world.nowUs}`;
    const run = ran(watching(check, { actions: [at(5, 'pause', 'p0'), ...crashes] }));
    const found = [0, 10, 20, 30].map((ms) => violationAt(run.watches[0], ms * MS)?.violation.message ?? null);
    expect(found).toEqual(['at 0', 'at 10000', null, 'at 30000']);
    expect(run.summary().holdsSinceUs).toEqual({ sure: 31 * MS });
  });

  test('is checked at once after a change by hand, unless it is checked by period', () => {
    const holds = (check: 'event' | number) => {
      const crash = at(0, 'crash', 'p1');
      const byHand = new Simulation(planFor({ check, expect: expecting('all are up') }));
      byHand.inject(crash.action, 'crash');
      const actions = [{ ...crash, afterEvent: 2 }];
      const planned = new Simulation(planFor({ check, expect: expecting('all are up'), actions }));
      return [byHand, planned].map(({ watches }) => watches[0].holds);
    };
    expect([holds('event'), holds(MS)]).toEqual([
      [false, false],
      [true, true],
    ]);
  });

  test('is watched for a metric that needs it', () => {
    const system = { metrics: { lines: { unit: '', description: '', watches: 'all are up' } } };
    const names = (metric: string) =>
      ran({ system, expect: expecting(metric, 'metric') }).watches.map(({ name }) => name);
    expect([names('lines'), names('deeds')]).toEqual([['all are up'], []]);
  });

  test.each([
    [128, 5_000 * MS, 7],
    [129, 5_000 * MS, 50 * MS],
    [129, 40, 7],
  ])('of %d processes in a run of %d us is found false at %d us', (nodes, durationUs, sinceUs) => {
    const run = ran({ nodes, durationUs, expect: expecting('all are up'), actions: [at(0.007, 'crash', 'p1')] });
    expect(run.watches[0]).toMatchObject({ holds: false, sinceUs });
  });
});

describe('gauges', () => {
  const OWN = ['live processes', 'messages sent', 'operations begun'];
  const sampled = (story: Story, gauges: boolean) => [...ran(story, { gauges }).series.values.keys()];

  test('of the system are read only if something shows or expects them', () => {
    expect(sampled({}, true)).toEqual([...OWN, 'lines']);
    expect(sampled({ expect: expecting('all are up') }, false)).toEqual(OWN);
    expect(sampled({ expect: expecting('lines', 'metric') }, false)).toEqual([...OWN, 'lines']);
  });

  test('count nothing before the warm-up has ended, and all events up to its end belong to it', () => {
    const run = new Simulation(
      planFor({ measureFromUs: 10 * MS, actions: [1, 10, 11].map((ms) => does(ms, 0, tell(1, 1))) }),
    );
    run.runUntil(5 * MS);
    expect(run.summary()).toMatchObject({ sentByKind: { echo: 0 }, processUpUs: 0, measuredFromUs: 10 * MS });
    run.runUntil(20 * MS);
    const before = { sentByKind: { echo: 2 }, gauges: { lines: 4 }, processUpUs: 20 * MS };
    expect(run.summary()).toMatchObject({ sentByKind: { echo: 1 }, processUpUs: 20 * MS, before });
  });
});

describe('the history', () => {
  const { judge } = puppetsWith();
  const asked = { kind: 'do' };
  const end = (history: History<never>, id: number, kind: string, endUs = 9) =>
    history.complete(id, { kind } as never, endUs, [], null as never);
  const begin = (history: History<never>, startUs = 0, scripted?: boolean) =>
    history.begin(asked as never, 3, startUs, 0, [], scripted);

  test('keeps the first 100,000 records, then each 100th, the bad ones and those of a script', () => {
    const history = new History<never>(judge as never);
    const kept = (id: number, kind: string, scripted?: boolean) => {
      history.length = id;
      begin(history, 0, scripted);
      if (kind === 'aborted') history.abort(3, 9);
      else end(history, id, kind);
      return history.records.some((record) => record.id === id);
    };
    const good = [99_999, 100_000, 100_001, 100_050, 100_100].map((id) => kept(id, 'done'));
    expect(good).toEqual([true, true, false, false, true]);
    expect([kept(100_101, 'bad'), kept(100_102, 'aborted'), kept(100_103, 'done', true)]).toEqual([true, false, true]);
    expect([history.forgotten, history.countEnded('do')]).toEqual([3, 7]);
    const saved = history.snapshot();
    expect(kept(100_104, 'done')).toBe(false);
    history.restore(saved);
    expect(history.forgotten).toBe(3);
    history.readEnded();
    expect(kept(100_104, 'done')).toBe(true);
  });

  test('measures an operation that begins exactly at the end of the warm-up', () => {
    const history = new History<never>(judge as never, 5);
    for (const record of [begin(history, 4), begin(history, 5)]) {
      end(history, record.id, 'bad', 9 + record.id * 10);
      history.measure(record, 'own', record.startUs);
    }
    const numbers = [history.warmUp, history.latencies, history.measures].map(({ all }) => [...concatValues(all)]);
    expect([numbers, history.firstBadUs]).toEqual([[[5], [14], [0, 5]], { do: 19 }]);
    const counts = [['do', 'wrong'], ['do', 'correct'], ['nap']].map(([name, verdict]) =>
      history.countEnded(name, verdict),
    );
    expect(counts).toEqual([1, 0, 0]);
    expect(() => end(history, 1, 'done')).toThrow(new RangeError('operation 1 is not pending'));
  });

  test('forgets the corrected verdicts of another branch', () => {
    const judged = { verdict: () => ({ verdict: 'wrong', formerly: 'correct' }) };
    const run = new Simulation(planFor({ system: { judge: judged }, actions: [does(1, 0)] }));
    const start = run.snapshot();
    run.run();
    run.restore(start);
    expect(run.ended.corrected).toEqual({});
  });

  test('has no stretch if the mean delay is infinite', () => {
    const system = { judge: { stretch: { metric: 'stretch', found: () => 1 } } };
    const network = { latency: { kind: 'pareto', minimumUs: MS, shape: 1 } } as const;
    expect(ran({ system, network, actions: [does(1, 0)] }).ended.measures.all.map(({ name }) => name)).toEqual([
      'seen',
    ]);
  });
});

describe('an observer', () => {
  const actions = [doing(0, 0, [ask(1, echo(1)), alarm(1, 200 * MS)]), at(150, 'crash', 'p0')];
  const network = { requests: UDP, latency: constant(50), access: [{ who: who('all'), up: null, down: 8e6 }] };

  test('learns which pending operation has led to an event', () => {
    const lines: string[] = [];
    ran({ network, actions }, { observer: { event: ({ kind, operation }) => lines.push(`${kind} ${operation}`) } });
    expect(lines).toEqual(['start null', 'start null', 'action null', 'request 0', 'reply 0', 'action null']);
  });

  test('learns the ids of scripted steps, which count down from −1', () => {
    const ids: number[] = [];
    const nap = { atUs: MS, action: { kind: 'operation', name: 'nap', node: who('all'), arguments: {} } } as const;
    const observer: Observer = { input: (_, input) => input.kind === 'operation' && ids.push(input.id) };
    const run = new Simulation(planFor({ actions: [nap] }), { observer });
    const start = run.snapshot();
    run.run();
    run.restore(start);
    run.run();
    expect(ids).toEqual([-1, -2, -1, -2]);
  });

  test('that is muted gets no events, inputs and effects, but all else', () => {
    const told = new Set<string>();
    const names = ['created', 'event', 'input', 'effect', 'began', 'ended', 'action', 'stopped'];
    const observer = Object.fromEntries(names.map((name) => [name, () => told.add(name)]));
    ran({ network, actions }, { observer: { ...observer, isMuted: true } });
    expect([...told]).toEqual(['created', 'began', 'action', 'ended', 'stopped']);
  });
});

describe('a run', () => {
  test('is finished when it has reached its duration, and does not go back in time', () => {
    const run = new Simulation(planFor({ durationUs: 10 * MS, actions: [does(5, 0), does(10, 0), does(11, 0)] }));
    const seen = (handled: number) => [handled, run.nowUs, run.finished];
    expect(seen(run.runUntil(10 * MS - 1))).toEqual([1, 10 * MS - 1, false]);
    expect(seen(run.runUntil(0))).toEqual([0, 10 * MS - 1, false]);
    expect(seen(run.runUntil(Infinity, 1))).toEqual([1, 10 * MS, false]);
    expect(seen(run.runUntil(Infinity))).toEqual([0, 10 * MS, true]);
  });

  test('makes its last check once, and again after a change by hand at its end', () => {
    let checks = 0;
    const run = ran(watching((world) => world.nowUs >= 0 && ++checks > 0));
    run.run();
    expect(checks).toBe(2);
    run.inject(fault('heal', 'all'), 'heal');
    expect([checks, run.finished]).toEqual([2, false]);
    run.run();
    expect([checks, run.finished]).toEqual([3, true]);
  });

  test('has an arrival of a Poisson process exactly at the end of its window', () => {
    const faultRates = [{ action: fault('heal', 'all'), perSecond: 5 }];
    const firstUs = new Simulation(planFor({ faultRates })).nextEventUs;
    const struck = (untilUs: number) => ran({ faultRates: [{ ...faultRates[0], untilUs }] }).faults[0].struck;
    expect([struck(firstUs - 1), struck(firstUs)]).toEqual([0, 1]);
  });

  test('counts the events of an instant from 0 again when time has advanced', () => {
    const engine = new Engine(planFor({ actions: [does(1, 0), does(1, 0), does(1, 0), does(2, 0)] }), {});
    engine.begin();
    const counts = [1, 2, 3, 4].map(() => engine.advance(Infinity, 1) && engine.eventsAtThisInstant);
    expect(counts).toEqual([0, 1, 2, 0]);
  });

  test('repeats a change by hand at its time on the tape, also with fewer events before it', () => {
    const actions = [does(1, 0, alarm(1, MS)), { ...at(0, 'crash', 'p1'), afterEvent: 4 }];
    const [plan, tape] = [planFor({ actions }), new RecordedDraws()];
    const first = new Simulation(plan, { tape });
    first.step();
    const { currentAction: act } = tape;
    first.run();
    const crashUs = (without: readonly unknown[]) => {
      tape.replayWith({ without: new Set(without) });
      const run = new Simulation(plan);
      run.setTape(tape);
      run.run();
      return run.world.process(1).stoppedAtUs;
    };
    expect([crashUs([]), crashUs([act]), crashUs([tape.currentAction])]).toEqual([2 * MS, 2 * MS + 1, null]);
  });
});
