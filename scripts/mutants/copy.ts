/** Copies of the project's last commit, in the system's temporary folder. Only they get mutants. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, realpathSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/** If the tests print nothing for this long, one of them runs for ever. */
const SILENCE_MS = 180_000;

export interface Outcome {
  readonly status: 'passed' | 'failed' | 'time-out';
  readonly output: string;
}

export function copyProject(root: string): string {
  const copy = mkdtempSync(join(realpathSync(tmpdir()), 'peerscope-mutants-'));
  execFileSync('git', ['clone', '--quiet', root, copy]);
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  return copy;
}

/** Vitest's mode: all tests, with `--short` those of `npm run test:short`, and with `--ci` those of `.ci/run`. */
export const MODE = process.argv.includes('--short') ? 'short' : process.argv.includes('--ci') ? 'ci' : 'all';

export function runTests(
  copy: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  silenceMs = SILENCE_MS,
): Promise<Outcome> {
  const vitest = join(copy, 'node_modules/vitest/vitest.mjs');
  const child = spawn(
    process.execPath,
    [vitest, 'run', `--mode=${MODE}`, '--config=scripts/mutants/vitest.config.ts', ...args],
    {
      cwd: copy,
      env: { ...process.env, ...env },
      // Makes a group of all processes that the tests start, so that all can be ended.
      detached: true,
    },
  );
  return new Promise((resolve) => {
    let output = '';
    let isStopped = false;
    const stop = (): void => {
      isStopped = true;
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    };
    process.prependListener('exit', stop);
    let timer = setTimeout(stop, silenceMs);
    const listen = (text: string): void => {
      output += text;
      clearTimeout(timer);
      timer = setTimeout(stop, silenceMs);
    };
    child.stdout.setEncoding('utf8').on('data', listen);
    child.stderr.setEncoding('utf8').on('data', listen);
    child.on('close', (code) => {
      clearTimeout(timer);
      process.off('exit', stop);
      resolve({
        status: isStopped ? 'time-out' : code === 0 ? 'passed' : 'failed',
        output: stripVTControlCharacters(output),
      });
    });
  });
}
