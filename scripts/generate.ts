// `npm run generate` renews all generated files. Each of them is the snapshot of a test, so this runs
// the tests that have snapshots, or those of them whose path contains an argument. With --check it
// writes nothing, and fails if a file is out of date.

import { spawnSync } from 'node:child_process';
import { listSnapshotTests } from './snapshot-tests.ts';

const filters = process.argv.slice(2).filter((arg) => arg !== '--check');
const tests = listSnapshotTests('test').filter(
  (file) => filters.length === 0 || filters.some((filter) => file.includes(filter)),
);

if (tests.length === 0) {
  console.error(`npm run generate: no test with a snapshot has "${filters.join('" or "')}" in its path`);
  process.exitCode = 2;
} else {
  const update = process.argv.includes('--check') ? [] : ['--update'];
  const args = ['scripts/test.ts', '--mode', 'all', ...tests, ...update];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
}
