/** Where a search ends, and which states it takes for the same. */
import { describe, expect, test } from 'vitest';
import type { Plan } from '../../sim/index.ts';
import { enumerateChoices, type ScriptedRandom } from '../../sim/model-check/choices.ts';
import { checkedProperties, Search } from '../../sim/model-check/search.ts';
import { buildModel } from '../../sim/model-check/start.ts';
import { type ModelState, stateHash } from '../../sim/model-check/state.ts';
import { ModelWorld } from '../../sim/model-check/world.ts';
import { MAX_JOINS } from '../../sim/scenario/bounds.ts';
import { loadText, SYSTEMS } from '../support/load-text.ts';
import { puppets } from './puppets.ts';

const systems = new Map([...SYSTEMS, ['puppets', puppets]]);
const planWith = (keys: string): Plan =>
  loadText(`{ system: puppets, duration: 9s, nodes: 2, ${keys} }`, { systems }).plan;
const modelFor = (plan: Plan) => buildModel(plan, { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 });

function searchIn(plan: Plan, states = 100): Search {
  const { model, start } = modelFor(plan);
  return new Search(model, start, { depth: 9, states });
}

describe('a draw', () => {
  const ways = (act: (random: ScriptedRandom) => number) => {
    const { results, truncated } = enumerateChoices(act, Number);
    return [results.length, truncated];
  };

  test('of up to 24 values is tried completely, even if its value does not matter', () => {
    expect([24, 25].map((size) => ways((random) => random.int(size)))).toEqual([
      [24, false],
      [24, true],
    ]);
    expect([24, 25].map((size) => ways((random) => random.int(size) * 0))).toEqual([
      [24, false],
      [1, false],
    ]);
  });

  test.each([
    [1, true],
    [2, false],
    [22, false],
    [23, true],
  ])('of many values is a duration, unless 1 or 23 has another result: %i', (value, isTried) => {
    expect(ways((random) => Number(random.int(1_000) === value))).toEqual([isTried ? 24 : 1, isTried]);
  });

  test('is judged with the other draws as they are', () => {
    expect(ways((random) => random.int(2) * random.int(1_000))).toEqual([25, true]);
    expect(ways((random) => random.int(1_000) * 0 + random.int(1_000) * 0 + random.int(2))).toEqual([2, false]);
  });

  test('gives its results in a fixed order: the last draw changes first', () => {
    const results = <T>(act: (random: ScriptedRandom) => T) => enumerateChoices(act, () => 0).results;
    expect(results((random) => `${random.int(2)}${random.int(2)}`)).toEqual(['00', '01', '10', '11']);
    expect(results((random) => random.chance(0.999))).toEqual([false, true]);
    expect(results((random) => [random.chance(-1), random.chance(2)])).toEqual([[false, true]]);
    expect(results((random) => [random.shuffle(['a', 'b']).join(''), ...random.sizes])).toEqual([
      ['ab', 2],
      ['ba', 2],
    ]);
  });
});

describe('two states', () => {
  const { start } = modelFor(planWith('seed: 1'));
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
  test('have a hash of 53 bits that is the same on any machine', () => {
    const hashes = [{}, { messages: [0, 1].map(message), requests: [request(3)] }].map(hashWith);
    expect(hashes.every(Number.isSafeInteger)).toBe(true);
    expect(hashes).toMatchInlineSnapshot(`
      [
        4400105592477163,
        8757754944231426,
      ]
    `);
  });
});

describe('a search', () => {
  const PICK = 'script: { at: 1s, pick: { node: 0 } }';

  test('goes on in parts, and says how far it is', () => {
    const search = searchIn(planWith(PICK));
    const seen = [0, 1, 1, 1, 2, 1].map((atMost) => {
      search.run(atMost);
      const { states, moves, depth, ending, attempts } = search.result();
      return [states, moves, depth, ending, attempts, search.finished];
    });
    expect(seen).toEqual([
      [1, 0, 0, 'stopped', [0], false],
      [1, 0, 0, 'stopped', [0], false],
      [3, 2, 0, 'stopped', [1], false],
      [3, 2, 1, 'stopped', [1], false],
      [3, 2, 1, 'stopped', [1], false],
      [3, 2, 1, 'covered', [1], true],
    ]);
  });

  test('ends between two results of one move', () => {
    const search = searchIn(planWith(PICK), 2);
    search.run(Infinity);
    expect(search.result()).toMatchObject({ states: 2, moves: 1, ending: 'states', found: null });
  });

  test('shows the draw that led to a violation, and remembers that a draw had too many values', () => {
    const plan = planWith(
      'script: [ { at: 1s, pick: { node: 0 } }, { at: 1s, do: { node: 1 } } ], expect: { fine: always }',
    );
    const { operations } = plan.system;
    const make: typeof operations.pick.make = (_, { index }) => ({ kind: 'do', what: `nothing ${index(99)}` });
    const check = (world: ModelWorld) => {
      const asked = world.pending().map(({ operation }) => (operation as { what?: string }).what);
      return asked.join() === 'nothing 5,nothing' ? 'five' : null;
    };
    const system = { ...plan.system, operations: { ...operations, pick: { ...operations.pick, make } } };
    const search = searchIn({ ...plan, system: { ...system, properties: { fine: { check } as never } } });
    search.run(Infinity);
    const { found, truncated } = search.result();
    expect([found?.violation.message, found?.path.length, truncated]).toEqual(['five', 2, true]);
    expect(found?.path[1].after).toEqual(found?.at);
    expect(found?.path[1].before).toBe(found?.path[0].after);
  });

  test('ends at once if the first state is wrong', () => {
    const { ending, found } = searchIn(planWith('expect: { fine: never }')).result();
    expect([ending, found?.path, found?.violation]).toEqual(['violated', [], { message: 'it holds', processes: [] }]);
  });

  test('checks only what a single state can break', () => {
    const plan = planWith('expect: [ fine: always, fine: sometimes, fine: never, fine: stable by 1s, fine: violated ]');
    expect(checkedProperties(plan).map(({ holds }) => holds)).toEqual([true, false, true]);
  });

  test('has at most as many actions of one entry as there can be joins', () => {
    const plan = planWith('faults: { at: 1s, crash: any }');
    const [entry] = plan.actions;
    const actsWith = (count: number) => {
      const action = { ...entry.action, who: [{ kind: 'any', count }] } as typeof entry.action;
      return modelFor({ ...plan, actions: [{ ...entry, action }] }).model.actions;
    };
    expect(actsWith(MAX_JOINS)).toHaveLength(MAX_JOINS);
    expect(() => actsWith(MAX_JOINS + 1)).toThrow(
      `"crash any 1" cannot be explored: at most ${MAX_JOINS} processes are possible`,
    );
  });
});

test('a property gets the same view of a process each time, and none of one that never was', () => {
  const plan = planWith('seed: 1');
  const world = new ModelWorld(modelFor(plan).start, plan, 0);
  expect(world.process(1)).toBe(world.named('puppet-1'));
  expect(() => world.process(2)).toThrow(new RangeError('there is no process 2'));
});
