/** The search hashes states by their parts, and runs each step once. A plain search does neither. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { defineSystem, type Plan } from '../../../../sim/index.ts';
import { enabledMoves, type Model, successorStates } from '../../../../sim/tools/model-check/moves.ts';
import { Search } from '../../../../sim/tools/model-check/search.ts';
import { buildModel } from '../../../../sim/tools/model-check/start.ts';
import type { ModelState } from '../../../../sim/tools/model-check/state.ts';
import { loadText } from '../../../support/load-text.ts';
import { runs } from '../../../support/long.ts';
import { planProtocol, randomProtocols } from './random-protocols.ts';

const OPTIONS = { rounds: 1, losses: 1, duplicates: 1, timeouts: 1, afterUs: 0 };

function toText({ messages, requests, ...rest }: ModelState): string {
  return JSON.stringify([rest, ...[messages, requests].map((all) => all.map((each) => JSON.stringify(each)).sort())]);
}

/** Breadth-first until it has that many states. The moves show that it took the same way. */
function searchPlainly({ steps: _, ...model }: Model, starts: readonly ModelState[], states: number) {
  const seen = new Map(starts.map((start) => [toText(start), start]));
  let moves = 0;
  for (const state of seen.values()) {
    for (const next of enabledMoves(state, model).flatMap((move) => successorStates(state, move, model).results)) {
      if (seen.size >= states) break;
      moves++;
      if (!seen.has(toText(next))) seen.set(toText(next), next);
    }
    if (seen.size >= states) break;
  }
  return { states: seen.size, moves };
}

function search(plan: Plan, states: number) {
  const { model, starts } = buildModel(plan, OPTIONS);
  const running = new Search(model, starts, { depth: 1_000, states });
  running.run(Infinity);
  return { model, starts, result: running.result() };
}

function compareSearches(plan: Plan, states: number): void {
  const { model, starts, result } = search(plan, states);
  expect(result).toMatchObject(searchPlainly(model, starts, states));
}

test('both searches find the same states of random protocols', async () => {
  await fc.assert(
    fc.property(randomProtocols(false), (protocol) => compareSearches(planProtocol(protocol, {}), 100)),
    { numRuns: runs(45) },
  );
});

const RESTART = 'faults: [ { at: 1s, crash: { nodes: any, restart: after 1s } } ]';

test.each([
  ['chord, config: { idBits: 4, ids: [2, 9] }', RESTART],
  ['gossip, variant: described, nodes: 2', RESTART],
])('and of %s', (system, faults) => {
  compareSearches(loadText(`{ system: ${system}, duration: 9s, ${faults} }`).plan, 300);
});

function planFor(machine: object, nodes: number): Plan {
  const systems = new Map([['toy', defineSystem({ name: 'toy', roles: { peer: machine } })]]);
  return loadText(`{ system: toy, nodes: ${nodes}, duration: 1s }`, { systems }).plan;
}

test('a step runs once, however many global states it occurs in', () => {
  const handle = vi.fn((heard: number) => heard + 1);
  const start = (_boot, _saved, ctx) => {
    ctx.send((ctx.self + 1) % 5, { kind: 'ping' });
    return 0;
  };
  const { result } = search(planFor({ start, handle }, 5), 10_000);
  expect(result.moves).toBeGreaterThan(1_000);
  expect(handle.mock.calls.length).toBeLessThan(20);
});

test('messages that differ only in a Map get their own steps', () => {
  const received = new Set<string>();
  const start = (_boot, _saved, ctx) => {
    for (const key of 'ab') ctx.send(0, { kind: 'news', keys: new Map([[key, 1]]) });
    return 0;
  };
  const handle = (state: number, { message }) => {
    received.add([...message.keys.keys()].join());
    return state;
  };
  search(planFor({ start, handle }, 1), 100);
  expect([...received].sort()).toEqual(['a', 'b']);
});
