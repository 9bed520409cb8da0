import { describe, expect, it } from 'vitest';
import { concealAnswer } from '../../../player/lesson/conceal.ts';
import type { ViewModel } from '../../../player/view-model/view-model.ts';
import { type Scene, Simulation, type System } from '../../../sim/index.ts';
import type { HiddenPart } from '../../../sim/recording/recording.ts';
import { loadText } from '../../support/load-text.ts';
import { arrowWith, markWith, recordWith, sceneWith } from '../fixtures.ts';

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

describe('a lesson hides', () => {
  const shown = sceneWith({
    marks: [
      markWith({ process: 0, tone: 'followed', isNamed: true }),
      markWith({ process: 1, tone: 'followed' }),
      markWith({ process: 2, tone: 'faded' }),
      markWith({ isNamed: true }),
    ],
    links: [{ from: 0, to: 1, kind: 'known' }],
    arrows: [arrowWith(0, 1)],
    now: ['the question'],
    detail: ['the way'],
    bars: [{ label: 'hops', value: 1, text: '1' }],
  });
  const open = { scene: shown, followed: recordWith({}), flights: [1], losses: [2], sentence: 'the question' };
  const hide = (
    hidden: readonly HiddenPart[],
    parts = {},
    viewer: number | null = null,
    system: Partial<System> = {},
  ) => concealAnswer({ ...open, ...parts } as unknown as ViewModel, hidden, runOf(system), viewer);
  const tones = ({ scene }: ViewModel) => scene.marks.map(({ tone }) => tone).join(' ');

  it.each([
    [['way'], true, ['4', '9']],
    [['owner'], true, ['4', '?']],
    [['links'], true, ['4', '?']],
    [['links'], false, ['?', '?']],
  ] as const)('with %j the marks of a table, and if an entry is sought (%s), shows %j', (hidden, isSought, entries) => {
    const rows = [
      { cells: ['2', '4'], state: 'stale', note: ['should be 3'] },
      { cells: ['5', '9'], isUsed: true, isSought },
    ];
    const { scene } = hide(hidden, { scene: { ...shown, tables: [{ process: 0, rows }] } });
    expect(scene.tables?.[0].rows).toEqual([{ cells: ['2', entries[0]] }, { cells: ['5', entries[1]] }]);
  });

  it('nothing, the links, or the owner of a key', () => {
    expect(hide([], { sentence: 'an event' })).toEqual({ ...open, sentence: 'an event' });
    expect(hide(['links'])).toEqual({ ...open, scene: { ...shown, links: [] } });
    const marks = shown.marks.with(3, markWith({ isNamed: false }));
    expect(hide(['owner'])).toEqual({ ...open, scene: { ...shown, marks } });
  });

  it('the way, but not a question that is open', () => {
    const hidden = hide(['way']);
    expect(hidden).toMatchObject({ flights: [], losses: [], sentence: 'the question' });
    expect(hidden.scene).toMatchObject({ arrows: [], detail: [], bars: [], links: shown.links });
    expect(tones(hidden)).toBe('followed plain faded plain');
    for (const followed of [null, recordWith({ endUs: 5 })]) {
      const answered = hide(['way'], { followed });
      expect(answered.sentence).toBe('');
      expect(tones(answered)).toBe('plain plain faded plain');
    }
  });

  it('what one process cannot know, if the system has such a scene', () => {
    const marks = [
      { process: 0, at: 0 },
      { process: 1, at: 0.5, state: 'stale', label: 'x' },
    ] as const;
    const seenBy = (): Scene => ({ form: 'ring', marks });
    expect(hide(['unknown'], {}, 0, { seenBy }).scene).toEqual(
      sceneWith({
        form: 'ring',
        messages: [],
        marks: [
          markWith({ ...marks[0], label: '', weight: 3, tone: 'followed' }),
          markWith({ ...marks[1], weight: 3, tone: 'wrong' }),
        ],
      }),
    );
    const told = hide(['unknown'], {}, 0, { seenBy: () => ({ ...seenBy(), now: ['a'], detail: ['b'] }) });
    expect(told.sentence).toBe('a');
    expect(told.scene.detail).toEqual(['b']);
    const withoutMessages = { ...open, flights: [], losses: [] };
    expect(hide(['unknown'], {}, 0)).toEqual(withoutMessages);
    expect(hide(['unknown'], {}, null, { seenBy })).toEqual(withoutMessages);
    expect(hide(['links'], {}, 0, { seenBy }).scene.marks).toEqual(shown.marks);
  });
});
