/** Which files each command of `test/README.md` runs. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import configure from '../../../vitest.config.ts';

function listFiles(mode: string, ...args: string[]): string[] {
  const { argv } = process;
  process.argv = ['node', 'vitest', 'run', ...args];
  try {
    return configure({ mode }).test.projects.flatMap((project) => project.test.include);
  } finally {
    process.argv = argv;
  }
}

test("`npm test` runs the guarantees of all five systems and the README's scenario, but not the web UI", () => {
  const files = listFiles('test', '--maxWorkers', '1');
  expect(files.filter((file) => file.endsWith('/guarantees.test.ts'))).toHaveLength(5);
  expect(files).toContain('test/e2e/scenarios/chord-churn.test.ts');
  expect(files.filter((file) => file.startsWith('test/web/'))).toEqual([]);
});

test.each(['test/web', '-t title'])('`npm test -- %s` filters all short tests, and not only the core tests', (args) => {
  expect(listFiles('test', ...args.split(' '))).toEqual(listFiles('short'));
});

test('`.ci/run` runs each test file except *.full.test.ts, and so do `npm test` and `test:long` together', () => {
  const expected = readdirSync('test', { recursive: true, encoding: 'utf8' })
    .map((name) => `test/${name.replaceAll('\\', '/')}`)
    .filter((file) => /(?<!\.full)\.test\.tsx?$/.test(file) && !file.includes('/projects/'));
  expect(new Set(listFiles('ci'))).toEqual(new Set(expected));
  expect(new Set([...listFiles('test'), ...listFiles('long')])).toEqual(new Set(expected));
});
