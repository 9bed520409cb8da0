/**
 * Grades in a child process with limits on memory and time. The budget of `player/lesson/budget.ts`
 * cannot see what a system allocates in a single step, such as a billion files at its start. Such
 * a file ends only this process, and the next file gets a new one.
 */

import { type ChildProcess, fork } from 'node:child_process';
import { MODULE_OPTIONS, resolveEntry } from '../../../cli/shell/modules.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { systemsForRecording } from '../../../loader/recording-systems.ts';
import type { Code } from '../../../sim/report/code.ts';
import type { Assignments } from '../assignments.ts';
import { type FileRow, failedRow, MAX_SECONDS, STOPPED } from '../homework/files.ts';
import { createFileGrader, type GradeFile } from '../homework/grade-file.ts';
import { loadAssignments } from './assignments.ts';

const MAX_HEAP_MIB = 1_024;

export interface GradingSetup {
  /** The folder of the submissions. No `package.json` in or below it counts. */
  readonly untrusted: string;
  readonly code: Code | null;
  /** Null for those that ship with Peerscope. */
  readonly assignments: Assignments | null;
}

/** Grades in this process. */
export function createGrader({ untrusted, assignments }: GradingSetup, shell: Shell): GradeFile {
  let loaded = assignments;
  return createFileGrader({
    systemsFor: async (recording) => (await systemsForRecording(recording, untrusted, shell)).systems,
    assignments() {
      loaded ??= loadAssignments(undefined, shell.env);
      return loaded;
    },
  });
}

export class GradingProcess {
  private readonly setup: GradingSetup;
  private readonly maxSeconds: number;
  private child: ChildProcess | null = null;

  constructor(setup: GradingSetup, maxSeconds = MAX_SECONDS) {
    this.setup = setup;
    this.maxSeconds = maxSeconds;
  }

  readonly grade: GradeFile = (found) =>
    new Promise((resolve, reject) => {
      const child = this.child?.connected ? this.child : this.start();
      const finish = (row: FileRow) => {
        clearTimeout(timer);
        for (const event of ['message', 'close', 'error']) child.removeAllListeners(event);
        resolve(row);
      };
      const fail = (why: string) => {
        finish(failedRow(found.file, why));
        this.close();
      };
      const timer = setTimeout(() => fail(STOPPED.time), this.maxSeconds * 1_000);
      let stderr = '';
      child.stderr?.removeAllListeners('data').on('data', (text) => {
        stderr = `${stderr}${text}`.slice(-10_000);
      });
      child.on('message', (row) => finish(row as FileRow));
      child.on('close', (code, signal) => fail(describeEnd(stderr, signal ?? `exit code ${code}`)));
      child.on('error', (error) => {
        clearTimeout(timer);
        reject(error);
      });
      // If the child ends while it is sent this, `close` says why.
      child.send(found, () => {});
    });

  close(): void {
    this.child?.kill('SIGKILL');
    this.child = null;
  }

  private start(): ChildProcess {
    // A limit in NODE_OPTIONS is the user's choice.
    const hasLimit = /max[-_]old[-_]space[-_]size/.test(process.env.NODE_OPTIONS ?? '');
    this.child = fork(resolveEntry('./grading-child.ts', import.meta.url), {
      execArgv: [...MODULE_OPTIONS, ...(hasLimit ? [] : [`--max-old-space-size=${MAX_HEAP_MIB}`])],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    this.child.send(this.setup, () => {});
    return this.child;
  }
}

function describeEnd(stderr: string, how: string): string {
  if (/out of memory|invalid (array|table) (length|size)|invalid size/i.test(stderr)) return STOPPED.memory;
  const [cause] = /^\w*Error\b.*/m.exec(stderr) ?? [];
  return `the process that graded it ended (${how})${cause === undefined ? '' : `: ${cause}`}`;
}
