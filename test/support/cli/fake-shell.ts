/** The command in this process: its output in strings, a clock that ticks when it is looked at, the greeters as its systems. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll } from 'vitest';
import { runProgram } from '../../../cli/program.ts';
import type { EndSignal, Shell, Sink } from '../../../cli/shell/shell.ts';
import type { System } from '../../../sim/index.ts';
import { systems } from '../systems/greeters.ts';

export const FOLDER = join(import.meta.dirname, 'scenarios');

/** A folder for the tests of one file, which goes with the last of them. */
export function temporaryFolder(): string {
  // On macOS, the path has a symbolic link.
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'peerscope-')));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** What `--systems` makes of this path. */
export const moduleCode = (path: string) =>
  ({ kind: 'module', path, name: path, options: `--systems ${path}` }) as const;

export interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export interface Setting {
  readonly env?: Readonly<Record<string, string>>;
  /** Whether both outputs are terminals. */
  readonly isTerminal?: boolean;
  readonly columns?: number;
  /** Ends the run by this signal after this number of turns, or once something has happened. */
  readonly signal?: { readonly name: EndSignal; readonly afterTurns?: number; readonly once?: () => Promise<void> };
  /** What the user types. Makes input and output a terminal. */
  readonly typed?: string;
  /** Default: the greeters alone. */
  readonly systems?: ReadonlyMap<string, System>;
  /** The module of the same systems, for threads and processes. */
  readonly ownSystems?: string | undefined;
  /** Default: none. */
  readonly extensions?: Shell['extensions'];
  /** By how much the clock advances each time it is read. */
  readonly tickMs?: number;
}

/** Runs the program as if npm had started it in the folder of scenarios. */
export function sim(args: readonly string[], setting: Setting = {}): Promise<Outcome> {
  return inShell((shell) => runProgram(args, shell), setting);
}

function terminalWith(typed: string, out: Sink): Shell['terminal'] {
  const stdout = { write: (text: string) => out.write(text) } as NodeJS.WriteStream;
  return { stdin: Readable.from([typed]) as NodeJS.ReadStream, stdout };
}

/** Runs one command's own function. */
export async function inShell(command: (shell: Shell) => Promise<number>, setting: Setting = {}): Promise<Outcome> {
  const out: string[] = [];
  const err: string[] = [];
  const sink = (texts: string[]): Sink => ({
    write: (text) => {
      texts.push(text);
    },
    isTerminal: setting.isTerminal ?? false,
    columns: setting.columns ?? 80,
  });
  let nowMs = 0;
  let turns = 0;
  const handlers = new Set<(signal: EndSignal) => void>();
  const tell = (signal: EndSignal) => {
    for (const handler of handlers) handler(signal);
  };
  const shell: Shell = {
    extensions: setting.extensions ?? {},
    out: sink(out),
    err: sink(err),
    env: { npm_lifecycle_event: 'sim', INIT_CWD: FOLDER, ...setting.env },
    systems: async () => setting.systems ?? systems,
    givenCode: () => (setting.ownSystems === undefined ? null : moduleCode(setting.ownSystems)),
    nowMs: () => {
      nowMs += setting.tickMs ?? 1;
      return nowMs;
    },
    turn: async () => {
      turns++;
      if (turns === setting.signal?.afterTurns) tell(setting.signal.name);
    },
    terminal: setting.typed === undefined ? null : terminalWith(setting.typed, sink(out)),
    onSignal: (listener) => {
      handlers.add(listener);
      const { name = 'SIGINT', once } = setting.signal ?? {};
      void once?.().then(() => tell(name));
      return () => {
        handlers.delete(listener);
      };
    },
  };
  const code = await command(shell);
  return { code, out: out.join(''), err: err.join('') };
}
