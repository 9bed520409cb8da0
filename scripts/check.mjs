// `npm run check`: runs all checks except the tests, also after one has failed.
// Prints the output of a check only if it failed, and how to correct it.

import { spawnSync } from 'node:child_process';

const checks = [
  { name: 'format', command: 'biome check --linter-enabled=false', remedy: 'npm run format corrects it' },
  { name: 'lint', command: 'biome lint --error-on-warnings', remedy: 'each message says what to write instead' },
  { name: 'types', command: 'npm run --silent types', remedy: 'npm run types shows it again' },
  { name: 'imports', command: 'npm run --silent imports', remedy: 'each rule gives its reason' },
  { name: 'schema', command: 'npm run --silent schema -- --check', remedy: 'npm run schema updates the file' },
];

let failures = 0;
for (const { name, command, remedy } of checks) {
  const started = performance.now();
  // A shell finds the commands in node_modules/.bin on every system: npm adds it to the path.
  const { status, stdout, stderr } = spawnSync(command, {
    shell: true,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  if (status === 0) {
    console.log(`ok      ${name} (${seconds} s)`);
  } else {
    failures += 1;
    console.log(`${stdout}${stderr}`.trim());
    console.log(`failed  ${name} (${seconds} s): ${remedy}`);
  }
}
process.exitCode = failures === 0 ? 0 : 1;
