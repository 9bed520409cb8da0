/** A lesson that an author begins from nothing: its stops, its choices, and the file that it becomes. */
import { describe, expect, it } from 'vitest';
import {
  canSwapWithPrevious,
  type Draft,
  type DraftChoice,
  type DraftStop,
  emptyDraft,
  emptyStop,
  isOnCommonPrefix,
  placeStop,
  type StopLocation,
  withoutStop,
  withStop,
} from '../../../../extensions/web/authoring/draft.ts';
import { parseDraft, serializeDraft, validateStop } from '../../../../extensions/web/authoring/draft-file.ts';
import type { Injection } from '../../../../player/timeline/timeline.ts';
import { readRecording } from '../../../../sim/recording/read.ts';
import { crashOf, GREETINGS } from '../../../player/open.ts';
import { loadText } from '../../../support/load-text.ts';

const { plan } = loadText(GREETINGS);
const origin = { engine: '1.0.0', scenario: { file: 'test.yaml', text: GREETINGS }, seed: null, overrides: [] };
const place = (event: number, timeUs: number, injections = 0): StopLocation => ({
  event,
  injections,
  timeUs,
  look: null,
});
const FIRST = place(8, 1_500_000);
const EMPTY = emptyDraft({ origin, changes: [], place: FIRST });

const crash = (afterEvent: number, label = 'crash'): Injection => ({
  afterEvent,
  label,
  action: crashOf('greeter-0'),
  entry: {},
});
const add = (draft: Draft, title: string, at: StopLocation, parts: Partial<DraftStop> = {}) =>
  withStop(draft, { ...emptyStop(draft, at), title, ...parts });
const titles = ({ stops }: Draft) => stops.map(({ id, title }) => `${title}${id}`).join(' ');
const choice = (text: string, parts: Partial<DraftChoice> = {}) => ({
  text,
  isPeer: false,
  right: false,
  because: '',
  ...parts,
});
const peer = (text: string, parts: Partial<DraftChoice> = {}) => choice(text, { isPeer: true, ...parts });

describe('stops', () => {
  const three = add(add(add(EMPTY, 'A', place(8, 1_600_000)), 'B', FIRST), 'C', FIRST);

  it('begin empty', () => {
    expect(EMPTY).toEqual({ origin, changes: [], ended: null, details: {}, stops: [] });
    expect(emptyStop(EMPTY, FIRST)).toEqual({
      id: 1,
      place: FIRST,
      title: '',
      note: '',
      ask: '',
      choices: [],
      isShort: false,
      panel: null,
      hide: [],
    });
  });

  it('are ordered by time, also between two events', () => {
    expect(titles(three)).toBe('B2 C3 A1');
    expect([0, 1, 2].map((index) => canSwapWithPrevious(three, index))).toEqual([false, true, false]);
  });

  it('keep their place when their text changes, and move with their moment', () => {
    const [b, , a] = three.stops;
    expect(titles(withStop(three, { ...b, title: 'X' }))).toBe('X2 C3 A1');
    expect(titles(withStop(three, { ...b, place: a.place }))).toBe('C3 A1 B2');
    expect(titles(withoutStop(three, 3))).toBe('B2 A1');
  });

  it('can move to a branch, unless another stop is in the way', () => {
    const draft = {
      ...add(EMPTY, 'A', place(13, 0)),
      ended: { event: 24, us: 0, how: 'stopped', fingerprint: '' },
    } as const;
    const here = { origin, changes: [crash(8)], place: place(9, 0, 1) };
    expect(placeStop(draft, draft.stops[0], here)).toEqual({
      ...EMPTY,
      changes: here.changes,
      stops: [{ ...draft.stops[0], place: here.place }],
    });
    expect(placeStop(draft, emptyStop(draft, FIRST), here)).toEqual({ inTheWay: draft.stops[0] });
    expect(placeStop(draft, draft.stops[0], { ...here, place: FIRST })).toMatchObject({
      changes: [],
      ended: draft.ended,
    });
  });

  it.each<[string, Partial<Draft>, boolean]>([
    ['the same change', { changes: [{ ...crash(5), atUs: 7 }] }, true],
    ['one more at this event', { changes: [crash(5), crash(8)] }, true],
    ['one more before', { changes: [crash(5), crash(7)] }, false],
    ['another change', { changes: [crash(5, 'other')] }, false],
    ['a change at another event', { changes: [crash(6)] }, false],
    ['another seed', { origin: { ...origin, seed: '7' } }, false],
  ])('of one run are part of a run or not: %s', (_, other, expected) => {
    const own = { origin, changes: [crash(5)] };
    expect(isOnCommonPrefix(own, { event: 8, injections: 1 }, { ...own, ...other })).toBe(expected);
  });
});

