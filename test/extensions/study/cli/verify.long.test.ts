import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { codeHash } from '../../../../cli/cores/code-hash.ts';
import type { JournalLine } from '../../../../extensions/study/cli/journal.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { executeTask, PlanCache } from '../../../../extensions/study/run.ts';
import { systems } from '../../../../protocols/registry.ts';
import { ownGreeters } from '../../../cli/own-greeters.ts';
import { copiedFolder } from '../../../cli/transcript.ts';
import { type Setting, temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { replace, writeFiles } from '../../../support/cli/outside.ts';
import { outputOf, sim } from '../../support/shell.ts';
import { SCENARIO, studyWith } from '../studies.ts';

const STUDY = 'study: Do more greeters answer better?\nscenario: greet.yaml\nvary: { nodes: [3, 4] }\nrepeat: 2\n';
const env = copiedFolder({ ...ownGreeters, 'few.yaml': STUDY });
const setting: Setting = { env, systems: new Map() };
const journalIn = (out: string) => join(env.INIT_CWD, out, 'journal.ndjson');

test('`verify --sample` finds altered entries in the journal of a study that ran in worker threads', async () => {
  const { code, err } = await sim(['study', 'few.yaml', '--out', 'threads', '--workers', '1'], setting);
  expect(code).toBe(0);
  expect(err).toMatch(/^\[#{24}\] 4 of 4 runs, [\d,.]+\/s\nthreads\/report\.html has/);
  const lines = readFileSync(journalIn('threads'), 'utf8').trimEnd().split('\n');
  const [first, second, ...rest] = lines.map((line) => JSON.parse(line) as JournalLine);
  const forged = [{ ...first, values: { a: 1 } }, { ...second, code: 'old', fingerprint: 'another' }, ...rest];
  writeFileSync(journalIn('threads'), forged.map((line) => `${JSON.stringify(line)}\n`).join(''));
  expect(await sim(['verify', 'threads', '--sample', '9'], setting)).toEqual({
    code: 3,
    out: expect.stringMatching(
      /^DIFFERENT: seed 1, .*nodes=3.*\nNot checked: 1 run of code that this version cannot repeat.\n3 of 4 runs repeated: 1 difference.\n$/,
    ),
    err: '',
  });
});

describe('`verify` with several studies', () => {
  const env = { INIT_CWD: temporaryFolder() };

  test('fails if one study differs, and reports runs of an unknown version as not checked', async () => {
    replace(os, 'availableParallelism', () => () => 1);
    const code = await codeHash(null);
    const plans = new PlanCache(SCENARIO, systems);
    const [one, two, three, four] = new Results(studyWith('set: { duration: 1s, nodes: 2 }\nrepeat: 4'))
      .missing()
      .map((task) => ({ code, ...executeTask(task, plans) }));
    const lines = [
      { ...one, values: {} },
      { ...two, code: 'old', fingerprint: 'another' },
      { ...three, code: 'old', fingerprint: 'another' },
      four,
    ];
    writeFiles(env.INIT_CWD, {
      'good/scenario.yaml': SCENARIO,
      'good/journal.ndjson': `${JSON.stringify(four)}\n`,
      'odd/scenario.yaml': SCENARIO,
      'odd/journal.ndjson': lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
    });
    expect(await outputOf('verify good odd --sample 4', { env, systems })).toMatchInlineSnapshot(`
    "1 of 1 run repeated: no difference.
    DIFFERENT: seed 1, duration=1s, nodes=2
    Not checked: 2 runs of code that this version cannot repeat.
    2 of 4 runs repeated: 1 difference.
    [exit 3]"
  `);
  });
});

test('a study of release 0.20.0 is repeated with its former readings of data files that are refused now', async () => {
  const stored = (name: string) => readFileSync(new URL(`testdata/earlier-guesses/${name}`, import.meta.url));
  const folder = join(env.INIT_CWD, 'earlier');
  mkdirSync(folder);
  writeFiles(folder, {
    'journal.ndjson': gunzipSync(stored('journal.ndjson.gz')),
    'scenario.yaml': stored('scenario.yaml'),
  });
  const { out, err } = await sim(['verify', 'earlier', '--sample', '2'], { systems, env });
  // A later fix may change the runs, which are then not checked.
  expect(out, err).toMatch(/2 of 4 runs repeated: no difference|Not checked: 2 runs/);
});
