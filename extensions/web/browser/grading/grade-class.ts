/**
 * Grades a class in a worker. The budget of `player/lesson/budget.ts` cannot see what a system does in
 * a single step. So a worker that hangs is replaced. A browser has no limit on a worker's memory,
 * and closes the whole tab: the file that was open then is skipped at the next attempt.
 */
import type { Assignments } from '../../../grading/assignments.ts';
import {
  type FileRow,
  type FoundRecording,
  failedRow,
  type InputFile,
  MAX_SECONDS,
  STOPPED,
} from '../../../grading/homework/files.ts';
import { compareSubmissions } from '../../../grading/homework/tables.ts';
import { findRecordings } from '../../../grading/homework/unpack.ts';
import { readStorage, writeStorage } from '../storage.ts';
import { WorkerClient } from '../worker-client.ts';

const WORKER_URL = 'engine.js';

/** The files whose grading has begun and never ended, one in each line. */
const UNFINISHED = 'grading-unfinished';

/** @param onProgress gets the number of rows so far. @throws Error if the worker cannot start. */
export async function gradeClass(
  files: readonly InputFile[],
  assignments: Assignments,
  signal: AbortSignal,
  onProgress: (rows: number) => void,
): Promise<readonly FileRow[]> {
  const crashed = readStorage(UNFINISHED) ?? '';
  let worker: WorkerClient | undefined;
  // Leaving the page is not a crash.
  const stop = () => {
    worker?.terminate();
    writeStorage(UNFINISHED, crashed);
  };
  const grade = async (found: FoundRecording) => {
    const key = `${JSON.stringify([found.file, found.bytes.length])}\n`;
    if (crashed.includes(key)) return failedRow(found.file, STOPPED.memory);
    if (worker === undefined || worker.isTerminated) {
      worker = new WorkerClient(WORKER_URL);
      await worker.call({ kind: 'startGrading', assignments });
    }
    writeStorage(UNFINISHED, crashed + key);
    return gradeInTime(worker, found);
  };
  signal.addEventListener('abort', stop);
  addEventListener('pagehide', stop, { signal });
  const rows: FileRow[] = [];
  try {
    for await (const found of findRecordings(files)) {
      signal.throwIfAborted();
      rows.push('bytes' in found ? await grade(found) : found);
      onProgress(rows.length);
    }
    return compareSubmissions(rows);
  } finally {
    stop();
  }
}

async function gradeInTime(worker: WorkerClient, found: FoundRecording): Promise<FileRow> {
  const timer = setTimeout(() => worker.terminate(STOPPED.time), MAX_SECONDS * 1_000);
  try {
    return await worker.call({ kind: 'gradeFile', found });
  } catch (error) {
    worker.terminate();
    return failedRow(found.file, (error as Error).message);
  } finally {
    clearTimeout(timer);
  }
}

/** @throws Error if one of the files is not a lesson or a scenario. */
export async function readAssignments(chosen: readonly InputFile[], site: Assignments): Promise<Assignments> {
  const files = await Promise.all(chosen.map(async ({ name, read }) => ({ file: name, bytes: await read() })));
  const worker = new WorkerClient(WORKER_URL);
  return worker.call({ kind: 'readAssignments', files, site }).finally(() => worker.terminate());
}
