/** In a shipped scenario with one key misspelled or moved to another level, the hint leads back to the original. */
import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { systems } from '../../../../protocols/registry.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { isFull } from '../../../support/long.ts';

type Path = readonly (string | number)[];

const isMap = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
const valueAt = (value, path: Path) => path.reduce((each, key) => each?.[key], value);

/** Maps whose keys the author chooses, or that only `hunt` checks. */
const FREE =
  /^(participants|vary(\..*)?|hunt\.(vary|faults.*)|play\.(buttons|menu|controls|challenges)|.*\.(scale|expect|placement|at|set.*|start|solution))$/;

function listPaths(value, path: Path = []): Path[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => listPaths(item, [...path, index]));
  if (!isMap(value)) return [];
  return Object.keys(value).flatMap((key) => [
    ...(FREE.test(path.join('.')) ? [] : [[...path, key]]),
    ...listPaths(value[key], [...path, key]),
  ]);
}

const keys = readdirSync('scenarios', { recursive: true })
  .filter((file) => file.endsWith('.yaml') && !file.startsWith('studies'))
  .sort()
  .flatMap((file) => {
    // Through JSON, so that an alias is a copy.
    const json = JSON.stringify(parse(readFileSync(`scenarios/${file}`, 'utf8')));
    return listPaths(JSON.parse(json)).map((path) => ({ file, path, read: () => JSON.parse(json) }));
  });

/** The problems after a key got another path. A case is skipped if the key is valid there. */
function problemsAfter(scenario, from: Path, to: Path) {
  const [source, target] = [from, to].map((path) => valueAt(scenario, path.slice(0, -1)));
  fc.pre(isMap(target) && !(to.at(-1) in target) && !FREE.test(to.slice(0, -1).join('.')));
  target[to.at(-1)] = source[from.at(-1)];
  delete source[from.at(-1)];
  const loaded = loadScenario(stringify(scenario), { file: 'a.yaml', systems });
  fc.pre(!loaded.ok);
  return loaded.problems;
}

const TYPOS = [
  (key: string, i: number) => key.slice(0, i) + key.slice(i + 1),
  (key: string, i: number) => key.slice(0, i + 1) + key.slice(i),
  (key: string, i: number) => `${key.slice(0, i)}q${key.slice(i + 1)}`,
  (key: string, i: number) => key.slice(0, i) + key.slice(i + 1, i + 2) + key[i] + key.slice(i + 2),
];

const numRuns = isFull ? 400 : 30;
const anyKey = fc.noBias(fc.nat(keys.length - 1)).map((index) => keys[index]);

test('a misspelled key gets its original as a hint', async () => {
  await fc.assert(
    fc.property(anyKey, fc.constantFrom(...TYPOS), fc.nat(), ({ path, read }, misspell, position) => {
      const key = String(path.at(-1));
      // Another number is another key, and nothing is left of a key with one letter.
      fc.pre(key.length > 1 && !/\d/.test(key[position % key.length]));
      const wrong = [...path.slice(0, -1), misspell(key, position % key.length)];
      // These typos are valid keys: of a workload, and of the superpeers' settings.
      fc.pre({ peer: 'per', balancer: 'balance' }[key] !== wrong.at(-1));
      const problems = problemsAfter(read(), path, wrong);
      const hint = problems.find((problem) => problem.path === wrong.join('.'))?.hint;
      expect(hint ?? '', formatProblems(problems)).toContain(`"${key}"`);
    }),
    { numRuns },
  );
}, 300_000);

/** The map above that of a key, and the maps beside the key. */
function listOtherLevels(scenario, path: Path): Path[] {
  const parent = path.slice(0, -1);
  const beside = Object.keys(valueAt(scenario, parent)).filter((key) => key !== path.at(-1));
  const levels = [...(parent.length === 0 ? [] : [parent.slice(0, -1)]), ...beside.map((key) => [...parent, key])];
  return levels.filter((level) => isMap(valueAt(scenario, level)));
}

test('a key that is one level too high or too low gets a line with its original place', async () => {
  await fc.assert(
    fc.property(anyKey, fc.nat(), ({ path, read }, choice) => {
      const levels = listOtherLevels(read(), path);
      fc.pre(levels.length > 0);
      const wrong = [...levels[choice % levels.length], path.at(-1)];
      // The scenario, `hunt` and `churn` have their own `nodes`, so the key is not wrong there.
      fc.pre(!['nodes', 'hunt.nodes', 'churn.nodes'].includes(wrong.join('.')));
      const problems = problemsAfter(read(), path, wrong);
      const lines = problems.flatMap(
        ({ hint }) => /^did you mean (.*)\?$/.exec(hint)?.[1].split(/(?<=[}\]"]) or (?=\w+: |")/) ?? [],
      );
      // A line shows only the entry of a list that it is about.
      const shown = path.map((key) => (typeof key === 'number' ? 0 : key));
      const values = lines.map((line) => valueAt(parse(line), shown));
      expect(values, formatProblems(problems)).toContainEqual(valueAt(read(), path));
    }),
    { numRuns },
  );
}, 300_000);
