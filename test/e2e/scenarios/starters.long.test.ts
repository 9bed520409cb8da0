/** The starter files survive the edits that a new user makes first, and their sweeps show the laws of their systems. */
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadStudy } from '../../../extensions/study/cli/load.ts';
import { STARTERS } from '../../../loader/starters.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { command, inShell, withShell } from '../../extensions/support/shell.ts';
import { runStudy } from '../../extensions/support/study.ts';
import { scenario, systems } from '../../support/cli/commands.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { isFull } from '../../support/long.ts';
import { runOnce } from '../../support/sim/tools.ts';
import { LAWS } from './starter-laws.ts';

const NAMES = Object.keys(STARTERS);

/** A key or a list entry that is commented out. */
const COMMENTED = /^( *)# ((?:- |[a-z]\w*: ).*)$/;

const ORDINARY_VALUES = { latency: '100ms', loss: '5%', numFiles: 15, filesPerNode: 15 };

const splitWords = (line: string) => Array.from(line.matchAll(/"(.*?)"|\S+/g), ([word, quoted]) => quoted ?? word);

/** The description and the text of each edit. */
function listEdits(text: string): readonly (readonly [string, string])[] {
  const commented = text.split('\n').filter((line) => COMMENTED.test(line));
  const resize = (nodes: number, seed: number) =>
    text.replace(/^nodes: \d+/m, `nodes: ${nodes}`).replace(/^seed: 1/m, `seed: ${seed}`);
  return [
    ['without its faults', text.replace(/^ {2}- .* crash: .*\n/gm, '')],
    ...commented.map((line) => [`with ${line}`, text.replace(line, line.replace(COMMENTED, '$1$2'))] as const),
    ...[5, 8, 12, 30, 50].flatMap((nodes) =>
      [2, 3].map((seed) => [`with ${nodes} nodes and the seed ${seed}`, resize(nodes, seed)] as const),
    ),
    ...Object.entries(ORDINARY_VALUES).flatMap(([key, value]) => {
      const edited = text.replace(new RegExp(`^( +${key}): \\S+`, 'm'), `$1: ${value}`);
      return edited === text ? [] : [[`with ${key}: ${value}`, edited] as const];
    }),
  ];
}

test('each built-in system has a starter', () => {
  expect(NAMES.toSorted()).toEqual([...systems.keys()].sort());
});

describe.each(NAMES)('the starter of %s', (name) => {
  const text = scenario(`start/${name}.yaml`);
  const setting = { env: { INIT_CWD: temporaryFolder() } };

  function run(edited: string) {
    const { expectations, warningDetails = [] } = runOnce(systems.get(name), edited).json;
    const failed = expectations
      .filter(({ result }) => result !== 'passed')
      .map((each) => `${each.text}: ${each.finding}`);
    return { failed, warnings: warningDetails.map(({ kind }) => kind) };
  }

  test('has at most 45 lines, and passes without a warning', () => {
    expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(45);
    expect(run(text)).toMatchObject({ failed: [], warnings: [] });
  });

  const edits = listEdits(text);
  const advertised = splitWords(/^# Sweep: .*\n# Any path can vary: .*/m.exec(text)[0]).filter((word) =>
    word.includes('='),
  );

  test.each(edits)('is valid %s', (_, edited) => {
    expect(edited).not.toBe(text);
    expect(loadScenario(edited, { file: name, systems })).toMatchObject({ ok: true });
  });

  // A run takes about a second, so `.ci/run` has one edit of each starter.
  test.each(isFull ? edits : [edits[NAMES.indexOf(name)]])('passes %s', (_, edited) => {
    expect(run(edited).failed).toEqual([]);
  });

  test.runIf(isFull)(
    'the commands that `new` prints run its copy',
    async () => {
      const { out } = await command(['new', 'my own.yaml', '--starter', name], setting);
      const [once, sweep] = Array.from(out.matchAll(/^ {2}npm run sim -- (.*)$/gm), ([, line]) => splitWords(line));
      expect(await command(once, setting)).toMatchObject({ code: 0, out: expect.stringContaining('my own.yaml: ') });
      const studied = await command([...sweep, '--json'], setting);
      expect(studied.code).toBe(0);
      const measures = JSON.parse(studied.out).cells.flatMap((cell) => cell.measures);
      expect(measures.map((each) => each.name)).toContainEqual(expect.stringMatching(/^time until /));
      expect(measures.filter(({ mean }) => !Number.isFinite(mean))).toEqual([]);
    },
    300_000,
  );

  test('advertises at least five runs, since fewer miss many real changes', () => {
    expect(Number(/--repeat (\d+)/.exec(text)[1])).toBeGreaterThanOrEqual(5);
  });

  test.each(advertised)('has a law for %s, in a metric that a study reports unasked', async (sweep) => {
    const { result } = await withShell((shell) => loadStudy({ file: `start/${name}`, vary: [sweep] }, shell), {
      systems,
    });
    const [, metric] = LAWS[name].find(([each]) => each === sweep) ?? [];
    const reported = result.study.measures.flatMap((each) => [each.name, each.metric?.name]).filter(Boolean);
    expect(reported).toContain(metric);
  });

  for (const [sweep, metric, effect, reason, study] of isFull ? LAWS[name] : LAWS[name].slice(0, 1))
    test(`shows its law in ${metric} for ${sweep}: ${reason}`, () => {
      const [path, list] = sweep.split('=');
      const levels = parse(`[${list}]`);
      const results = runStudy(systems.get(name), text, {
        vary: { [path]: [levels[0], levels.at(-1)] },
        set: { expect: null, 'cool-down': '16s', ...study?.set },
        repeat: study?.repeat ?? (isFull ? 2 : 1),
        measure: metric,
      });
      const [first, last] = results.cells().map(({ estimates }) => estimates[0].mean ?? Number.NaN);
      expect(effect.measure(first, last), `${first} → ${last}`).toBeGreaterThanOrEqual(effect.least);
      expect(effect.measure(first, last), `${first} → ${last}`).toBeLessThanOrEqual(effect.most);
    }, 120_000);

  test('a study accepts the paths and the metrics that its comments name', async () => {
    const measure = /^ {2}metrics: .* # also: (.*)/m.exec(text)[1].split(', ');
    for (const factor of advertised) {
      const request = { file: `start/${name}`, vary: [factor], measure };
      const load = async (shell) => {
        expect((await loadStudy(request, shell)).study.cells).toHaveLength(factor.split(',').length);
        return 0;
      };
      await inShell(load, { systems });
    }
  });
});
