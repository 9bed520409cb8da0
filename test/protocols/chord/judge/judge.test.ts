import { describe, expect, test } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import {
  findStoredByKey,
  findStoredByName,
  isStored,
  type JudgeState,
  storedCount,
  storedFile,
  storedFiles,
} from '../../../../protocols/chord/judge/state.ts';
import type { ChordWorld, Note, Operation } from '../../../../protocols/chord/types.ts';
import { file, files, p } from '../peers.ts';
import { DOWN, recordOf, worldOf } from '../stub-world.ts';

const IDS = [8, 20, 40, 63];
const lookup = (key: number): Operation => ({ kind: 'lookup', key });

describe('the judge remembers', () => {
  const { world, judged: first } = worldOf(IDS, { placed: [5, 30], peers: { 40: DOWN } });
  const noted = (...notes: readonly Note[]) =>
    notes.reduce<JudgeState>(
      (judged, note) => chord.judge.observe(judged, { kind: 'noted', address: 8, note }, world),
      first,
    );

  test('each stored file once, in order', () => {
    const judged = noted(
      ...[50, 30, 9, 50].map((key): Note => ({ kind: 'stored', file: file(key), at: p(8), holders: 1 })),
    );
    expect(Array.from({ length: storedCount(judged) }, (_, i) => storedFile(judged, i))).toEqual(files(5, 30, 50, 9));
    expect(
      storedFiles(judged)
        .map(({ key }) => key)
        .sort((a, b) => a - b),
    ).toEqual([5, 9, 30, 50]);
    expect(storedFiles(judged), 'properties ask after most events').toBe(storedFiles(judged));
    expect([5, 9, 10].map((key) => isStored(judged, file(key)))).toEqual([true, true, false]);
  });

  test('the last file of each key and of each name', () => {
    const stored = (key: number, name: string): Note => ({ kind: 'stored', file: { key, name, bytes: 1 } });
    const judged = noted(...IDS.flatMap((id) => [stored(5, `f${id}`), stored(id, '5')]));
    expect([5, 30, 31].map((key) => findStoredByKey(judged, key)?.name)).toEqual(['f63', 'f30', undefined]);
    expect(['5', 'f30', 'f31'].map((name) => findStoredByName(judged, name)?.key)).toEqual([63, 30, undefined]);
  });

  test('each live member that was taken for dead', () => {
    const deaths = (id: number) =>
      noted({ kind: 'takenForDead', at: p(id).address }, { kind: 'successorDead', peer: p(id) }, { kind: 'isolated' })
        .falseDeaths;
    expect([deaths(20), deaths(40), deaths(-21)]).toEqual([2, 0, 0]);
  });

  test('changes of phase and uploads; it does not ask for other changes or operations', () => {
    const { state } = world.process(8);
    expect(
      [
        { ...state, phase: 'leaving' as const },
        { ...state, busy: true },
      ].map((next) => chord.judge.watches?.(state, next)),
    ).toEqual([true, false]);
    const upload: Operation = { kind: 'upload', file: file(1) };
    expect([upload, lookup(1)].map((operation) => chord.judge.begins?.(operation))).toEqual([true, false]);
    expect(chord.judge.observe(first, { kind: 'began', record: recordOf(8, upload) }, world).uploads).toBe(1);
  });

  test('the same object while the members stay the same', () => {
    expect(chord.judge.observe(first, { kind: 'started', address: 8 }, world)).toBe(first);
  });
});

test('the judge starts without files and members if no peer is a member', () => {
  const { world } = worldOf([3]);
  const outsiders: ChordWorld = {
    ...world,
    size: 3,
    process: (address) => world.process(address < 3 ? address : -1),
  };
  const { placed, timeline } = chord.judge.init(outsiders);
  expect(placed).toEqual([]);
  expect(timeline.members).toEqual([]);
});
