import { describe, expect, it } from 'vitest';
import { type CompareOptions, compareTimelines } from '../../../player/branch-comparison/compare.ts';
import type { Player } from '../../../player/time-travel/player.ts';
import { type Timeline, TRUNK } from '../../../player/timeline/timeline.ts';
import type { Action } from '../../../sim/index.ts';
import { BEATS, crashOf, GREETINGS, loaded, open, openWith, playerOf, QUIET } from '../open.ts';
import { crashAt, learning, recordingOf, replaying, stopAt } from '../recorded.ts';
import { compareWith, differenceAfterCrash } from './compared.ts';

function compareAtOnce({ log }: Player, a: Timeline, b: Timeline, options: Partial<CompareOptions> = {}) {
  const { difference, ...rest } = [...compareTimelines(a, b, { plan: log.plan, ...options })].at(-1);
  return { ...rest, ...difference };
}

describe('a comparison', () => {
  function compared(text: string, untilUs: number, action: Action, other?: Action) {
    const player = playerOf(text, untilUs);
    if (other !== undefined) {
      player.inject(other, 'other', {});
      player.switchTo(TRUNK);
      player.finishSeek();
    }
    const first = player.timeline === TRUNK ? player.timelines[player.timelines.length - 1] : TRUNK;
    player.inject(action, 'change', {});
    return compareAtOnce(player, first, player.timeline);
  }
  const greet = (peer: string, target: number): Action => ({
    kind: 'operation',
    name: 'greet',
    node: [{ kind: 'name', name: peer }],
    arguments: { target },
  });

  it('finds the first event that differs, and the numbers', () => {
    expect(compared(GREETINGS, 1.5e6, crashOf('greeter-2'))).toMatchObject({
      lines: ['trunk', 'branch 1'],
      lastCommonEvent: 8,
      lastCommonUs: 1_080_000,
      injected: [[], [{ label: 'change', atUs: 1.5e6 }]],
      main: [],
      isPartial: false,
      same: 'After it, 2 events are the same. The first event that differs:',
      first: [
        { event: 11, timeUs: 2_040_000, text: 'greeter-2 accepts the connection of greeter-1' },
        { event: 11, timeUs: 2_040_000, text: expect.stringContaining('greeter-2') },
      ],
      numbers: [
        { name: 'greetings: correct', values: ['3', '2'] },
        { name: 'greetings: wrong (in vain)', values: ['1', '2'] },
        { name: 'round trip, mean', values: ['70ms', '60ms'] },
      ],
      numbersAtUs: 10_000_000,
      chance: [],
    });
  });

  it('says if nothing differs', () => {
    expect(compared(GREETINGS, 5.5e6, crashOf('greeter-1'))).toMatchObject({
      same: 'After it, 5 events are the same in both.',
      first: null,
      numbersAtUs: 10_000_000,
    });
  });

  it('says if one line has no more events', () => {
    expect(compared(GREETINGS, 7e6, greet('greeter-0', 1))).toMatchObject({
      lastCommonEvent: 24,
      same: 'The first event that differs:',
      first: [null, { event: 25, timeUs: 7_020_000, text: 'a connection from greeter-0 reaches greeter-1' }],
      numbersAtUs: 10_000_000,
    });
  });

  it.each([
    ['receiver', greet('greeter-0', 2)],
    ['sender', greet('greeter-2', 1)],
  ])('tells events apart by their %s', (_, other) => {
    expect(compared(QUIET, 0, greet('greeter-0', 1), other)).toMatchObject({
      lines: ['branch 1', 'branch 2'],
      injected: [[{ label: 'other' }], [{ label: 'change' }]],
      same: 'The first event that differs:',
    });
  });

  it('has three digits of each measure and value, and a dash where a line has none', () => {
    const { judge } = loaded(GREETINGS).plan.system;
    const opened = openWith(GREETINGS, {
      judge: {
        ...judge,
        verdict: (_judged, _atStart, _record, world) => ({
          verdict: 'correct',
          measures: { 'mean beats': world.alive(1) ? 1.23456 : 2.34567 },
        }),
      },
      summary: ({ world }) =>
        world.alive(1)
          ? { 'beats a second': 3.45678, 'mean of nothing': Number.NaN }
          : { 'beats a second': Number.NaN, 'mean of nothing': 5_000 },
    });
    const { numbers } = differenceAfterCrash(opened, 0.5, 'greeter-1');
    expect(numbers.filter(({ name }) => !name.startsWith('greetings'))).toEqual([
      { name: 'mean beats, mean per operation', values: ['1.23', '2.35'] },
      { name: 'beats a second', values: ['3.46/s', '–'] },
      { name: 'mean of nothing', values: ['–', '5ms'] },
    ]);
  });

  it('speaks of one event in the singular', () => {
    expect(differenceAfterCrash(open(GREETINGS), 6.07, 'greeter-1').same).toBe(
      'After it, 1 event is the same in both.',
    );
  });

  it('has the numbers of the later end, even if no event follows', () => {
    expect(differenceAfterCrash(open(GREETINGS), 7, 'greeter-1')).toMatchObject({
      same: 'After it, 0 events are the same in both.',
      first: null,
      numbersAtUs: 27_000_000,
    });
  });
});

