/**
 * The runtime for any executable: real processes, while `pacer.ts` keeps virtual time in step with
 * the wall clock. A step does not wait for the program. It passes the input on, and asks to be woken
 * soon, to poll for output. Such a run cannot be repeated, but its recording has all outputs.
 */
import { randomUUID } from 'node:crypto';
import { homedir } from 'node:os';
import { MILLISECOND } from '../../../sim/base/time.ts';
import { REAL_TIME_IDENTITY } from '../../../sim/contract/hosting.ts';
import { type Exit, type Output, type Process, type Program, ProgramError } from '../program.ts';
import { Child, type Command } from './child.ts';

/** Each poll is an event. So the interval grows with the time since the last input or output. */
const MIN_POLL_US = MILLISECOND;
const MAX_POLL_US = 10 * MILLISECOND;

/** The exit statuses of a shell, of `env` and of the dynamic linker for what they cannot start. */
const CANNOT_START: readonly unknown[] = [126, 127];

const MAX_LAST_LINES = 20;

/** A program for one run. Its identity is new, so that no output of another run is reused. */
export function createRealTimeProgram(name: string, command: Command): Program {
  return { name, identity: `${REAL_TIME_IDENTITY} ${randomUUID()}`, start: () => new RealProcess(name, command) };
}

class RealProcess implements Process {
  private readonly name: string;
  private readonly cwd: string;
  private readonly child: Child;
  /** The time of its last input or output. */
  private activeUs = 0;
  private pollUs = Infinity;
  private hasWritten = false;
  /**
   * The lines after the first wait for the first output. A process that starts late would otherwise
   * read `init` together with messages of faster nodes, and their handlers could overtake that of `init`.
   */
  private waitingLines: string[] | null = null;
  /** The end of stderr, which explains an exit. */
  private lastLines: readonly string[] = [];

  constructor(name: string, command: Command) {
    this.name = name;
    this.cwd = command.cwd;
    try {
      this.child = new Child(command);
    } catch (error) {
      throw this.cannotStart([(error as Error).message]);
    }
  }

  step(atUs: number, input: string | null): Output {
    if (input === null) return this.poll(atUs);
    this.write(input);
    this.activeUs = atUs;
    if (atUs >= this.pollUs) return this.poll(atUs);
    this.pollUs = Math.min(this.pollUs, atUs + MIN_POLL_US);
    // Output that is already here does not follow from this input, so it waits for the poll.
    return { lines: [], log: [], wakeUs: this.pollUs, exit: null };
  }

  stop(): void {
    this.child.kill();
  }

  private write(line: string): void {
    if (this.hasWritten || this.waitingLines === null) this.child.writeLine(line);
    else this.waitingLines.push(line);
    this.waitingLines ??= [];
  }

  private poll(atUs: number): Output {
    const { stdout, stderr, ending, error } = this.child;
    if (error !== null) throw this.cannotStart([error.message]);
    const lines = stdout.splice(0);
    const log = stderr.splice(0).map((line) => this.shortenPaths(line));
    if (log.length > 0) this.lastLines = [...this.lastLines, ...log].slice(-MAX_LAST_LINES);
    if (lines.length > 0) {
      this.hasWritten = true;
      this.activeUs = atUs;
      for (const line of this.waitingLines?.splice(0) ?? []) this.child.writeLine(line);
    }
    if (ending !== null) return { lines, log, wakeUs: null, exit: this.describeExit(ending) };
    this.pollUs = atUs + Math.min(Math.max(atUs - this.activeUs, MIN_POLL_US), MAX_POLL_US);
    return { lines, log, wakeUs: this.pollUs, exit: null };
  }

  private describeExit(ending: number | string): Exit {
    if (!this.hasWritten && CANNOT_START.includes(ending)) throw this.cannotStart(this.lastLines);
    const sentence = typeof ending === 'number' ? `exit status ${ending}` : `the signal ${ending}`;
    return { kind: ending === 0 ? 'exit' : 'crash', message: [sentence, ...this.lastLines].join('\n') };
  }

  private cannotStart(reasons: readonly string[]): ProgramError {
    return new ProgramError([`${this.name} cannot be started:`, ...reasons].join('\n  '));
  }

  /** Recordings are handed on, and stack traces have absolute paths. */
  private shortenPaths(line: string): string {
    const replace = (text: string, folder: string, short: string) =>
      folder.length > 1 ? text.replaceAll(`${folder}/`, short) : text;
    return replace(replace(line, this.cwd, './'), homedir(), '~/');
  }
}
