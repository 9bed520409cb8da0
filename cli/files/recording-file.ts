/** Writes a recording while its run goes on. Each write replaces the whole part file at once, so it is always valid. */
import { ANY_VERSION, writePart, writeWhole } from '../../loader/disk/write.mjs';
import { describeWriteFailure, InputError } from '../../loader/process/errors.ts';
import type { EndReason, Recording, RecordingEnd } from '../../sim/recording/recording.ts';
import { recordingText } from '../../sim/recording/write.ts';
import type { Shell } from '../shell/shell.ts';
import { type IncompleteFile, incompleteLines } from './incomplete.ts';
import type { OutputTarget } from './target.ts';
import { describeUnfinished, finishOutput } from './write.ts';

/** The time between two writes. A killed process loses at most this much. */
const FLUSH_MS = 2_000;

/** A recording, written every two seconds. It gets its name with the last write. */
export class RecordingFile {
  /** Null if the last write has succeeded. */
  incomplete: IncompleteFile | null = null;
  private readonly target: OutputTarget;
  private readonly nowMs: () => number;
  private readonly format: (recording: Recording) => string;
  private nextMs: number;
  /** The part file, and the end of the recording in it; null before the first write and after the last. */
  private written: { readonly part: string; readonly ended: RecordingEnd } | null = null;

  constructor(target: OutputTarget, { nowMs }: Pick<Shell, 'nowMs'>, format = recordingText) {
    this.target = target;
    this.nowMs = nowMs;
    this.format = format;
    this.nextMs = nowMs() + FLUSH_MS;
  }

  /** @throws InputError if it cannot be written. */
  write(recording: Recording, isLast = false): void {
    this.attempt(recording, isLast);
    const { incomplete, target } = this;
    if (incomplete?.reached === 'end') throw new InputError(incompleteLines(incomplete).join(' '));
    if (incomplete !== null) throw refuseRecording(target, incomplete.why);
  }

  /** Writes the recording if the last write is two seconds old. */
  writeIfDue(recording: () => Recording): void {
    if (this.nowMs() >= this.nextMs) this.attempt(recording());
  }

  /** Like `write`, but does not throw: the run continues, and the next write may succeed. */
  attempt(recording: Recording, isLast = false): void {
    this.nextMs = this.nowMs() + FLUSH_MS;
    try {
      const part = this.store(this.format(recording));
      const { ended } = recording;
      // A dashboard that crashes leaves an unfinished recording.
      const isOver = isLast && ended.how !== 'unfinished';
      this.written = isOver ? null : { part, ended };
      this.incomplete = isOver ? finishRecording(part, this.target, ended.how) : null;
    } catch (error) {
      const { target, written } = this;
      const reached = written && { event: written.ended.event, us: written.ended.us };
      this.incomplete = describeUnfinished(target, written?.part ?? null, describeWriteFailure(error), reached);
    }
  }

  /** @returns the part file. */
  private store(text: string): string {
    if (this.written === null) return beginRecording(this.target, text);
    writeWhole(this.written.part, text, ANY_VERSION);
    return this.written.part;
  }
}

/** @returns the part file. @throws the error of the operating system. */
export function beginRecording({ file, holds }: OutputTarget, text: string): string {
  // The part file would replace a device.
  if (holds === 'other') throw new Error('it is not a file');
  return writePart(file, text);
}

export function finishRecording(part: string, target: OutputTarget, how: EndReason): IncompleteFile | null {
  return finishOutput(part, target, { isCutShort: how === 'interrupted' || how === 'unfinished' });
}

export function refuseRecording({ path }: OutputTarget, why: string): InputError {
  return new InputError(`${path}: the recording cannot be written: ${why}`);
}
