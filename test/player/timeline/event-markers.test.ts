import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Player } from '../../../player/time-travel/player.ts';
import {
  type EventMarker,
  EventMarkers,
  earliest,
  isOfProperty,
  isWrong,
  latest,
} from '../../../player/timeline/event-markers.ts';
import { runs } from '../../support/long.ts';
import { recordWith } from '../fixtures.ts';
import { crashOf, playerOf, QUIET } from '../open.ts';

interface Said {
  readonly gap: number;
  readonly kind: 'begun' | 'ended' | 'fault';
  readonly good: boolean;
}

/** Markers, and the same as a plain list. */
function both(all: readonly Said[]): { markers: EventMarkers; plain: EventMarker[] } {
  const markers = new EventMarkers();
  const plain: EventMarker[] = [];
  let event = 0;
  all.forEach(({ gap, kind, good }, i) => {
    event += gap;
    const at = { event, injections: 0, timeUs: 10 * event };
    if (kind === 'begun') plain.push({ ...at, kind, process: i % 7, operation: { kind: 'ask' } });
    else if (kind === 'ended') plain.push({ ...at, kind, record: recordWith({ id: i }), good });
    else plain.push({ ...at, kind, label: `f${i}`, changed: 1 });
  });
  for (const marker of plain) markers.add(marker);
  return { markers, plain };
}

const said: fc.Arbitrary<Said> = fc.record({
  gap: fc.nat(3),
  kind: fc.constantFrom('begun' as const, 'ended' as const, 'begun' as const, 'fault' as const),
  good: fc.boolean(),
});

/** Within one event the order is of no importance. */
const unordered = (list: readonly EventMarker[]) => list.map((marker) => JSON.stringify(marker)).sort();

describe('markers', () => {
  it('of the first wrong results outlast those of any number of later operations', () => {
    const { markers } = both(Array.from({ length: 20_000 }, (_, i) => ({ gap: 1, kind: 'ended', good: i % 5 !== 4 })));
    expect([0, 5, 10].map((event) => markers.after(event, 'wrong')?.event)).toEqual([5, 10, 15]);
    expect(markers.before(12, 'wrong')?.event).toBe(10);
  });

  it('are found before and after any event, as in a plain list', async () => {
    await fc.assert(
      fc.property(
        fc.array(said, { maxLength: 60 }),
        fc.nat(130),
        fc.constantFrom('all' as const, 'chapters' as const),
        (all, event, which) => {
          const { markers, plain } = both(all);
          const wanted = plain.filter(({ kind }) => which === 'all' || kind === 'fault');
          expect(unordered(markers.all())).toEqual(unordered(plain));
          expect(markers.before(event, which)?.event).toBe(wanted.findLast((each) => each.event < event)?.event);
          expect(markers.after(event, which)?.event).toBe(wanted.find((each) => each.event > event)?.event);
          const branch = markers.upTo({ event, injections: 0 });
          expect(unordered(branch.all())).toEqual(unordered(plain.filter((each) => each.event <= event)));
        },
      ),
      { seed: 61, numRuns: runs(200) },
    );
  });

  it('are noted once, however often one comes by', () => {
    const { markers, plain } = both([
      { gap: 5, kind: 'begun', good: true },
      { gap: 3, kind: 'ended', good: true },
    ]);
    markers.setComplete({ event: 8, injections: 0 });
    for (const marker of plain) markers.add(marker);
    expect(markers.all()).toEqual(plain);
    markers.add({ ...plain[1], injections: 1 });
    expect(markers.all()).toHaveLength(3);
  });

  it('of operations are the last thousands, and drown no fault', () => {
    const flood = Array.from({ length: 20_000 }, (_, i) => ({ gap: 1, kind: 'begun' as const, good: i % 2 === 0 }));
    const { markers, plain } = both([{ gap: 1, kind: 'fault', good: false }, ...flood]);
    const [fault, ...operations] = markers.all();
    expect(fault).toEqual(plain[0]);
    expect(operations.length).toBeGreaterThanOrEqual(4000);
    expect(operations).toEqual(plain.slice(-operations.length));
    expect(markers.before(9000, 'all')).toEqual(plain[0]);
    expect(markers.after(9000, 'all')).toEqual(operations[0]);
    const branch = markers.upTo({ event: 19_000, injections: 0 }).all();
    expect(branch.at(-1)).toEqual(plain[18_999]);
  });

  const at = (event: number, parts: object = {}) =>
    ({ event, injections: 0, timeUs: event, kind: 'fault', label: 'f', changed: 1, ...parts }) as EventMarker;

  it('of a long run are the latest ones', () => {
    const markers = new EventMarkers();
    for (let event = 1; event <= 50_000; event++) markers.add(at(event));
    const { chapters } = markers;
    expect(chapters.length).toBeLessThan(20_000);
    expect(chapters[0].event).toBe(50_000 - chapters.length + 1);
  });

  it('of faults are only those that changed something', () => {
    const markers = new EventMarkers();
    for (const changed of [0, 1]) markers.add(at(changed, { changed }));
    expect([markers.after(-1, 'faults')?.event, markers.after(-1, 'chapters')?.event]).toEqual([1, 0]);
  });

  it('of a branch take no second marker for the past', () => {
    const copy = new EventMarkers().upTo({ event: 5, injections: 0 });
    copy.setComplete({ event: 2, injections: 0 });
    for (const event of [5, 6]) copy.add(at(event));
    expect(copy.all()).toEqual([at(6)]);
    expect(copy.meaningAt(6, 'f')).toBe('allowed');
  });

  it('of the same moment keep their order', () => {
    const [a, b, c] = [at(1, { label: 'a' }), at(1, { label: 'b' }), at(2)];
    expect([earliest(a, b), earliest(c, a), earliest(null, b), earliest(undefined, undefined)]).toEqual([
      a,
      a,
      b,
      null,
    ]);
    expect([latest(a, b), latest(a, c), latest(null, b), latest(undefined, undefined)]).toEqual([a, c, b, null]);
  });

  it('of neighbouring events have an order', () => {
    expect(earliest(at(2), at(1))).toEqual(at(1));
    expect(latest(at(2), at(1))).toEqual(at(2));
    expect(latest(at(1), null)).toEqual(at(1));
  });

  it.each([
    ['aborted', false],
    ['in vain', true],
  ])('of an answer that is %s are wrong: %s', (verdict, expected) => {
    const record = recordWith({ judgement: { verdict } });
    expect(isWrong(at(1, { kind: 'ended', good: false, record }))).toBe(expected);
  });
});

