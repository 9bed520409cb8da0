import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readJournals } from '../../../../extensions/study/cli/journal.ts';
import { systems } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { needs } from '../../../support/needs.ts';
import { sim } from '../../support/shell.ts';

const folder = temporaryFolder();
const file = join(folder, 'my ring.yaml');
writeFileSync(
  file,
  `system: chord
nodes: 8
duration: 20s
workload: { lookup: { rate: 4/s, until: 5s } }
measure: { metrics: path length }
expect: [{ ideal ring: eventually within 12s of the start }]`,
);

test.each([
  ['an override', ['--set', 'nodes=12']],
  ['a duration too short for an expectation', ['--set', 'duration=10s']],
  ['its own measures', ['--measure', 'members', '--measure', 'path length']],
])('a study of one cell with %s names its extreme runs, and a command that plays one', async (name, options) => {
  needs('a POSIX system');
  const out = join(folder, name);
  const study = await sim(['study', file, ...options, '--repeat', '4', '--workers', '1', '--out', out], { systems });
  expect(study.err).toContain('report.html');
  const runs = readJournals([out], {}).toSorted((a, b) => a.values['path length mean'] - b.values['path length mean']);
  expect(study.out).toMatch(RegExp(`path length.*seed ${runs[0].seed}\\).*seed ${runs[3].seed}\\)`));
  const [, command] = /npm run sim -- (.*--seed.*)/.exec(study.out);
  const words = execFileSync('sh', ['-c', `printf '%s\\n' ${command}`], { encoding: 'utf8' })
    .trim()
    .split('\n');
  expect((await sim([...words, '--json'], { systems })).out).toContain(runs[3].fingerprint);
});
