/** The moment that a screen shows: messages, losses, gauges, the selected process, and their limits. */
import { describe, expect, it, test } from 'vitest';
import { z } from 'zod';
import type { Speed } from '../../session/playback/speed.ts';
import { countAnswers, StatisticsCache } from '../../session/view/statistics.ts';
import { clockText, collectGauges, shortDuration } from '../../session/view/view-model.ts';
import { cutLink, selectedPeer, whatIfChoices } from '../../session/view/what-if-menu.ts';
import { UNSERVED } from '../../sim/contract/engine-verdicts.ts';
import { type Plan, planOf, type Scene, type SceneFocus, type Simulation, type System } from '../../sim/index.ts';
import { alarm, doing, puppets } from '../support/engine/scripted-system.ts';
import { loadText } from '../support/load-text.ts';
import { TestClock } from '../support/ui/clock.ts';
import { BEATS, crashOf, GREETINGS, open, playerOf, QUIET } from './support/open.ts';

const at = (text: string, seconds: number) => open(text).goTo(seconds).view;

function withSystem(text: string, changes: Partial<System>) {
  const { plan } = loadText(text);
  return open(text, { plan: { ...plan, system: { ...plan.system, ...changes } } });
}

describe('messages in flight', () => {
  it('have come part of their way', () => {
    expect(at(GREETINGS, 1.045).flights).toEqual([
      {
        sequence: 12,
        transport: 'request',
        from: 0,
        to: 1,
        kind: 'hello',
        sentAtUs: 1_040_000,
        arrivesAtUs: 1_060_000,
        progress: 0.25,
        isFollowed: true,
        text: 'hello',
      },
    ]);
  });

  it.each([
    ['0us', 1],
    ['1us', 0],
  ])('that take %s begin with a progress of %i', (latency, progress) => {
    const { view } = open(BEATS.replace('20ms', latency)).act({ kind: 'goToEvent', event: 4 });
    expect(view.flights[0]).toMatchObject({ to: 1, progress, isFollowed: false });
  });

  it('are the first 600, and those of the followed request', () => {
    const text = `${BEATS.replace('nodes: 3', 'nodes: 26')}script: [ { at: 0.965s, greet: { node: greeter-0, target: 1 } } ]`;
    const { flights, counts } = at(text, 1.01);
    expect([counts.flying, flights.length, flights.at(-1)?.kind]).toEqual([26 * 25 + 1, 601, 'hello']);
  });
});

describe('losses', () => {
  /** At each full second, the six beats to others are lost. Events 4 to 6 send them. */
  const LOSSY = BEATS.replace('20ms', '20ms, loss: 100%');

  /** Plays at a speed, from a time. No time passes on the clock. */
  function playing(text: string, seconds: number, speed: Speed) {
    const { session, state, goTo } = open(text);
    goTo(seconds);
    session.act({ kind: 'play', speed });
    return state().view;
  }
  const time = (factor: number): Speed => ({ kind: 'time', factor });

  it('of the last event are shown while the run is paused', () => {
    const loss = { from: 2, timeUs: 1e6, event: 6, isOnTheWay: true, text: 'beat, lost on the way' };
    const { act, goTo } = open(LOSSY);
    expect(goTo(1.00005).view.losses).toEqual([0, 1].map((to) => ({ ...loss, to })));
    expect(act({ kind: 'step', events: 1 }).view.losses).toEqual([]);
    expect(at(LOSSY, 1).losses).toHaveLength(6);
    expect(at(GREETINGS, 4.5).losses).toMatchObject([{ from: 0, to: 2, isOnTheWay: false }]);
  });

  it.each<[number, Speed, number]>([
    [1.7, time(1), 6],
    [1.700001, time(1), 0],
    [2.4, time(2), 12],
    [1.1, { kind: 'max' }, 0],
    [20, time(100), 60],
  ])('at %d s and the speed %j are %i: those of 0.7 s on the clock, and at most 60', (seconds, speed, count) => {
    expect(playing(LOSSY, seconds, speed).losses).toHaveLength(count);
  });

  const CRASHED = `${BEATS.replace('1000s', '40s')}faults: [ { at: 1s, crash: greeter-2 } ]`;

  it.each<[number, Speed | null, boolean]>([
    [3.999, null, true],
    [4, null, false],
    [6.999, time(2), true],
    [7, time(2), false],
    [30.999, time(100), true],
    [31, time(100), false],
    [3.999, { kind: 'max' }, true],
    [4, { kind: 'max' }, false],
  ])('a process that crashed at 1 s has a mark at %d s and the speed %j: %s', (seconds, speed, isShown) => {
    const { scene } = speed === null ? at(CRASHED, seconds) : playing(CRASHED, seconds, speed);
    expect(scene.marks).toHaveLength(isShown ? 3 : 2);
  });

  it('a paused run shows a crash for 3 s whatever its speed, and not at its end', () => {
    expect(open(CRASHED, { speed: time(10) }).goTo(4).view.scene.marks).toHaveLength(2);
    expect(at(`${QUIET}faults: [ { at: 9.999999s, crash: greeter-2 } ]`, 10).scene.marks).toHaveLength(2);
  });
});

