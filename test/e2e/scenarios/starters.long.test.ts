/** The starter files survive the edits that a new user makes first, and the commands in their heads work. */
import { describe, expect, test } from 'vitest';
import { loadStudy } from '../../../cli/study/load.ts';
import { STARTERS } from '../../../platform/load/starters.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { command, scenario, systems } from '../../support/cli/commands.ts';
import { inShell, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { isFull } from '../../support/long.ts';
import { runOnce } from '../../support/sim/tools.ts';

const NAMES = Object.keys(STARTERS);

/** A key or a list entry that is commented out. */
const COMMENTED = /^( *)# ((?:- |[a-z]\w*: ).*)$/;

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

  test('a study accepts the paths and the metrics that its comments name', async () => {
    const vary = splitWords(/^# Sweep: (.*)\n# Any path can vary: (.*)/m.exec(text).slice(1).join(' ')).filter((word) =>
      word.includes('='),
    );
    const measure = /^ {2}metrics: .* # also: (.*)/m.exec(text)[1].split(', ');
    for (const factor of vary) {
      const request = { file: `start/${name}`, vary: [factor], measure };
      const load = async (shell) => {
        expect((await loadStudy(request, shell)).study.cells).toHaveLength(factor.split(',').length);
        return 0;
      };
      await inShell(load, { systems });
    }
  });
});
