/** A node that runs a Python program: the other end of `peerscope_runtime/channel.py`. */
import type { Exit, Output, Process } from '../program.ts';
import type { Pipes } from './pipes.ts';
import type { NodeLaunch, Server } from './server.ts';

/** A frame of `faulthandler` in the program's own files, whose names are relative. */
const OWN_FRAME = /^ {2}File "([^/<].*)", line (\d+) in .*$/gm;

export class PythonProcess implements Process {
  private readonly server: Server;
  private readonly limitMs: number;
  private readonly pid: number;
  private readonly pipes: Pipes;
  /** The signal or status that ended the process; null while it runs. */
  private cause: string | null = null;

  constructor(server: Server, launch: NodeLaunch) {
    this.server = server;
    this.limitMs = launch.limitMs;
    ({ pid: this.pid, pipes: this.pipes } = server.fork(launch));
  }

  step(atUs: number, input: string | null, wallOffsetUs = 0): Output & { readonly files?: readonly string[] } {
    const times = `${Math.round(atUs)},${Math.round(wallOffsetUs)}`;
    const result = this.pipes.exchange<Output>(input === null ? times : `${times} ${input.replaceAll('\n', '\0')}`);
    if ('response' in result) return result.response;
    this.stop();
    return { lines: [], log: [], wakeUs: null, exit: this.describeDeath(result.remainder) };
  }

  stop(): void {
    if (this.cause !== null) return;
    this.pipes.close();
    this.cause = this.server.kill(this.pid);
  }

  /** @param dump the stack that the process wrote when a signal killed it, innermost frame first. */
  private describeDeath(dump: string): Exit {
    const frames = [...dump.matchAll(OWN_FRAME)].slice(0, 20);
    const location = frames.length === 0 ? '' : ` (${frames[0][1]}:${frames[0][2]})`;
    const stack = frames.map(([line]) => line).reverse();
    const describe = (kind: Exit['kind'], text: string): Exit => ({
      kind,
      message: [text + location, ...stack].join('\n'),
      ...(kind === 'hang' && { isLimit: true }),
    });
    if (this.cause === 'SIGPROF')
      return describe('hang', `an endless loop: it computed for ${this.limitMs / 1000} s without waiting`);
    if (this.cause === 'SIGALRM')
      return describe('hang', 'a blocking call that cannot be simulated, as in a C extension');
    return describe('crash', `the interpreter ended with ${this.cause}`);
  }
}
