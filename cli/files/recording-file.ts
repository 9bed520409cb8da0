/** Writes recordings. Each write replaces the whole file at once, so it is always valid. */
import { rmSync } from 'node:fs';
import { describeWriteFailure, InputError, tryOrExplain } from '../../loader/process/errors.ts';
import type { Recording, RecordingEnd } from '../../sim/recording/recording.ts';
import { recordingText } from '../../sim/recording/write.ts';
import type { Shell } from '../shell/shell.ts';
import type { IncompleteFile } from './incomplete.ts';
import type { OutputTarget } from './target.ts';
import { commitTempFile, createTempFile, writeAtomically } from './write.ts';

/** The time between two writes. A killed process loses at most this much. */
const FLUSH_MS = 2_000;
const NOT_WRITTEN = 'the recording cannot be written';

/** A recording, written every two seconds. An old file stays until the new one is complete. */
export class RecordingFile {
  private readonly target: OutputTarget;
  private readonly nowMs: () => number;
  private nextMs: number;
  /** The file that is written: the final one, or a temporary file next to an existing one. */
  private file: string | null = null;
  /** The end of the recording that was written last. */
  private reached: RecordingEnd | null = null;
  /** Why the last write failed; null if it did not. */
  private problem: string | null = null;

  constructor(target: OutputTarget, { nowMs }: Pick<Shell, 'nowMs'>) {
    this.target = target;
    this.nowMs = nowMs;
    this.nextMs = nowMs() + FLUSH_MS;
  }

  /** @throws InputError if it cannot be written. */
  write(recording: Recording): void {
    const { target } = this;
    this.nextMs = this.nowMs() + FLUSH_MS;
    try {
      // The write would replace a device with a file.
      if (target.holds === 'other') throw new Error('it is not a file');
      this.file ??= target.holds === 'file' ? createTempFile(target.file) : target.file;
      writeAtomically(this.file, recordingText(recording));
      this.reached = recording.ended;
      if (recording.ended.how !== 'unfinished') this.complete();
      this.problem = null;
    } catch (error) {
      this.problem = describeWriteFailure(error);
      if (this.reached === null && this.isTemporary) rmSync(this.file ?? '', { force: true });
      throw new InputError(`${target.path}: ${NOT_WRITTEN}: ${this.problem}`);
    }
  }

  /** Writes the recording if the last write is two seconds old. */
  writeIfDue(recording: () => Recording): void {
    if (this.nowMs() >= this.nextMs) this.attempt(recording());
  }

  /** Like `write`, but does not throw: `incomplete` has the problem. */
  attempt(recording: Recording): void {
    try {
      this.write(recording);
    } catch {
      // The run continues without its recording. The next write may succeed.
    }
  }

  /** Null if the recording was written completely. */
  get incomplete(): IncompleteFile | null {
    const { target, file, isTemporary, reached, problem } = this;
    if (problem === null) return null;
    return {
      file: isTemporary && file !== null ? file : target.path,
      why: problem,
      reached: reached === null ? null : { event: reached.event, us: reached.us },
      toReplace: isTemporary ? target.path : null,
    };
  }

  private get isTemporary(): boolean {
    return this.file !== null && this.file !== this.target.file;
  }

  private complete(): void {
    if (this.file !== null) commitTempFile(this.file, this.target.file);
    this.file = this.target.file;
  }
}

/** Replaces a recording with a new version of it. @throws InputError if it cannot be written. */
export function replaceRecording(target: OutputTarget, recording: Recording): void {
  writeRecordingFile(target, () => recordingText(recording));
}

/** Writes the whole text at once. @throws InputError if it cannot be made or written. */
export function writeRecordingFile({ path, file, holds }: OutputTarget, makeText: () => string): void {
  const write = () => {
    if (holds === 'other') throw new Error('it is not a file');
    writeAtomically(file, makeText());
  };
  tryOrExplain(`${path}: ${NOT_WRITTEN}`, write, describeWriteFailure);
}
