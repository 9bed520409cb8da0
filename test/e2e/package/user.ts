/** A user's shell, for tests that install and run Peerscope as people do. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, inject } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { eventually } from '../../support/eventually.ts';
import { root } from '../../support/repository.ts';

/** Without what npm and Vitest set, and without the tools of this repository. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|VITEST|NODE_ENV|INIT_CWD|PEERSCOPE)/.test(name)),
  ),
  PATH: [dirname(process.execPath), ...(process.env.PATH ?? '').split(delimiter)]
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
  NO_COLOR: '1',
  // If the command is missing, npx must not download a stranger's package of the same name.
  npm_config_yes: 'false',
};

function start(folder: string, line: string, detached = false) {
  const child = spawn(line, { cwd: folder, env, shell: true, detached, stdio: ['ignore', 'pipe', 'pipe'] });
  const command = { child, printed: '', closed: once(child, 'close') };
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => {
      command.printed += text;
    });
  return command;
}

/** Types a command line, and checks its exit code. @returns all that it printed. */
export async function type(
  folder: string,
  line: string,
  expectedCode: number | readonly number[] = 0,
): Promise<string> {
  const command = start(folder, line);
  const [code] = await command.closed;
  expect(code, `${line}\n${command.printed}`).toBeOneOf([expectedCode].flat());
  return command.printed;
}

/** Starts a command that runs until Ctrl-C, waits until it prints `ready`, uses it, and stops it. */
export async function whileRunning(
  folder: string,
  line: string,
  ready: RegExp,
  use: (match: readonly string[]) => Promise<unknown>,
): Promise<void> {
  const command = start(folder, line, true);
  const isRunning = () => command.child.exitCode === null;
  try {
    await eventually(line, () => ready.test(command.printed) || !isRunning());
    expect(command.printed).toMatch(ready);
    await use(ready.exec(command.printed) ?? []);
  } finally {
    // As a terminal does, to the whole process group.
    if (isRunning()) process.kill(-Number(command.child.pid), 'SIGINT');
    await command.closed;
  }
}

/** Clones this repository, and commits in the clone what is not committed here yet. Nothing is installed. */
export async function cloneInto(folder: string): Promise<void> {
  await type(root, `git clone --quiet . "${folder}"`);
  await type(folder, 'git rm -r --quiet .');
  const files = (await type(root, 'git ls-files -z --cached --others --exclude-standard')).split('\0').slice(0, -1);
  for (const file of files.filter((name) => existsSync(join(root, name)))) cpSync(join(root, file), join(folder, file));
  await type(folder, 'git add --all');
  await type(folder, 'git -c user.name=Test -c user.email=test@localhost commit --quiet --allow-empty -m Changes');
}

/** Writes the packed package into a folder: the file that `.ci/run` made, or one from a fresh clone. */
export async function packInto(folder: string): Promise<void> {
  const packed = process.env.PEERSCOPE_PACKAGE ?? (await packOnce());
  cpSync(packed, join(folder, basename(packed)));
}

/** The first worker that asks packs, and the others wait for it. @returns the file. */
async function packOnce(): Promise<string> {
  const [source, done] = ['source', 'done'].map((name) => join(inject('runFolder'), name));
  const isFirst = mkdirSync(source, { recursive: true }) !== undefined;
  if (isFirst)
    await cloneInto(source)
      // Packing must leave the clone as it was.
      .then(() => type(source, 'npm pack && git diff --exit-code'))
      .finally(() => writeFileSync(done, ''));
  // The time limit of the test ends this.
  while (!existsSync(done)) await setTimeout(100);
  return join(source, `peerscope-${packageJson.version}.tgz`);
}

/** Every report has one. Its exit code says whether the expectations hold. */
export const FINGERPRINT = /\b[0-9a-f]{16}\b/;
