/** Whatever stands in the file, loading ends soon, with a plan or with located problems, and never throws. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatProblems, type LoadResult, loadScenario } from '../../../sim/scenario/load.ts';
import { isFull } from '../../support/long.ts';
import { systems } from '../../support/systems/echo-system.ts';
import { wholeScenario, yamlOf } from './whole-scenario.ts';

function load(text: string): LoadResult {
  const loaded = loadScenario(text, { file: 'a.yaml', systems });
  if (loaded.ok) return loaded;
  const lines = text.split(/\n/);
  expect(loaded.problems.length).toBeGreaterThan(0);
  for (const { line, column, expected } of loaded.problems) {
    expect(line).toBeGreaterThanOrEqual(1);
    expect(line).toBeLessThanOrEqual(lines.length);
    expect(column).toBeGreaterThanOrEqual(1);
    expect(column).toBeLessThanOrEqual(lines[Number(line) - 1].length + 1);
    expect(expected).not.toMatch(/^Invalid|\[object|undefined/);
  }
  expect(formatProblems(loaded.problems, text)).toContain('a.yaml:');
  return loaded;
}

const PRELUDE = 'system: echo\nduration: 10m\n';

describe('files that try to use up the memory', () => {
  const complaint = (text: string) => {
    const loaded = load(text);
    return loaded.ok ? 'ok' : loaded.problems[0].expected;
  };

  test('a billion laughs', () => {
    const names = 'abcdefghij'.split('');
    const lines = names.map(
      (name, i) =>
        `${name}: &${name} [ ${
          i === 0
            ? 'lol'
            : Array(10)
                .fill(`*${names[i - 1]}`)
                .join(', ')
        } ]`,
    );
    expect(complaint(`${PRELUDE}config:\n  ${lines.join('\n  ')}\n`)).toBe(
      'with its aliases expanded the scenario has more than 100000 values',
    );
  });

  test('deep nesting, also through aliases', () => {
    const tooDeep = 'nested deeper than 48 levels';
    expect(complaint('['.repeat(60) + ']'.repeat(60))).toBe(tooDeep);
    const towers = Array.from({ length: 10 }, (_, i) => `t${i}: &t${i} [[[[[[ ${i === 0 ? 1 : `*t${i - 1}`} ]]]]]]`);
    expect(complaint(PRELUDE + towers.join('\n'))).toBe(tooDeep);
  });

  test.runIf(isFull)('long texts, and many aliases', () => {
    expect(complaint(`# ${'x'.repeat(2_000_000)}`)).toBe(
      'a scenario has at most 1 MiB of text, this one has 2000002 characters',
    );
    expect(complaint(`${PRELUDE}config: [ &a x, ${'*a, '.repeat(150_000)} ]`)).toMatch(/more than 100000 values/);
  });

  test.runIf(isFull)('a file just within the bounds is read', () => {
    const values = Array.from({ length: 20_000 }, (_, i) => `${i}us`).join(', ');
    const loaded = load(`${PRELUDE}network: { latency: { empirical: [ ${values} ] } }`);
    expect(loaded.ok && loaded.plan.network.latency).toMatchObject({ kind: 'empirical', valuesUs: { length: 20_000 } });
  });
});

/** All in the long tests. */
const fewer = (runs: number) => (isFull ? runs : Math.ceil(runs / 20));

describe('at random', () => {
  const good = `# Shows: all.\n${yamlOf(wholeScenario)}\n`;

  test('the scenario that is changed below is a good one', () => {
    expect(load(good).ok).toBe(true);
  });

  test('a character removed, added, or changed', async () => {
    const edit = fc.record({
      at: fc.nat(good.length),
      length: fc.nat(3),
      put: fc.oneof(
        fc.constantFrom(
          '',
          ':',
          ' ',
          '\n',
          '\t',
          '{',
          '}',
          '[',
          ']',
          ',',
          '"',
          "'",
          '&a ',
          '*a',
          '!x ',
          '- ',
          '# ',
          '|',
          '%',
          '0',
          'n',
        ),
        fc.string({ maxLength: 3 }),
      ),
    });
    await fc.assert(
      fc.property(fc.array(edit, { minLength: 1, maxLength: 3 }), (edits) => {
        let text = good;
        for (const { at, length, put } of edits) text = text.slice(0, at) + put + text.slice(at + length);
        load(text);
      }),
      { numRuns: fewer(300) },
    );
  });

  test('a line removed, repeated, or moved', async () => {
    const lines = good.split('\n');
    await fc.assert(
      fc.property(fc.nat(lines.length - 1), fc.nat(lines.length - 1), fc.nat(2), (from, to, copies) => {
        const rest = lines.toSpliced(from, 1);
        load(rest.toSpliced(to, 0, ...Array(copies).fill(lines[from])).join('\n'));
      }),
      { numRuns: fewer(200) },
    );
  });

  test('any value under any key', async () => {
    const keys = Object.keys(wholeScenario);
    const json = fc.jsonValue({ maxDepth: 3 });
    await fc.assert(
      fc.property(fc.constantFrom(...keys), json, (key, value) => {
        load(yamlOf({ ...wholeScenario, [key]: value }));
      }),
      { numRuns: fewer(300) },
    );
  });

  test('any value in place of any part', async () => {
    const words = fc.constantFrom<unknown>(
      null,
      0,
      -1,
      1e300,
      '',
      'all',
      '5s',
      '1%',
      '5/s',
      [],
      {},
      [[]],
      { '': 1 },
      true,
      'any 9',
      { nodes: 'rest' },
    );
    await fc.assert(
      fc.property(
        fc.array(fc.nat(20), { maxLength: 5 }),
        fc.oneof(words, fc.jsonValue({ maxDepth: 2 })),
        (steps, value) => {
          load(yamlOf(replaced(wholeScenario, steps, value)));
        },
      ),
      { numRuns: fewer(500) },
    );
  });

  test('any text', async () => {
    await fc.assert(
      fc.property(
        fc.string({
          maxLength: 200,
          unit: fc.oneof(fc.nat(127), fc.nat(0xffff)).map((code) => String.fromCharCode(code)),
        }),
        (text) => void load(text),
      ),
      { numRuns: fewer(300) },
    );
  });
});

/** The value with one part replaced: the steps choose a child by its number, as far down as there are children. */
function replaced(value: unknown, [step, ...rest]: readonly number[], put: unknown): unknown {
  if (step === undefined || typeof value !== 'object' || value === null) return put;
  const entries = Object.entries(value);
  if (entries.length === 0) return put;
  const chosen = step % entries.length;
  const children = entries.map(
    ([key, child], index) => [key, index === chosen ? replaced(child, rest, put) : child] as const,
  );
  return Array.isArray(value) ? children.map(([, child]) => child) : Object.fromEntries(children);
}