describe('answers', () => {
  it('are the last 60', () => {
    expect(at(`${QUIET}workload: [ { greet: { rate: 100/s } } ]`, 1).answers).toHaveLength(60);
  });

  it('that lie ahead of a held one are listed, but not in the picture', () => {
    let shown: readonly number[] = [];
    const scene = (_world: unknown, _judged: unknown, { answers }: SceneFocus): Scene => {
      shown = answers.map(({ id }) => id);
      return { form: 'ring', marks: [] };
    };
    const { act, goTo } = withSystem(GREETINGS, { scene });
    goTo(7);
    const { view } = act({ kind: 'hold', answer: 1 });
    expect([view.answers.length, shown, view.scene.stepsBack]).toEqual([4, [1, 0], true]);
  });

  it('are good only if the judge says so', () => {
    expect(['correct', 'in vain', 'aborted'].map(at(QUIET, 0).isGood)).toEqual([true, false, false]);
  });

  it('are counted without those whose process ended first', () => {
    const verdicts = [
      { verdict: 'correct', good: true, count: 1 },
      { verdict: 'stale', good: false, count: 2 },
      { verdict: UNSERVED, good: false, count: 4 },
      { verdict: 'aborted', good: false, count: 8 },
    ];
    expect(countAnswers({ operations: [{ verdicts }, { verdicts }] as never })).toEqual({
      right: 2,
      wrong: 4,
      unserved: 8,
    });
  });
});

describe('the sentence', () => {
  it('tells the last event if no request is followed', () => {
    const text = `${BEATS}faults: [ { at: 1.5s, crash: greeter-2 } ]`;
    expect([0.5, 1.1, 1.5].map((seconds) => at(text, seconds).sentence)).toEqual([
      'Nothing has happened yet.',
      'greeter-1: beat',
      'crash greeter-2',
    ]);
  });

  it('tells a property that has just broken, in at most 100 letters', () => {
    const text = `${GREETINGS}expect: [ all are up: always ]`;
    expect(at(text, 3).scene.now).toEqual([['✗ ', 'wrong'], '"all are up" is violated: greeter-2 is missing']);
    const property = loadText(text).plan.system.properties['all are up'];
    const check: typeof property.check = (world) =>
      world.alive(2) ? null : { message: 'x'.repeat(99), processes: [] };
    const { sentence } = withSystem(text, { properties: { 'all are up': { ...property, check } } }).goTo(3).view;
    expect(sentence).toBe(`✗ "all are up" is violated: ${'x'.repeat(71)}…`);
  });
});

describe('the selected process', () => {
  const inspected = (peer: number, seconds: number) => {
    const { act, goTo } = open(GREETINGS);
    goTo(seconds);
    return act({ kind: 'select', peer }).view.inspected;
  };

  it('shows what it waits for', () => {
    expect(inspected(0, 1.03)).toMatchObject({
      lastStep: { entry: { event: 4 }, before: { starts: 1 } },
      timers: [{ text: 'beat', leftUs: 3_600e6 - 1_030_000 }],
      waits: [{ to: 1, text: 'hello' }],
      operations: [{ text: 'greet 1', sinceUs: 30_000 }],
    });
    expect(inspected(1, 1.03)).toMatchObject({ lastStep: null, waits: [], operations: [] });
  });

  it('may not exist yet', () => {
    expect([inspected(2, 0)?.peer.name, inspected(3, 0)]).toEqual(['greeter-2', null]);
    expect(selectedPeer({ selected: 3 }, at(QUIET, 0))).toBeNull();
  });

  it('has the numbers of its timers', () => {
    const plan = planOf(puppets, { durationUs: 1e6, actions: [doing(10, 'puppet-0', [alarm(0, 50), alarm(7, 60)])] });
    const { act } = open(QUIET, { plan: plan as unknown as Plan });
    const { view } = act({ kind: 'goTo', timeUs: 20 }, { kind: 'select', peer: 0 });
    expect(view.inspected?.timers).toEqual([
      { text: 'alarm {"n":0}', leftUs: 40 },
      { text: 'alarm {"n":7} (7)', leftUs: 50 },
    ]);
  });
});

