/** The scene of a moment: what the session adds to the scene of a system. */
import { describe, expect, it } from 'vitest';
import { buildScene, type SceneOptions } from '../../../player/scene/scene.ts';
import type { TracedMessage } from '../../../player/step-by-step/request-trace.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { Texts } from '../../../player/wording/texts.ts';
import { type Scene, type SceneFocus, Simulation, type System } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { arrowWith, recordWith } from '../fixtures.ts';

const { plan } = loadText(`system: greeters
duration: 10s
nodes: 5
config: { beat: 1h }
faults: [ { at: 1s, crash: greeter-2 }, { at: 1s, pause: greeter-3 }, { at: 1s, leave: greeter-4 } ]
`);

/** One second after the faults. */
function runOf(system: Partial<System> = {}) {
  const simulation = new Simulation({ ...plan, system: { ...plan.system, ...system } });
  simulation.runUntil(2_000_000);
  return simulation;
}

function scene(looking: Partial<SceneOptions>, system: Partial<System> = {}) {
  const simulation = runOf(system);
  const usual = {
    selected: null,
    followed: null,
    isHeld: false,
    answers: [],
    trace: [],
    violation: [],
    explained: null,
  };
  const texts = new Texts(simulation.plan.system, simulation.world);
  return buildScene(simulation, { ...usual, recentUs: 0, ...looking }, texts);
}

const marksOf = (...given: Parameters<typeof scene>) =>
  scene(...given).marks.map(({ label, state, weight, tone }) => `${label.slice(-1)} ${state} ${weight} ${tone}`);

function sent(from: number, to: number, parts: Partial<TracedMessage> = {}): TracedMessage {
  const message = { kind: 'hello' };
  return { from, to, message, kind: 'message', event: 1, sequence: 1, cause: 0, sentIn: 0, isStray: false, ...parts };
}

describe('marks', () => {
  it('say how each process is', () => {
    const usual = { shape: 'dot', weight: 1, lines: [] };
    expect(scene({ recentUs: 1_000_001 }).marks.slice(1)).toEqual([
      { ...usual, process: 1, at: 0.2, label: 'greeter-1', state: 'up', word: 'greeter', tone: 'plain', weight: 0 },
      {
        ...usual,
        process: 2,
        at: 0.4,
        label: 'greeter-2',
        state: 'stopped',
        word: 'crashed',
        status: 'crashed',
        tone: 'wrong',
        queue: 0,
      },
      {
        ...usual,
        process: 3,
        at: 0.6,
        label: 'greeter-3',
        state: 'paused',
        word: 'paused',
        status: 'paused',
        tone: 'wrong',
      },
      { ...usual, process: 4, at: 0.8, label: 'greeter-4', state: 'gone', word: 'has left', tone: 'quiet', queue: 0 },
    ]);
  });

  it.each<[string, Partial<SceneOptions>, string[]]>([
    [
      'stopped long ago',
      { recentUs: 1_000_000 },
      ['0 up 0 plain', '1 up 0 plain', '2 stopped 1 wrong', '3 paused 1 wrong'],
    ],
    ['selected', { selected: 2 }, ['0 up 0 plain', '1 up 0 plain', '2 stopped 3 wrong', '3 paused 1 wrong']],
    [
      'on the way of a request',
      { followed: recordWith({}), trace: [sent(0, 2)] },
      ['0 up 2 followed', '1 up 0 plain', '2 stopped 2 wrong', '3 paused 1 wrong'],
    ],
    [
      'beside a held request',
      { followed: recordWith({}), isHeld: true },
      ['0 up 2 followed', '1 up 0 faded', '2 stopped 1 faded', '3 paused 1 faded'],
    ],
    [
      'explained',
      { explained: [1, 4, 5] },
      ['0 up 0 faded', '1 up 3 plain', '2 stopped 1 faded', '3 paused 1 faded', '4 gone 3 quiet'],
    ],
  ])('of processes that are %s', (_, looking, marks) => {
    expect(marksOf(looking)).toEqual(marks);
  });

  it.each([
    [[['greeter-0', 'followed'], ' greets.'], 'followed'],
    [['There is no leader.'], 'plain'],
  ] as const)('of an issuer beside the sentence %j are %s', (now, tone) => {
    const system = { scene: (): Scene => ({ form: 'circle', marks: [{ process: 0, at: 0 }], arrows: [], now }) };
    expect(scene({ followed: recordWith({}) }, system).marks).toMatchObject([{ tone }]);
  });

  it('of a system stay for a process that has left only if it is named or stale', () => {
    const marks = [
      { process: 4, at: 0 },
      { process: 4, at: 0, isNamed: true },
      { process: 4, at: 0, state: 'stale' },
      { at: 0, shape: 'diamond', label: 'k' },
      { at: 0 },
    ] as const;
    expect(marksOf({}, { scene: () => ({ form: 'ring', marks }) })).toEqual([
      '4 gone 2 quiet',
      '4 stale 1 wrong',
      'k up 0 sought',
      ' up 0 plain',
    ]);
  });
});

