import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type EventMarker, EventMarkers } from '../../session/playback/event-markers.ts';
import type { OperationRecord } from '../../sim/index.ts';
import { runs } from '../support/long.ts';

const record = (id: number): OperationRecord => ({
  id,
  issuer: id % 7,
  operation: { kind: 'ask' },
  startUs: id,
  endUs: null,
  status: 'pending',
  outcome: null,
  judgement: null,
  startSequence: id,
  scripted: false,
});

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
    else if (kind === 'ended') plain.push({ ...at, kind, record: record(i), good });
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
  it('are found before and after any event, as in a plain list', () => {
    fc.assert(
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
});
