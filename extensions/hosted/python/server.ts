/**
 * The fork server of this thread (`peerscope_runtime/__main__.py`), which starts and ends nodes.
 *
 * It has its own process group, so that Ctrl-C does not look like a crash of the program. When this
 * thread ends in any way, its pipe closes, and it removes its folder and kills the group.
 */
import { execFileSync, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ProgramError } from '../program.ts';
import { resolveSetting } from './interpreter.ts';
import { Pipes } from './pipes.ts';

/** What the server needs to start a node. */
export interface NodeLaunch {
  /** Names the files that `compile` was given. */
  readonly program: string;
  /** The real path of the main file. */
  readonly file: string;
  readonly args: readonly string[];
  /** As with `python -u`. */
  readonly isUnbuffered: boolean;
  /** The processor time after which a step counts as an endless loop. */
  readonly limitMs: number;
  readonly seed: number;
  /** Whether each output has the program's `files` too. */
  readonly listsFiles: boolean;
}

/** A bundle is two folders below the project, or below the package's copy of these files. */
const RUNTIME_PARENT = fileURLToPath(
  new URL(basename(import.meta.url) === 'server.ts' ? '.' : '../../extensions/hosted/python/', import.meta.url),
);

/** What Python needs to find itself and its packages. Other variables would make runs differ. */
const INHERITED = ['HOME', 'LD_LIBRARY_PATH', 'PYTHONHOME', 'PYTHONUSERBASE'];

const servers = new Map<string, Server>();

export function getServer(python: string, hashSeed = 0): Server {
  const env = makeEnvironment(hashSeed);
  const key = JSON.stringify([python, env]);
  return servers.getOrInsertComputed(key, () => new Server(python, env));
}

function makeEnvironment(hashSeed: number): NodeJS.ProcessEnv {
  const folders = process.env.PYTHONPATH?.split(delimiter).filter((folder) => folder !== '') ?? [];
  return {
    ...Object.fromEntries(INHERITED.map((name) => [name, process.env[name]])),
    PYTHONPATH: folders.map(resolveSetting).join(delimiter),
    PYTHONHASHSEED: String(hashSeed),
    PYTHONUTF8: '1',
    TZ: 'UTC',
  };
}

export class Server {
  /** For named pipes, each of which is removed once it is open. */
  private readonly folder = mkdtempSync(join(tmpdir(), 'peerscope-python-'));
  private readonly pipes: Pipes;

  constructor(python: string, env: NodeJS.ProcessEnv) {
    const paths = [join(this.folder, 'requests'), join(this.folder, 'responses')];
    execFileSync(python, ['-I', '-S', '-c', 'import os, sys; [*map(os.mkfifo, sys.argv[1:])]', ...paths]);
    // Opening one end waits for the other, unless the pipe is already open for both.
    const both = paths.map((path) => openSync(path, 'r+'));
    const serverEnds = [openSync(paths[0], 'r'), openSync(paths[1], 'w')];
    this.pipes = new Pipes(openSync(paths[0], 'w'), openSync(paths[1], 'r'));
    spawn(python, ['-B', '-m', 'peerscope_runtime', this.folder], {
      cwd: RUNTIME_PARENT,
      env,
      detached: true,
      stdio: ['ignore', 'ignore', 'inherit', ...serverEnds],
    }).unref();
    for (const fd of [...both, ...serverEnds]) closeSync(fd);
  }

  /** Compiles a program's files once, for all of its nodes. */
  compile(program: string, folder: string, files: readonly string[]): void {
    this.request({ kind: 'compile', program, folder, files });
  }

  fork(launch: NodeLaunch): { readonly pid: number; readonly pipes: Pipes } {
    const path = join(this.folder, 'node');
    try {
      const pid = this.request<number>({ kind: 'fork', ...launch, pipes: path });
      return { pid, pipes: new Pipes(openSync(`${path}.in`, 'w'), openSync(`${path}.out`, 'r')) };
    } finally {
      for (const end of ['in', 'out']) rmSync(`${path}.${end}`, { force: true });
    }
  }

  /** @returns what ended the node, such as `SIGSEGV`, if it had died before. */
  kill(pid: number): string {
    return this.request({ kind: 'kill', pid });
  }

  private request<T>(request: object): T {
    const answer = this.pipes.exchange<{ result: T; error?: string }>(JSON.stringify(request));
    if ('remainder' in answer) throw new ProgramError('The Python process that starts the nodes has ended.');
    const { result, error } = answer.response;
    if (error !== undefined) throw new ProgramError(`Python cannot start a node: ${error}`);
    return result;
  }
}