test('an argument of an operation may have no description', () => {
  const { greet } = loadText(QUIET).plan.system.operations;
  const operations = { greet: { ...greet, arguments: z.object({ target: z.int() }) } };
  expect(withSystem(QUIET, { operations }).state().view.operations).toEqual([
    { name: 'greet', description: 'Say hello to another process.', arguments: [{ name: 'target', description: '' }] },
  ]);
});

test('a session can end before the run does', () => {
  const { view } = open(GREETINGS, { limitUs: 2e6 }).goTo(5);
  expect(view).toMatchObject({ nowUs: 2e6, finished: true, firstEvent: 3, about: { durationUs: 2e6 } });
});

test('counters become rates over two periods', () => {
  const timesUs = [1e6, 2e6, 3e6, 6e6];
  const values = new Map([
    ['messages sent', [2, 10, 22, 110]],
    ['unknown', [1, 1, 1, 1]],
  ]);
  const gauges = collectGauges({ series: { timesUs, values }, plan: loadText(QUIET).plan } as unknown as Simulation);
  expect(gauges.map(({ name, values }) => [name, values])).toEqual([['messages', [Number.NaN, 5, 10, 25]]]);
});

test.each([
  [0, '0us'],
  [999.4, '999us'],
  [999.6, '1.00ms'],
  [9_994, '9.99ms'],
  [9_996, '10.0ms'],
  [10_000, '10.0ms'],
  [99_940, '99.9ms'],
  [99_960, '100ms'],
  [999_499, '999ms'],
  [999_500, '1.00s'],
  [59_949_999, '59.9s'],
  [59_950_000, '1m'],
  [-1, '-1us'],
])('%d us has at most three digits: %s', (us, text) => {
  expect(shortDuration(us)).toBe(text);
});

test('the clock of a long run has hours, minutes and seconds', () => {
  expect(clockText((2 * 3600 + 45 * 60 + 59) * 1e6 + 42, 4e10)).toBe('2:45:59.000042');
});

describe('figures', () => {
  /** @param lookMs how long each look at the clock takes; computing the figures takes as long. */
  function isFreshAfter(ms: number, isMoving: boolean, lookMs = 0): boolean {
    const player = playerOf(GREETINGS);
    const clock = new TestClock();
    const statistics = new StatisticsCache(player, clock);
    clock.pass(10_000);
    clock.costMs = lookMs;
    player.forward(1e6);
    statistics.read(true);
    clock.costMs = 0;
    clock.pass(ms - lookMs);
    player.forward(2e6);
    return statistics.read(isMoving).event === 9;
  }

  it('are computed every 400 ms while the run plays, or less often if that is slow', () => {
    expect([isFreshAfter(399, true), isFreshAfter(400, true), isFreshAfter(0, false)]).toEqual([false, true, true]);
    expect([isFreshAfter(999, true, 4), isFreshAfter(1_000, true, 4)]).toEqual([false, true]);
  });

  it('are computed once for an event of a line', () => {
    const player = playerOf(GREETINGS, 1_010_000);
    const statistics = new StatisticsCache(player, new TestClock());
    const first = statistics.read(false);
    expect(statistics.read(false)).toBe(first);
    player.inject(crashOf('greeter-0'), 'crash', {});
    const second = statistics.read(false);
    expect([first, second].map(({ operations }) => operations[0].aborted)).toEqual([0, 1]);
    expect(statistics.read(false)).toBe(second);
  });
});

