/** The coordinator's handle of one operating-system process. */
import type { ChildProcess } from 'node:child_process';
import type { Done, Drops, FromParticipant, Order, ToParticipant } from './channel.ts';

/** How a process ended: killed by the coordinator, killed from outside, or by its own failure. */
export interface Termination {
  readonly kind: 'ordered' | 'killed' | 'failed';
  /** For people: the signal or the exit code. */
  readonly status: string;
}

/** The signals with which a user ends a process. Others, such as SIGABRT, mean that it failed. */
const KILL_SIGNALS: readonly (NodeJS.Signals | null)[] = ['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT'];

/** A process that takes longer to answer is stopped (SIGSTOP, a breakpoint), or in an endless loop. */
const ANSWER_TIMEOUT_MS = 5_000;
const NO_ANSWER: Done = { kind: 'done', error: 'its process does not respond' };

export class Child {
  /** What it last said that it had dropped. */
  drops: Drops = { malformed: 0, unsent: 0 };
  /** Resolves when the process has ended. */
  readonly ended: Promise<Termination>;
  /** Whether the coordinator has killed it. */
  private isKilled = false;
  /** Whether an answer is overdue. */
  private isStuck = false;
  /** Gets all messages but the answers to orders. */
  onMessage: (message: Exclude<FromParticipant, Done>) => void = () => {};
  private readonly process: ChildProcess;
  private readonly loaded: Promise<Done>;
  /** Those who wait for an answer, in order. */
  private readonly waiting: ((done: Done) => void)[] = [];
  private end: Done | null = null;

  /** @param process a new process that calls `runParticipant`. */
  constructor(process: ChildProcess) {
    this.process = process;
    this.loaded = new Promise((resolve) => this.waiting.push(resolve));
    process.on('message', (message: FromParticipant) => {
      if (message.kind !== 'done') return this.onMessage(message);
      this.isStuck = false;
      this.drops = message.drops ?? this.drops;
      this.waiting.shift()?.(message);
    });
    this.ended = new Promise((resolve) => {
      const onEnd = (kind: Termination['kind'], status: string) => {
        this.end = { kind: 'done', error: `its process ended (${status})` };
        for (const answer of this.waiting.splice(0)) answer(this.end);
        resolve({ kind: this.isKilled ? 'ordered' : kind, status });
      };
      process.once('exit', (code, signal) =>
        onEnd(KILL_SIGNALS.includes(signal) ? 'killed' : 'failed', signal ?? `exit code ${code}`),
      );
      process.on('error', ({ message }) => onEnd('failed', message));
    });
  }

  get pid(): number | undefined {
    return this.process.pid;
  }

  /**
   * The answer has an error if the process ends first, or is stuck. A stuck process still carries
   * out the order when it continues.
   */
  order(order: Order): Promise<Done> {
    const answer = this.orderWithoutTimeout(order);
    if (this.isStuck) return Promise.resolve(NO_ANSWER);
    return new Promise((resolve) => {
      const giveUp = () => {
        this.isStuck = true;
        resolve(NO_ANSWER);
      };
      const timeout = setTimeout(giveUp, ANSWER_TIMEOUT_MS);
      void answer.then(resolve).finally(() => clearTimeout(timeout));
    });
  }

  /** For a new process: on a busy host, it may take long to load. */
  async orderWithoutTimeout(order: Order): Promise<Done> {
    await this.loaded;
    if (this.end !== null) return this.end;
    this.send(order);
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  send(message: ToParticipant): void {
    // A process that has just died is noticed by its exit.
    if (this.process.connected) this.process.send(message, () => {});
  }

  async kill(): Promise<void> {
    this.isKilled = true;
    this.process.kill('SIGKILL');
    await this.ended;
  }
}
