import { ok } from 'node:assert';
import { expect, test } from 'vitest';
import { eachLive, resultsOf } from '../../../lib/protocol.ts';
import { chord, superpeer } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';

const folder = temporaryFolder();
const all = (w) => Array.from({ length: w.size }, (_, address) => w.process(address));
const live = (w) => all(w).filter(({ address }) => w.alive(address));
const ofKind = (w, kind) => w.ended().filter(({ operation }) => operation.kind === kind);
const hasJoined = ({ state }) => state.successors.length > 0;
const checkPeer = (peer) => ok(hasJoined(peer));

/** Why the test is undecided; empty if it passes. */
async function findDoubt(system, checks) {
  const script = system === chord ? [{ at: '1s', lookup: { node: 'any', key: 7 } }] : [];
  const { failure, warnings } = await runFuzz(
    system,
    { nodes: 3, duration: '4s', within: '2s', runs: 1, script, ...checks },
    folder,
  );
  expect(warnings.filter((text) => text.includes('"mine"'))).toEqual([]);
  expect(failure ?? 'undecided').toContain('undecided');
  return failure ?? '';
}

test.each([
  ['outcome.route.length', chord, (w) => !w.ended().some(({ outcome }) => outcome.route.length > 0)],
  ['outcome.hops', chord, (w) => !resultsOf(w, 'lookup', 'found').some(({ outcome }) => outcome.hops > 0)],
  ['"upload", which had no result', chord, (w) => resultsOf(w, 'upload').every(({ endUs }) => endUs > 0)],
  ['world.nodes', chord, (w) => (w.nodes ?? []).every(hasJoined)],
  ['no result', chord, (w) => ofKind(w, 'get').every(({ outcome }) => outcome !== null)],
  ['no result', superpeer, (w) => [...w.ended(), ...w.pending()].every(({ startUs }) => startUs < 0)],
  ['its role', superpeer, (w) => eachLive(w, (p) => (p.role === 'supernode' && p.state.ready ? 'is ready' : null))],
  ['its role', superpeer, (w) => live(w).every(({ state }) => state.role !== 'node' || state.ready)],
  ['the name', superpeer, (w) => !w.named('db')?.state.ready],
  ['only the time', chord, (w) => w.nowUs < 60e6 || all(w).every(hasJoined)],
  [
    'no "return"',
    chord,
    (w) => {
      eachLive(w, () => 'is wrong');
    },
  ],
  [
    'no "return"',
    chord,
    (w) => {
      all(w).every(hasJoined);
    },
  ],
  [
    'no "return"',
    chord,
    (w) =>
      eachLive(w, (peer) => {
        hasJoined(peer) ? null : 'is alone';
      }),
  ],
])('a property that cannot fail is undecided: %s', async (text, system, mine) => {
  expect(await findDoubt(system, { always: { mine } })).toContain(text);
});

test.each([
  ['a time window', chord, (w) => w.nowUs < 1e6 || w.nowUs > 2e6 || all(w).every(hasJoined)],
  ['assertions in a helper', chord, (w) => all(w).forEach(checkPeer)],
  [
    'assertions in eachLive',
    chord,
    (w) => {
      eachLive(w, checkPeer);
    },
  ],
  ['a copy of a state', chord, (w) => all(w).every(({ state }) => structuredClone(state).successors.length > 0)],
  ['a count of operations', chord, (w) => ofKind(w, 'lookup').length < 5],
  ['a count of processes', superpeer, (w) => live(w).filter(({ role }) => role === 'peer').length <= 3],
  ['a live role', superpeer, (w) => live(w).some(({ state }) => state.role.startsWith('super'))],
  ['a partition', chord, (w) => w.reachable(0, 1) || all(w).every(hasJoined)],
])('a correct invariant with %s passes', async (_, system, mine) => {
  expect(await findDoubt(system, { always: { mine } })).toBe('');
});

test('a correct liveness property passes, even if it was never false', async () => {
  expect(await findDoubt(chord, { eventually: { mine: (w) => all(w).every(hasJoined) } })).toBe('');
});
