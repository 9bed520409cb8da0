import { type ChildProcess, fork } from 'node:child_process';
import { InternalError } from '../../loader/process/errors.ts';
import { outOfMemory } from '../../loader/process/memory.ts';
import type { Code } from '../../sim/report/code.ts';
import type { RunDigest } from '../../sim/tools/compare/run-digest.ts';
import { EXIT } from '../shell/exit-code.ts';
import { MODULE_OPTIONS, resolveEntry } from '../shell/modules.ts';
import type { TrackRequest, TrackResponse } from './child.ts';

/** A new process, which has run nothing before. */
export class FreshProcess {
  private readonly child: ChildProcess;
  private readonly ready: Promise<void>;
  private onResponse: ((response: TrackResponse) => void) | null = null;

  constructor(code: Code | null) {
    this.child = fork(resolveEntry('./child.ts', import.meta.url), [JSON.stringify(code)], {
      execArgv: [...MODULE_OPTIONS],
      serialization: 'advanced',
      // Ctrl-C must reach only the parent, which prints the result and then ends this process.
      detached: true,
    });
    this.ready = new Promise((resolve) => this.child.once('message', () => resolve()));
    this.child.on('exit', (code) => this.onResponse?.({ error: `the fresh process ended with code ${code}` }));
    this.child.on('error', ({ message }) => this.onResponse?.({ error: message }));
    void this.ready.then(() =>
      this.child.on('message', (response) => {
        this.onResponse?.(response as TrackResponse);
      }),
    );
  }

  /** @throws InternalError if the run threw in the child process. */
  async track(request: TrackRequest): Promise<RunDigest> {
    const exited = new Promise<TrackResponse>((resolve) => {
      this.onResponse = resolve;
    });
    await Promise.race([this.ready, exited]);
    this.child.send(request);
    const response = await exited;
    if (this.child.exitCode === EXIT.wrongInput) throw outOfMemory();
    if ('error' in response) throw new InternalError(`in a fresh process: ${response.error}`);
    return response.track;
  }

  close(): void {
    this.onResponse = null;
    this.child.kill();
  }
}
