/**
 * Measures one whole command, with all its threads and the child processes that it waits for.
 * The processor time of esbuild's process shows only in the wall time. Needs Linux with GNU time
 * and util-linux (`taskset`, `script`).
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { ENV, type Installation } from './installation.ts';

/** One measurement of one program. */
export interface Sample {
  /** By the name of the metric, which includes its unit. */
  readonly metrics: Readonly<Record<string, number>>;
  /** Identifies what was computed, such as a fingerprint. Only equal work can be compared. */
  readonly work: string;
}

/** Where a command runs. */
export interface Setup {
  readonly installation: Installation;
  /** In the notation of `taskset`: `0`, or `0,1`. */
  readonly cores: string;
  /** An empty folder, which is removed afterwards. */
  readonly scratch: string;
}

export interface Measured {
  readonly metrics: Sample['metrics'];
  readonly stdout: string;
  readonly code: number;
  /** When each part of the standard output arrived. */
  readonly chunks: readonly { readonly ms: number; readonly text: string }[];
}

/** Exit code 1 is a result: an expectation failed, or a hunt found something. */
const RESULT_CODES = [0, 1];

/** @param onTerminal gives the command a pseudo-terminal of 120×40 characters. */
export async function measureCommand(args: readonly string[], setup: Setup, onTerminal = false): Promise<Measured> {
  const { installation, cores, scratch } = setup;
  const usage = join(scratch, 'usage');
  const command = [...installation.command, ...args];
  const timed = ['taskset', '-c', cores, 'time', '--quiet', '--format=%U %S %e %M', `--output=${usage}`, ...command];
  const [file, ...rest] = onTerminal ? wrapInTerminal(timed) : timed;
  const child = spawn(file, rest, { cwd: installation.folder, env: { ...ENV, TERM: 'xterm-256color' } });
  const chunks: Measured['chunks'][number][] = [];
  child.stdout.setEncoding('utf8').on('data', (part: string) => chunks.push({ ms: performance.now(), text: part }));
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  const stdout = chunks.map((chunk) => chunk.text).join('');
  if (!RESULT_CODES.includes(code) || stdout === '')
    throw new Error(`${command.join(' ')} ended with exit code ${code}\n${(stderr || stdout).slice(-500)}`);
  const [user, system, wall, kib] = readFileSync(usage, 'utf8').split(' ').map(Number);
  return { metrics: { 'processor s': user + system, 'wall s': wall, MiB: kib / 1024 }, stdout, code, chunks };
}

function wrapInTerminal(command: readonly string[]): readonly string[] {
  const quoted = command.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
  return ['script', '--quiet', '--return', '--command', `stty cols 120 rows 40; exec ${quoted}`, '/dev/null'];
}
