/** The loader does nothing twice, and stops at the first step that finds a mistake. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineMachine, defineSystem, type System, settings } from '../../sim/protocol.ts';
import { type LoadOptions, loadScenario } from '../../sim/scenario/load.ts';
import { parseLeniently } from '../../sim/scenario/spelling.ts';
import { toRawValue, treeFromRaw } from '../../sim/scenario/tree.ts';

/** A system of its own for each test, with what the loader has asked of it. */
function counting() {
  const asked: string[] = [];
  const system = defineSystem({
    name: 'own',
    roles: { peer: defineMachine({ start: () => null }) },
    configure() {
      asked.push('configure');
      return {};
    },
    membership: {
      populate() {
        asked.push('populate');
        return [{ role: 'peer', name: 'ana', host: null, boot: null }];
      },
    },
  }) as unknown as System;
  const systems = new Map([['own', system]]);
  const load = (lines: string, options: Partial<LoadOptions> = {}) =>
    loadScenario(`system: own\nduration: 1m\n${lines}`, { file: 'a', systems, ...options });
  return { asked, load };
}

describe('the loader', () => {
  const CRASH = 'faults: { at: 1s, crash: ana }';
  const PLAY = 'play: { controls: { size: { set: nodes, values: [ 2, 3 ] } } }';
  const checkSize = () => ({ expected: 'fewer', hint: '' });

  test.each<[string, string, Partial<LoadOptions>, string, readonly string[]]>([
    ['needs no processes if none is named', 'faults: { at: 1s, crash: any }', {}, 'configure', []],
    ['asks for the processes if one is named', CRASH, {}, 'configure populate', []],
    ['checks no names in a stored run', CRASH, { stored: true }, 'configure', []],
    ['checks no names after a contradiction', 'faults: { at: 2m, crash: bob }', {}, 'configure', ['faults.at']],
    ['plans nothing for a size that is refused', `nodes: 9\n${CRASH}`, { checkSize }, '', ['nodes']],
    ['reads nothing after a wrong edit', 'nodes: 0', { overrides: ['seed'] }, '', ['']],
    [
      'reads nothing after a missing graph',
      'nodes: 0\nconfig: { topology: { file: g } }',
      {},
      '',
      ['config.topology.file'],
    ],
    ['tries each position of a control', PLAY, {}, 'configure configure configure', []],
    ['tries them also with no edits', PLAY, { overrides: [] }, 'configure configure configure', []],
    ['tries no position after a mistake', `${PLAY}\nmeasure: { from: 2m }`, {}, 'configure', ['measure.from']],
  ])('%s', (_, lines, options, calls, paths) => {
    const { asked, load } = counting();
    const loaded = load(lines, options);
    expect([asked.join(' '), loaded.ok ? [] : loaded.problems.map(({ path }) => path)]).toEqual([calls, paths]);
  });

  test('reads a matrix once for all plans that have it, and again when its text changes', () => {
    const { load } = counting();
    const matrix = (delay: number, seed: number) => {
      const loaded = load(`network: { matrix: { file: m } }\ndata: { m: "1,2 ${delay}" }`, { seed });
      return loaded.ok && loaded.plan.network.distances;
    };
    const [first, second, other] = [matrix(7, 1), matrix(7, 2), matrix(0.0016, 2)];
    expect(first).toEqual({ kind: 'matrix', size: 2, delaysUs: Uint32Array.of(0, 7_000, 7_000, 0) });
    expect(second).toBe(first);
    expect(other).toEqual({ kind: 'matrix', size: 2, delaysUs: Uint32Array.of(0, 2, 2, 0) });
  });
});

test.each([
  [{ size: 8 }, { size: 8 }, 1],
  [{ size: 'eight' }, { size: 'eight' }, 1],
  [{ size: [] }, { size: [] }, 1],
  [{ size: 8, list: '8' }, { size: 8, list: '8' }, 1],
  [{ size: 8, mode: 'third' }, { size: 8, mode: 'third' }, 1],
  [{ size: '8' }, { size: 8 }, 2],
  [{ size: 8, mode: ' ONE ' }, { size: 8, mode: 'one' }, 2],
])('%j is read as %j, a second time only if it has another spelling', (written, meant, times) => {
  let count = 0;
  const shape = settings({ size: z.int(), list: z.array(z.int()).optional(), mode: z.enum(['one', 'two']).optional() });
  const schema = z.preprocess((value) => {
    count++;
    return value;
  }, shape);
  const { tree } = parseLeniently(schema, treeFromRaw(written));
  expect([toRawValue(tree), count]).toEqual([meant, times]);
});
