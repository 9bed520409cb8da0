/**
 * Searches through small scenarios. A question has the bounds, such as `rounds: 1, losses: 1`; the answer
 * has the size of the search and the shortest path to a violation. A change in what a process may do
 * changes these numbers.
 */

import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Plan, System } from '../../../../sim/index.ts';
import { SetupError } from '../../../../sim/protocol.ts';
import { MAX_JOINS } from '../../../../sim/scenario/language/bounds.ts';
import { CheckError } from '../../../../sim/tools/model-check/check-error.ts';
import { moveText } from '../../../../sim/tools/model-check/move-text.ts';
import { checkedProperties, Search } from '../../../../sim/tools/model-check/search.ts';
import { buildModel, type ModelOptions } from '../../../../sim/tools/model-check/start.ts';
import type { ModelWorld } from '../../../../sim/tools/model-check/world.ts';
import { inLine } from '../../../support/lines-of.ts';
import { loadText, SYSTEMS } from '../../../support/load-text.ts';
import { testTranscripts } from '../../../support/transcripts.ts';
import { stubs } from './stubs.ts';

const USUAL: ModelOptions = { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 };

testTranscripts('test/sim/tools/model-check/testdata/searches', (text) => {
  const { plan } = loadText(text);
  return (question) => {
    const { depth = 100, states = 3_000, ...options } = parse(`{ ${question} }`);
    try {
      const { model, starts } = buildModel(plan, { ...USUAL, ...options });
      const search = new Search(model, starts, { depth, states });
      search.run(Infinity);
      const { found, states: seen, depth: longest, ending, exhausted } = search.result();
      if (found === null) return [inLine({ states: seen, depth: longest, ending, exhausted })];
      const path = found.path.map((step) => moveText(step, model));
      return [`${found.property}: ${found.violation.message}`, ...path.map((move) => `  ${move}`)];
    } catch (error) {
      if (!(error instanceof CheckError || error instanceof SetupError)) throw error;
      return error.message.split('\n');
    }
  };
});

function modelWith(keys = '', changes: Partial<System> = {}) {
  const { plan } = loadText(`{ system: stubs, duration: 9s, nodes: 2, ${keys} }`, {
    systems: new Map([['stubs', stubs]]),
  });
  const changed: Plan = { ...plan, system: { ...stubs, ...changes } };
  return buildModel(changed, { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 });
}

test.each([
  [0, 99, 'depth', 1],
  [1, 99, 'depth', 3],
  [2, 99, 'covered', 4],
  [9, 1, 'states', 1],
  [9, 4, 'states', 4],
  [9, 5, 'covered', 4],
])('a search of two actions to depth %i and %i states ends with "%s" and %i states', (depth, states, ending, seen) => {
  const { model, starts } = modelWith(
    'script: [ { at: 1s, step: { do: poke, node: 0 } }, { at: 1s, step: { do: poke, node: 1 } } ]',
  );
  const search = new Search(model, starts, { depth, states });
  search.run(Infinity);
  expect(search.result()).toMatchObject({ ending, states: seen });
});

const systems = new Map([...SYSTEMS, ['stubs', stubs]]);
const planWith = (keys: string): Plan =>
  loadText(`{ system: stubs, duration: 9s, nodes: 2, ${keys} }`, { systems }).plan;
const modelFor = (plan: Plan) => buildModel(plan, { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 });

function searchIn(plan: Plan, states = 100): Search {
  const { model, starts } = modelFor(plan);
  return new Search(model, starts, { depth: 9, states });
}

describe('a search', () => {
  const PICK = 'script: { at: 1s, pick: { node: 0 } }';

  test('can go on in parts', () => {
    const [inParts, atOnce] = [searchIn(planWith(PICK)), searchIn(planWith(PICK))];
    inParts.run(1);
    expect(inParts.result().ending).toBe('stopped');
    while (!inParts.finished) inParts.run(1);
    atOnce.run(Infinity);
    expect(inParts.result()).toEqual(atOnce.result());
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
    expect(found?.violation.message).toBe('five');
    expect(found?.path.length).toBe(2);
    expect(truncated).toBe(true);
    expect(found?.path[1].after).toEqual(found?.at);
    expect(found?.path[1].before).toBe(found?.path[0].after);
  });

  test('ends at once if the first state is wrong', () => {
    const { ending, found } = searchIn(planWith('expect: { fine: never }')).result();
    expect(ending).toBe('violated');
    expect(found?.path).toEqual([]);
    expect(found?.violation).toEqual({ message: 'it holds', processes: [] });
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
