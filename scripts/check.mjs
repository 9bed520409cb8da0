// `npm run check [NAME ...]`: runs the static checks, or those that are named, also after one has failed.
// Prints the output of a check only if it failed, and how to correct it.

import { spawnSync } from 'node:child_process';

const FOLDERS = 'sim protocols extensions lib player loader cli tui test bench scripts';

const CHECKS = [
  { name: 'format', command: 'biome check --linter-enabled=false', remedy: 'npm run format corrects it' },
  { name: 'lint', command: 'biome lint --error-on-warnings', remedy: 'each message says what to write instead' },
  { name: 'types', command: 'npm run --silent types', remedy: 'npm run types shows it again' },
  { name: 'imports', command: `depcruise --output-type err-long ${FOLDERS}`, remedy: 'each rule gives its reason' },
];

const names = CHECKS.map(({ name }) => name);
const wanted = process.argv.length > 2 ? process.argv.slice(2) : names;
const unknown = wanted.find((name) => !names.includes(name));
if (unknown !== undefined) {
  console.error(`npm run check: expected some of ${names.join(', ')}, found "${unknown}"`);
  process.exit(2);
}

let failures = 0;
for (const { name, command, remedy } of CHECKS.filter(({ name }) => wanted.includes(name))) {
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
