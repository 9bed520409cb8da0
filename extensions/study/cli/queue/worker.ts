/** `worker`: executes the runs of a queue's studies, until it is stopped. */

import { setTimeout } from 'node:timers/promises';
import type { Job } from 'bullmq';
import { codeHash } from '../../../../cli/cores/code-hash.ts';
import { threadCount } from '../../../../cli/cores/pool.ts';
import { type ExitCode, exitAfter } from '../../../../cli/shell/exit-code.ts';
import type { EndSignal, Shell } from '../../../../cli/shell/shell.ts';
import { StatusLine } from '../../../../cli/shell/status-line.ts';
import { findCode } from '../../../../loader/code.ts';
import { InputError } from '../../../../loader/process/errors.ts';
import { counted } from '../../../../sim/base/format.ts';
import { abortedResult, type RunTask } from '../../run.ts';
import type { WorkerOptions } from '../command.ts';
import { studyThreads } from '../runs.ts';
import type { QueuedRun } from './pool.ts';
import { ScenarioStore } from './scenario-store.ts';
import { closeOrDisconnect, QueueServer } from './server.ts';
import { findOtherVersion, queueName } from './versions.ts';

/** A run that crashes this many workers is reported as aborted. */
const MAX_ATTEMPTS = 3;
/** If the server has lost a scenario, the study's next heartbeat adds it again. */
const MISSING_SCENARIO_WAIT_MS = 2_000;

export async function worker(url: string, options: WorkerOptions, shell: Shell): Promise<ExitCode> {
  const workers = threadCount(options.workers);
  const [server, code] = await Promise.all([
    QueueServer.connect(url, shell),
    codeHash(findCode(shell), shell.extensions),
  ]);
  const other = await findOtherVersion(code, server);
  if (other !== null)
    throw new InputError(
      `${server.name}: the runs there are for the code ${other}, and this worker has ${code}\n  hint: a study and its workers need the same version of Peerscope`,
    );
  const { WaitingError } = await import('bullmq');
  const threads = await studyThreads(workers, shell);
  const scenarios = new ScenarioStore(server);
  const line = new StatusLine(shell, 5_000, 60_000);
  let ended = 0;
  // A run can end before all connections are ready, and its progress must not precede the first line.
  let showsProgress = false;
  const text = () => `${counted(ended, 'run')} for ${server.name}`;
  const { promise: failed, resolve: fail } = Promise.withResolvers<InputError>();
  const onError = (task: RunTask) => (error: Error) => {
    // The study would submit a failed job again and again.
    if (!(error instanceof InputError)) return abortedResult(task, error.message);
    // Without threads, this worker stops, and leaves the run to another one.
    fail(error);
    return null;
  };
  const run = async (job: Job<string, string>, token?: string) => {
    const { scenario, task } = JSON.parse(job.data) as QueuedRun;
    const source = await scenarios.get(scenario);
    // The study will add its scenario again.
    if (source === null) await setTimeout(MISSING_SCENARIO_WAIT_MS, undefined, { ref: false });
    const make = () => (source === null ? null : threads.runOne({ text: source, task }).catch(onError(task)));
    const result =
      job.stalledCounter < MAX_ATTEMPTS
        ? await make()
        : abortedResult(task, `${MAX_ATTEMPTS} workers died with this run`);
    if (result === null) {
      // The scenario is missing, or this worker is stopping: another one gets the run at once.
      await job.moveToWait(token);
      throw new WaitingError();
    }
    ended++;
    if (showsProgress) line.show(text);
    return JSON.stringify(result);
  };
  const queue = server.worker(queueName(code), run, workers);
  await server.withInputErrors(() => queue.waitUntilReady());
  shell.err.write(`Waiting for runs at ${server.name}, with ${counted(workers, 'thread')}. Press Ctrl-C to stop.\n`);
  showsProgress = options.quiet !== true;
  if (showsProgress && ended > 0) line.show(text);
  const end = await Promise.race([failed, new Promise<EndSignal>((resolve) => shell.onSignal(resolve))]);
  await threads.close();
  await Promise.all([closeOrDisconnect(queue), scenarios.close()]);
  line.leave(text());
  if (end instanceof InputError) throw end;
  return exitAfter(end);
}
