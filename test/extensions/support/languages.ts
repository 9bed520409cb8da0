// Tests of programs in Python and Go are skipped where the language is missing, with a line that says so.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import type { Exit, Program } from '../../../extensions/hosted/program.ts';

const known = new Map<string, boolean>();

function isInstalled(language: string, command: string, flag: string, oldestMinor: number): boolean {
  if (!known.has(language)) {
    const minor = /\d\.(\d+)/.exec(spawnSync(command, [flag], { encoding: 'utf8' }).stdout ?? '')?.[1];
    known.set(language, Number(minor) >= oldestMinor);
    if (!known.get(language)) console.warn(`SKIPPED: tests that need ${language}, which is not installed`);
  }
  return known.get(language)!;
}

export const hasPython = () =>
  process.platform !== 'win32' &&
  isInstalled('Python 3.9 or newer', process.env.PEERSCOPE_PYTHON || 'python3', '-V', 9);

export const hasGo = () => isInstalled('Go 1.24 or newer', 'go', 'version', 24);

/** Until the test ends. Vitest would restore it only after it has loaded the next file. */
export function setEnv(name: string, value: string): void {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** A folder with these files, until the test ends. */
export function writeProject(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'peerscope-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

export interface Transcript {
  /** Each line of stdout after its time in milliseconds, such as `100 pong`. */
  readonly lines: string[];
  readonly log: string[];
  exit: Exit | null;
}

/** Runs a process for some seconds of virtual time. It gets an input each 100 ms. */
export function drive(program: Program, inputs: readonly string[] = [], { seed = 1, seconds = 10 } = {}): Transcript {
  const node = program.start({ name: 'n1', seed });
  const transcript: Transcript = { lines: [], log: [], exit: null };
  const pending = inputs.map((line, index) => ({ line, atUs: (index + 1) * 100_000 }));
  try {
    for (let wakeUs = 0; transcript.exit === null;) {
      const input = pending.length > 0 && pending[0].atUs <= wakeUs ? pending.shift() : undefined;
      const atUs = input?.atUs ?? wakeUs;
      if (atUs > seconds * 1e6) break;
      const output = node.step(atUs, input?.line ?? null, 0);
      transcript.lines.push(...output.lines.map((line) => `${Math.floor(atUs / 1000)} ${line}`));
      transcript.log.push(...output.log);
      transcript.exit = output.exit;
      wakeUs = output.wakeUs ?? Number.POSITIVE_INFINITY;
    }
  } finally {
    node.stop();
  }
  return transcript;
}
