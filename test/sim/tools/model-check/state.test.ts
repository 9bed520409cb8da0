import { describe, expect, test } from 'vitest';
import type { Plan } from '../../../../sim/index.ts';
import { buildModel } from '../../../../sim/tools/model-check/start.ts';
import { type ModelState, stateHash } from '../../../../sim/tools/model-check/state.ts';
import { loadText, SYSTEMS } from '../../../support/load-text.ts';
import { stubs } from './stubs.ts';

const systems = new Map([...SYSTEMS, ['stubs', stubs]]);
const planWith = (keys: string): Plan =>
  loadText(`{ system: stubs, duration: 9s, nodes: 2, ${keys} }`, { systems }).plan;
const modelFor = (plan: Plan) => buildModel(plan, { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 });

describe('two states', () => {
  const {
    starts: [start],
  } = modelFor(planWith('seed: 1'));
  const message = (to: number) => ({ kind: 'datagram', from: 0, to, group: null, message: { kind: 'news' } }) as const;
  const request = (id: number) => ({ id, from: 0, to: 1, tag: null, heldBy: 0, failure: null });
  const hashWith = (changes: Partial<ModelState>) => stateHash({ ...start, ...changes });

  test('are the same in any order of their messages and requests', () => {
    const [messages, requests] = [[0, 1].map(message), [0, 1].map(request)];
    const reversed = { messages: messages.toReversed(), requests: requests.toReversed() };
    expect(hashWith(reversed)).toBe(hashWith({ messages, requests }));
  });

  test('differ if any part does, also a mere number of the judge', () => {
    const changes: readonly Partial<ModelState>[] = [
      {},
      { processes: start.processes.toReversed() },
      ...[[0], [1], [0, 0], [1, 1]].map((all) => ({ messages: all.map(message) })),
      ...[[0], [1]].map((all) => ({ requests: all.map(request) })),
      { groups: { a: [0] } },
      { operations: [{ record: {} as never, atStart: null }] },
      ...[null, 0, 1, 'a', true, {}].map((judged) => ({ judged })),
      { left: { ...start.left, losses: 1 } },
    ];
    expect(new Set(changes.map(hashWith)).size).toBe(changes.length);
  });

  // Which states a search confuses depends on the hash, so a search gives the same result only with the same hash.
  test('have a hash of more than 32 bits that is a safe integer', () => {
    const hashes = [{}, { messages: [0, 1].map(message), requests: [request(3)] }].map(hashWith);
    expect(hashes.every(Number.isSafeInteger)).toBe(true);
    expect(Math.min(...hashes)).toBeGreaterThan(2 ** 32);
  });
});
