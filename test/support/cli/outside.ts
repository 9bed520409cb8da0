/** For what a test cannot bring about on a real machine: a busy mount point, a small heap, a wait of ten seconds. */
import fs, { mkdirSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Shell } from '../../../cli/shell/shell.ts';
import { inShell, type Setting } from './fake-shell.ts';

/** Replaces a function of one of Node's modules until the test ends. @param module its default export. */
export function replace<Module, Name extends keyof Module>(
  module: Module,
  name: Name,
  by: (real: Module[Name]) => (...args: never[]) => unknown,
): void {
  const real = module[name];
  const set = (value: unknown) => {
    module[name] = value as Module[Name];
    syncBuiltinESMExports();
  };
  set(by(real));
  onTestFinished(() => set(real));
}

/** A function that fails as the operating system does. */
export const failing = (code: string) => (): never => {
  throw Object.assign(new Error(`error ${code}`), { code });
};

export function writeFiles(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

/** What a part of a command returns and prints. */
export async function withShell<T>(act: (shell: Shell) => T | Promise<T>, setting: Setting = {}) {
  let result: T | undefined;
  const { out, err } = await inShell(async (shell) => {
    result = await act(shell);
    return 0;
  }, setting);
  return { result: result as T, out, err };
}

/** The message of the error, or null without one. */
export function messageOf(act: () => unknown): string | null {
  try {
    act();
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}

/** The disk is full after this number of lines of a file. */
export function fillDiskAfter(lines: number): void {
  let isFull = false;
  replace(fs, 'writeSync', (real) => (descriptor: number, data: Buffer) => {
    if (isFull) failing('ENOSPC')();
    isFull = true;
    return real(descriptor, `${data.toString().split('\n').slice(0, lines).join('\n')}\n`);
  });
}