describe('the file', () => {
  const fileOf = (draft: Draft) =>
    readRecording(new TextEncoder().encode(String(serializeDraft(draft, plan))), 'a.recording');
  const asking = (choices: readonly DraftChoice[], isShort = false) =>
    add(EMPTY, 'A', FIRST, { ask: 'Who?', choices, isShort });

  it('ends with the last stop, and has only what the author gave', () => {
    const draft = add(EMPTY, ' A ', FIRST, { note: ' Look. ', ask: ' ' });
    const file = fileOf({ ...draft, details: { title: ' ' } });
    expect(file.ended).toMatchObject({ event: 8, us: 1_500_000, how: 'stopped' });
    expect(file.lesson).toBeUndefined();
    expect(file.moments[0]).toEqual({
      kind: 'bookmark',
      event: 8,
      us: 1_500_000,
      fingerprint: file.ended.fingerprint,
      title: 'A',
      note: 'Look.',
      ask: null,
      choices: null,
      look: null,
      panel: null,
    });
    expect(parseDraft(file, plan, '1.0.0')).toEqual({
      ...add(EMPTY, 'A', FIRST, { note: 'Look.' }),
      ended: file.ended,
    });
    expect(fileOf({ ...draft, details: { title: ' Greetings ' } }).lesson).toEqual({ title: 'Greetings' });
    expect(fileOf(EMPTY).ended).toMatchObject({ event: 3, us: 0 });
  });

  const [right, wrong] = [peer('greeter-1', { right: true }), peer('greeter-0')];

  it.each<[string, Draft, unknown]>([
    ['in the short form', asking([wrong, right], true), { peers: ['greeter-0', 'greeter-1'], right: 'greeter-1' }],
    [
      'in the long form once one has a reason',
      asking([right, { ...wrong, because: ' So. ' }], true),
      [
        { peer: 'greeter-1', right: true },
        { peer: 'greeter-0', because: 'So.' },
      ],
    ],
    [
      'as texts',
      asking([choice(' Yes ', { right: true }), choice('No', { because: 'So.' })]),
      [
        { text: 'Yes', right: true },
        { text: 'No', because: 'So.' },
      ],
    ],
  ])('has choices %s', (_, draft, choices) => {
    expect(fileOf(draft).moments[0]).toHaveProperty('choices', choices);
  });

  it.each<[string, Draft, string, number | null]>([
    ['no right peer', asking([wrong, peer('greeter-1')], true), 'one right', null],
    ['one peer', asking([right], true), 'count', null],
    ['a text among peers', asking([right, choice('No')], true), 'reason', 1],
    ['peers in the long form', asking([right, wrong]), 'reason', 1],
    ['no text', asking([choice('', { right: true }), choice('No', { because: 'So.' })]), 'text', 0],
    ['an unknown first peer', asking([peer(' ghost '), right], true), 'process', 0],
    [
      'an unknown peer, with a text of its name',
      asking([
        choice('ghost ?', { right: true }),
        peer('greeter-0', { because: 'So.' }),
        peer('ghost', { because: 'So.' }),
      ]),
      'process',
      2,
    ],
    ['an unknown process to look at', add(EMPTY, 'A', { ...FIRST, look: 'ghost' }), 'process', null],
  ])('is not written with %s', (_, draft, rule, choice) => {
    expect(serializeDraft(draft, plan)).toEqual([{ stop: 1, rule, choice }]);
  });

  it('is not written if a reader could not open it', () => {
    const draft = { ...add(EMPTY, 'A', FIRST), details: { number: -1 } };
    expect(draft.stops.flatMap(validateStop)).toEqual([]);
    expect(() => serializeDraft(draft, plan)).toThrow(/number/);
  });
});