describe('a system', () => {
  it('is asked only about processes that exist', () => {
    const asked: SceneFocus[] = [];
    const own = (_world: unknown, _judged: unknown, focus: SceneFocus): Scene => {
      asked.push(focus);
      return { form: 'ring', marks: [] };
    };
    for (const selected of [4, 5, null]) scene({ selected, explained: [0] }, { scene: own });
    expect(asked.map(({ selected, named }) => [selected, [...named]])).toEqual([
      [4, [0, 4]],
      [null, [0]],
      [null, [0]],
    ]);
  });

  it('keeps its own words, and loses empty lines of its card', () => {
    const own = { form: 'ring', marks: [], arrows: [arrowWith(0, 1)], now: ['now'], detail: ['more'] } as const;
    const card = [
      ['empty', []],
      ['full', ['x']],
    ] as const;
    expect(scene({}, { scene: () => ({ ...own, card }) })).toEqual({
      ...own,
      card: [card[1]],
      hasRoute: false,
      stepsBack: false,
      cuts: [],
      steps: [expect.objectContaining({ from: 0, to: 1 })],
      messages: [],
    });
  });

  it('with only a view gives the order and the links, and hears of the messages that arrived', () => {
    const heard: unknown[] = [];
    const view: System['view'] = (_world, _judged, { legs }) => {
      heard.push(legs);
      return { order: [3, 4, 0], links: [[0, 3]] };
    };
    const trace = [sent(0, 1), sent(0, 1, { kind: 'loss' }), sent(0, 1, { event: Infinity })];
    const { marks, links } = scene({ trace }, { view });
    expect(marks.map(({ process, at }) => [process, at])).toEqual([
      [3, 0],
      [0, 1 / 4],
      [1, 2 / 4],
      [2, 3 / 4],
    ]);
    expect(links).toEqual([{ from: 0, to: 3, kind: 'known', word: 'link' }]);
    expect(heard).toEqual([[{ from: 0, to: 1, kind: 'message', message: 'hello', subject: { kind: 'hello' } }]]);
  });
});

describe('words', () => {
  const asked = [['greeter-0', 'followed'], ': greet 1'];
  const ended = (verdict: string, outcome: object | null) =>
    recordWith({ judgement: { verdict }, outcome: outcome as never });

  it('tell the question and its answer, or else what has broken', () => {
    const now = (followed: SceneOptions['followed']) => scene({ followed, violation: ['broken'] }).now;
    expect(now(null)).toEqual(['broken']);
    expect(now(recordWith({}))).toEqual(asked);
    expect(now(ended('aborted', null))).toEqual([...asked, ' → no result (aborted)']);
    expect(now(ended('correct', { kind: 'answered' }))).toEqual([
      ...asked,
      ' → ',
      'answered',
      ' ',
      ['(correct)', 'right'],
    ]);
    expect(now(ended('in vain', { kind: 'answered' })).at(-1)).toEqual(['(wrong: in vain)', 'wrong']);
    expect(plainText(now(ended('correct', { kind: 'silent', reason: 'x'.repeat(39) })))).toBe(
      `greeter-0: greet 1 → silence (${'x'.repeat(38)}… (correct)`,
    );
  });

  it('tell the way of the request', () => {
    const arrows = [
      arrowWith(0, 1),
      arrowWith(0, 2, { fate: 'lost' }),
      arrowWith(0, 1),
      arrowWith(1, 3, { isWrong: true }),
      arrowWith(0, 1),
      arrowWith(0, 1, { fate: 'sent' }),
    ];
    expect(scene({}, { scene: () => ({ form: 'ring', marks: [], arrows }) }).detail).toEqual([
      'greeter-0 → ',
      ['greeter-1 ×2', 'followed'],
      ', ',
      ['greeter-2 (lost)', 'wrong'],
      '; greeter-1 → ',
      ['greeter-3 ✗', 'wrong'],
      '; greeter-0 → ',
      ['greeter-1', 'followed'],
      ', ',
      ['greeter-1 …', 'followed'],
    ]);
  });

  it('blame a stray message only for a wrong answer', () => {
    const arrows = (followed: SceneOptions['followed']) =>
      scene({ followed, trace: [sent(1, 0, { isStray: true })] }).arrows;
    const records = [recordWith({}), ended('correct', null), ended('in vain', null)];
    expect(records.map((each) => arrows(each)[0].isWrong)).toEqual([false, false, true]);
    expect(arrows(null)[0].words).toEqual(['hello', 'hello']);
  });
});