describe('a property that is false from 2 s to 5 s', () => {
  const expecting = (requirement: string) =>
    playerOf(`${QUIET}faults: { at: 2s, crash: { nodes: greeter-1, restart: after 3s } }
expect: [ all are up: ${requirement} ]`);

  const meanings = ({ log }: Player) =>
    log.markers.chapters
      .filter((marker) => isOfProperty(marker, 'all are up'))
      .flatMap(({ kind, meaning }) => (kind === 'violated' ? meaning : []));

  it.each([
    ['always', 'wrong'],
    ['always from 3s', 'wrong'],
    ['always until 1s', 'allowed'],
    ['stable within 4s of 2s', 'allowed'],
    ['stable within 1s of 2s', 'wrong'],
    ['stable by 4s', 'wrong'],
    ['stable by 6s', 'allowed'],
    ['sometimes', 'allowed'],
    ['violated', 'shown'],
    ['violated for good', 'allowed'],
  ])('and expected "%s" is %s', (requirement, meaning) => {
    const player = expecting(requirement);
    player.forward(Infinity);
    expect(meanings(player)).toEqual([meaning]);
  });
});

it('a deadline after the last fault is missed only at the end, and is open again on a branch', () => {
  const player = playerOf(`${QUIET}faults: { at: 2s, crash: greeter-1 }
expect: [ all are up: stable within 1s of the last fault ]`);
  const meanings = () => player.log.markers.chapters.flatMap((marker) => ('meaning' in marker ? marker.meaning : []));
  player.forward(8e6);
  expect(meanings()).toEqual(['allowed']);
  player.forward(Infinity);
  player.goToTime(7e6);
  player.finishSeek();
  expect(meanings()).toEqual(['wrong']);
  player.inject(crashOf('greeter-2'), 'crash', {});
  expect(meanings()).toEqual(['allowed']);
});
