/** Which files each command of `test/README.md` runs. Vitest itself lists them. */
import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { chooseTests } from '../../../scripts/test-selection.ts';

const FILES = globSync('test/**/*.test.{ts,tsx}', { exclude: ['**/node_modules'] })
  .map((file) => file.replaceAll('\\', '/'))
  .sort();

/** What `npm test -- ARGS` runs. */
function listFiles(...args: string[]): string[] {
  const command = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', ...chooseTests(args), ...args];
  const printed = execFileSync(process.execPath, command, { encoding: 'utf8' });
  return printed.match(/test\/.*/g).sort();
}

test("`npm test` runs the guarantees of all five systems and the README's scenario, but not the web UI", () => {
  const files = listFiles('--maxWorkers', '1');
  expect(files.filter((file) => file.endsWith('/guarantees.test.ts'))).toHaveLength(5);
  expect(files).toContain('test/e2e/scenarios/chord-churn.test.ts');
  expect(files.filter((file) => /^test\/extensions\/|\.(long|full)\./.test(file))).toEqual([]);
});

test.each(['test/', '-t title'])(
  '`npm test -- %s` selects from all short tests, and not only from the core',
  (args) => {
    expect(listFiles(...args.split(' '))).toEqual(FILES.filter((file) => !/\.(long|full)\.test\./.test(file)));
  },
);

test('`.ci/run` runs each test file once, except *.full.test.ts', () => {
  expect(listFiles('--mode', 'ci')).toEqual(FILES.filter((file) => !file.includes('.full.test.')));
});

test('`npm run test:all` runs each test file once', () => {
  expect(listFiles('--mode', 'all')).toEqual(FILES);
});