it.each([
  ['a script', GREETINGS, []],
  ['a workload', `${QUIET}workload: { greet: { rate: 2/s } }\n`, ['workload']],
  ['a workload that is over', `${QUIET}workload: { greet: { rate: 2/s, until: 1s } }\n`, []],
  ['loss', BEATS.replace('1000s', '5s').replace('20ms', '20ms, loss: 10%'), ['network']],
  ['churn', `${QUIET}churn: { sessions: { length: { exponential: 8s } } }\n`, ['churn']],
])('a comparison of runs with %s names what differs by chance', (_, text, chance) => {
  expect(differenceAfterCrash(open(text), 2.5, 'greeter-1').chance).toEqual(chance);
});

describe('at a question, a comparison with the trunk does not show the answer', () => {
  const cues = [
    stopAt(8, 1.5, { title: 'Before', ask: 'What goes wrong?' }),
    crashAt(8, 1.5, 'greeter-2'),
    stopAt(12, 2.5, { title: 'After' }),
  ];
  const recording = recordingOf(cues, { event: 12, us: 2.5e6 });
  const compare = (opened: ReturnType<typeof open>) => compareWith(opened, 0).difference;

  it('in a lesson, which stays at its step', () => {
    const lesson = learning(recording);
    const { timelines } = lesson.state().view;
    expect(compare(lesson)).toMatchObject({ numbers: [], first: null });
    expect(lesson.state().view.timelines).toEqual(timelines);
  });

  it('in a lecture, until the end of its part', () => {
    const lecture = replaying({ ...recording, lecture: { startUs: 0, earlier: [], later: [] } });
    lecture.goTo(1.5);
    expect(compare(lecture)).toMatchObject({ isPartial: true, main: [], numbers: [], first: null });
    lecture.goTo(2.5);
    expect(compare(lecture).numbers).not.toEqual([]);
  });
});

it('a comparison of long timelines stops before their end', () => {
  const player = playerOf(BEATS.replace('1000s', '5000s'));
  const branches = ['one', 'two'].map((label) => {
    player.switchTo(TRUNK);
    player.finishSeek();
    player.inject(crashOf('greeter-0'), label, {});
    return player.timeline;
  });
  const { same, isPartial, numbersAtUs, summary } = compareAtOnce(player, branches[0], branches[1], {
    maxEvents: 2000,
  });
  expect(same).toMatch(/events are the same in both/);
  expect(isPartial).toBe(true);
  expect(numbersAtUs).toBeLessThan(1000e6);
  expect(summary.at(-1).text).toContain('covers only the time until');
});

describe('the conclusion of a comparison', () => {
  const EXPECT =
    'expect: [greetings correct: { at least: 10% }, greetings in vain: { at most: 30% }, greetings false negative: 0%]\n';

  it('has changed verdicts, then changed values, then named metrics, and nothing twice', () => {
    const text = `${GREETINGS}${EXPECT}measure: { metrics: [round trip] }\n`;
    expect(differenceAfterCrash(open(text), 1.5, 'greeter-2')).toMatchObject({
      main: [
        { values: ['25%', '50%'], marks: ['✓', '✗'] },
        { values: ['75%', '50%'], marks: ['✓', '✓'] },
        { name: 'round trip, mean', values: ['70ms', '60ms'] },
      ],
      numbers: [{ name: 'greetings: correct' }, { name: 'greetings: wrong (in vain)' }],
    });
  });

  it('covers more events than are compared one by one, and keeps the latest events in the log', () => {
    const opened = open(BEATS.replace('1000s', '5000s'));
    opened.goTo(3);
    const { entries } = opened.act({ kind: 'whatIf', action: crashOf('greeter-0') }).view;
    const before = entries.slice(-20);
    expect(compareWith(opened, 0).difference).toMatchObject({ numbersAtUs: 5000e6, isPartial: false });
    expect(opened.state().view.entries.slice(-20)).toEqual(before);
  });
});

describe('a comparison in progress', () => {
  function started(changes = {}) {
    const opened = open(BEATS, changes);
    opened.goTo(300);
    opened.act({ kind: 'whatIf', action: crashOf('greeter-0') });
    opened.clock.costMs = 2;
    opened.session.act({ kind: 'compare', timeline: 0 });
    return opened;
  }

  it('shows a rising progress in many frames, while the visible run stays', () => {
    const { session, state, clock } = started();
    const { fingerprint } = state().view;
    expect(state().alert).toMatchObject({ percent: 0, difference: null, lines: ['trunk', 'branch 1'] });
    const frames: { percent: number; fingerprint: string }[] = [];
    session.subscribe(() => frames.push({ percent: state().alert.percent, fingerprint: state().view.fingerprint }));
    clock.passUntil(() => frames.at(-1)?.percent === 100);
    const percents = frames.map(({ percent }) => percent);
    expect(percents).toEqual(percents.toSorted((a, b) => a - b));
    expect(new Set(percents).size).toBeGreaterThan(4);
    expect(new Set(frames.map((frame) => frame.fingerprint))).toEqual(new Set([fingerprint]));
  });

  it('draws few frames, however long it takes', () => {
    const { session, clock } = started();
    clock.costMs = 100;
    let frames = 0;
    session.subscribe(() => frames++);
    clock.passUntil(() => !session.isComparing);
    expect(frames).toBeLessThan(30);
  });

  it.each([{ kind: 'closeAlert' }, { kind: 'step', events: 1 }] as const)('ends with the action %j', (action) => {
    const { session, state, clock } = started();
    clock.pass(20);
    session.act(action);
    clock.passUntil(() => clock.isIdle);
    expect(state().alert).toBeNull();
  });
});