test('expectations are shown in plain words, with what "why?" can explain', () => {
  const text = `${GREETINGS}expect:
  - all are up: stable within 3s of the last fault
  - all are up: eventually within 2s of 4s
  - all are up: sometimes
  - all are up: violated
  - all are up: always
  - greeter-0 has heard a beat: eventually by 9s
  - greetings correct: 50%
`;
  const rows = (seconds: number) =>
    at(text, seconds).expectations.map((each) => Object.values(each).map(String).join(' | '));
  expect({ early: rows(1.5), late: rows(10) }).toMatchInlineSnapshot(`
    {
      "early": [
        "all are up: true within 3s of the last fault, and stays true | null | all are up | no fault yet",
        "all are up: true by 6s | null | all are up | not checked before 4s",
        "all are up: sometimes | right | null | at 0us",
        "all are up | null | all are up | still true",
        "all are up: always | right | all are up | ",
        "greeter-0 has heard a beat: true by 9s | null | greeter-0 has heard a beat | due by 9s",
        "greetings correct: exactly 50% | null | null | 100% so far",
      ],
      "late": [
        "all are up: true within 3s of the last fault, and stays true | right | all are up | at once",
        "all are up: true by 6s | right | all are up | after 1s",
        "all are up: sometimes | right | null | at 0us",
        "all are up | shown | all are up | broke at 3s, as expected",
        "all are up: always | wrong | all are up | false at 3s",
        "greeter-0 has heard a beat: true by 9s | wrong | greeter-0 has heard a beat | false at the end",
        "greetings correct: exactly 50% | wrong | null | 75%",
      ],
    }
  `);
});

describe('the menu "What if …?"', () => {
  const text = `${QUIET}script: [ { at: 2s, greet: { node: greeter-0, target: 1 } } ]
faults: [ { at: 1s, pause: greeter-1 }, { at: 1s, crash: greeter-2 } ]`;
  const view = at(text, 2.05);
  const named = (...names: readonly string[]) => names.map((name) => ({ kind: 'name', name }));
  const menu = (selected: number | null, marked: readonly number[] = [], message: number | null = null) =>
    whatIfChoices({ selected, marked, message }, view);
  const partition = (...sides: readonly unknown[]) => ({
    kind: 'partition',
    sides,
    oneWay: false,
    answers: false,
    forUs: null,
  });

  it('has an action for each choice', () => {
    const who = named('greeter-0');
    const [{ sequence }] = view.flights;
    expect(menu(0, [], sequence).map(({ text, obstacle, does }) => [text, obstacle, does])).toEqual([
      ['crash greeter-0', null, crashOf('greeter-0')],
      ['restart greeter-0', 'greeter-0 is not down', { kind: 'restart', who }],
      ['pause greeter-0', null, { kind: 'pause', who, forUs: null }],
      ['isolate greeter-0', null, { kind: 'isolate', who, answers: false, forUs: null }],
      ['cut the link from greeter-0 to …', null, 'cut'],
      ['partition greeter-0 from the rest', null, partition(who, [{ kind: 'rest' }])],
      ['drop the message hello', null, { kind: 'lose', sequence }],
      ['start an operation at greeter-0 …', null, 'operate'],
      ['let a new node join', null, { kind: 'join', arguments: {}, count: 1 }],
      ['let greeter-0 leave', null, { kind: 'leave', who, guard: false }],
      ['end all partitions and isolations', null, { kind: 'heal' }],
    ]);
    expect(cutLink(view.peers[0], view.peers[1])).toEqual(partition(who, named('greeter-1')));
  });

  it('allows what fits a paused or crashed node, or none', () => {
    const possible = (selected: number | null) =>
      menu(selected).flatMap(({ key, obstacle }) => (obstacle === null ? key : []));
    expect([1, 2, null].map((selected) => possible(selected).join(''))).toEqual(['czikgojh', 'rikgjh', 'jh']);
    expect(menu(1)[2]).toMatchObject({ text: 'resume greeter-1', does: { kind: 'resume', who: named('greeter-1') } });
    expect([menu(null)[0].does, menu(null, [], 9_999)[6].does]).toMatchObject([{ who: [] }, { sequence: -1 }]);
  });

  it.each([
    [0, [1, 2], 'partition 2 marked nodes from the rest', ['greeter-1', 'greeter-2']],
    [0, [1], 'partition greeter-1 from the rest', ['greeter-1']],
    [null, [1], 'partition greeter-1 from the rest', ['greeter-1']],
  ])('with %s selected and %j marked offers: %s', (selected, marked, text, names) => {
    const does = partition(named(...names), [{ kind: 'rest' }]);
    expect(menu(selected, marked)[5]).toEqual({ key: 'g', text, obstacle: null, does });
  });
});
