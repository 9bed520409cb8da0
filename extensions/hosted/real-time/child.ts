/**
 * A real process that reads and writes lines.
 *
 * It has its own process group, so that Ctrl-C does not look like a crash of the program. A watchdog
 * in that group waits on a pipe from this process. However this process ends, even by SIGKILL, the
 * pipe closes, and the watchdog kills the group with all that the program has started.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, constants, mkdtempDisposableSync, openSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';

export interface Command {
  /** The executable and its arguments. */
  readonly words: readonly string[];
  readonly cwd: string;
}

/** The watchdog forks twice, so that it is no child for which the program could wait. */
const START = '( (read -r line <&3; kill -s KILL 0) >/dev/null 2>&1 & ); exec "$@" 3<&-';

/** Output without a line break counts as a line at this length, so that memory stays bounded. */
const MAX_LINE_LENGTH = 16_000_000;

/** After an exit, the time to read what is still in the pipes. */
const DRAIN_MS = 100;

export class Child {
  /** Complete lines that nobody has taken yet. */
  readonly stdout: string[] = [];
  readonly stderr: string[] = [];
  /** The exit status or the signal, once the process has ended and all its output is here. */
  ending: number | string | null = null;
  /** Why the process could not be started. */
  error: Error | null = null;
  private readonly process: ChildProcess;
  private readonly streams: readonly Socket[];

  constructor({ words, cwd }: Command) {
    const [input, output, log] = createPipes(3);
    const ends = [input.read, output.write, log.write];
    this.process = spawn('/bin/sh', ['-c', START, 'sh', ...words], { cwd, detached: true, stdio: [...ends, 'pipe'] });
    for (const fd of ends) closeSync(fd);
    const stdin = new Socket({ fd: input.write, readable: false });
    // A write fails if the process has ended, which `ending` reports.
    stdin.on('error', () => {});
    const readers = [readLines(output.read, this.stdout), readLines(log.read, this.stderr)];
    this.streams = [stdin, ...readers];
    const exited = once(this.process, 'exit');
    // The pipes stay open as long as a process that the program has started holds them.
    const drained = Promise.race([
      Promise.all(readers.map((reader) => once(reader, 'close'))),
      exited.then(() => sleep(DRAIN_MS)).then(() => nextTurn()),
    ]);
    Promise.all([exited, drained]).then(
      ([[status, signal]]) => {
        this.ending = status ?? signal;
      },
      (error) => {
        this.error = error;
      },
    );
  }

  writeLine(line: string): void {
    this.streams[0].write(`${line}\n`);
  }

  kill(): void {
    const { pid, stdio } = this.process;
    try {
      if (pid !== undefined) process.kill(-pid, 'SIGKILL');
    } catch {
      // The program has killed its own group.
    }
    for (const stream of [...this.streams, stdio[3]]) stream?.destroy();
  }
}

/** Node's own pipes are sockets, which a program cannot open as `/dev/stdin` or `/dev/stderr`. */
function createPipes(count: number): { readonly read: number; readonly write: number }[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'peerscope-pipes-'));
  const paths = Array.from({ length: count }, (_, index) => join(folder.path, String(index)));
  execFileSync('mkfifo', paths);
  return paths.map((path) => ({
    read: openSync(path, constants.O_RDONLY | constants.O_NONBLOCK),
    write: openSync(path, constants.O_WRONLY),
  }));
}

function readLines(fd: number, lines: string[]): Socket {
  let partial = '';
  const flush = () => {
    if (partial !== '') lines.push(partial);
    partial = '';
  };
  const stream = new Socket({ fd, writable: false }).setEncoding('utf8');
  stream.on('data', (text: string) => {
    const [first, ...others] = text.split('\n');
    partial += first;
    for (const next of others) {
      lines.push(partial.replace(/\r$/, ''));
      partial = next;
    }
    if (partial.length > MAX_LINE_LENGTH) flush();
  });
  return stream.on('end', flush);
}
