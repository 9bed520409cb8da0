/** A study whose threads run out of memory, in a process with a small heap. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../../../support/cli/as-process.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';

const folder = temporaryFolder();
writeFiles(folder, {
  'ring.yaml': 'system: chord\nduration: 10ms\n',
  'sizes.yaml': 'study: Sizes\nscenario: ring.yaml\nvary: { nodes: [4, 30000] }\nrepeat: 1\nmeasure: members\n',
});

const study = (out: string, heapMiB: number) =>
  simProcess(
    ['study', 'sizes.yaml', '--workers', '1', '--quiet', '--out', out],
    () => {},
    `--max-old-space-size=${heapMiB}`,
    folder,
  );
const read = (out: string) =>
  ['journal.ndjson', 'results.csv', 'runs.parquet', 'report.html'].map((name) =>
    readFileSync(join(folder, out, name), 'latin1'),
  );

test('a study that is repeated with more memory equals one that had enough from the start', async () => {
  const first = await study('twice', 64);
  expect(first.code).toBe(4);
  expect(first.out).toMatch(/1 run could not finish \(nodes 30000\)/);
  expect(read('twice')[0]).not.toContain('30000');
  const [again, once] = [await study('twice', 2048), await study('once', 2048)];
  expect([again.code, again.out]).toEqual([0, once.out]);
  expect(read('twice')).toEqual(read('once'));
});
