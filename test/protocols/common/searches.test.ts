import { describe, expect, test } from 'vitest';
import {
  correctIf,
  createObserver,
  NO_SEARCHES,
  recordSearchResult,
  type SearchJudgeState,
  verdictOnUnregistered,
} from '../../../protocols/common/searches.ts';
import type { Observation, ProtocolTypes, World } from '../../../sim/protocol.ts';

interface Types extends ProtocolTypes {
  State: { readonly role: 'hub' } | { readonly role: 'peer' };
}

/** At 9s: a hub and four peers. `eva` stopped at 4s. */
const ALL = ['hub', 'ana', 'ben', 'eva', 'tom'].map((name, address) => {
  const role = address === 0 ? 'hub' : 'peer';
  return { address, name, role, state: { role }, stoppedAtUs: name === 'eva' ? 4_000_000 : null };
});
const world = {
  nowUs: 9_000_000,
  size: 5,
  process: (address: number) => ALL[address],
  alive: (address: number) => address !== 3,
} as unknown as World<Types>;

describe('a judge of searches', () => {
  type Judged = SearchJudgeState & { readonly last?: string };
  const observe = createObserver<Types, Judged>(['search'], {
    started: (judged, address) => ({ ...judged, last: `${address} started` }),
    stopped: (judged, address) => ({ ...judged, last: `${address} stopped` }),
    changed: (judged, address, before, after) => ({
      ...judged,
      last: `${address} from ${before.role} to ${after.role}`,
    }),
    noted: (judged, address, note) => ({ ...judged, last: `${address} noted ${note.kind}` }),
  });
  const began = (kind: string) =>
    observe(NO_SEARCHES, { kind: 'began', record: { id: 4, operation: { kind }, startUs: 6 } as never }, world);

  test('passes each observation on', () => {
    const seen: Observation<Types>[] = [
      { kind: 'started', address: 1 },
      { kind: 'stopped', address: 2, status: 'down' },
      { kind: 'changed', address: 3, before: { role: 'peer' }, after: { role: 'hub' } },
      { kind: 'noted', address: 4, note: { kind: 'this' } },
    ];
    expect(seen.map((one) => observe(NO_SEARCHES, one, world).last)).toEqual([
      '1 started',
      '2 stopped',
      '3 from peer to hub',
      '4 noted this',
    ]);
  });

  test('rates an answer by the start of its search, and then forgets the search', () => {
    const answered = (judged: Judged) =>
      recordSearchResult(judged, 4, 9, (startUs) => [
        correctIf(false, 'wrong', `since ${startUs}`),
        correctIf(true, 'wrong', ''),
      ]);
    expect(answered(began('search'))).toEqual({ ...NO_SEARCHES, wrong: { count: 1, first: 'since 6' } });
    expect(began('other')).toBe(NO_SEARCHES);
    expect(answered(NO_SEARCHES).wrong.first).toBe('since 9');
  });

  test('does not blame a search for a holder that never registered', () => {
    expect([null, 1].map((holder) => verdictOnUnregistered(holder, 'a.txt', 'hub', world))).toEqual([
      { verdict: 'correct' },
      {
        verdict: 'unserved',
        formerly: 'correct',
        why: 'a.txt was not found: ana had it, but no hub had ever registered it',
      },
    ]);
  });
});
