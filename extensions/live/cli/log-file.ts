/**
 * The file of `live --record`. Each write appends what the log has gained to the part file, so a killed
 * command loses only its last second. If the disk is full, the lines wait in memory, and each write
 * tries again.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import type { IncompleteFile } from '../../../cli/files/incomplete.ts';
import { beginRecording, finishRecording, refuseRecording } from '../../../cli/files/recording-file.ts';
import type { OutputTarget } from '../../../cli/files/target.ts';
import { describeUnfinished } from '../../../cli/files/write.ts';
import { describeError, describeWriteFailure } from '../../../loader/process/errors.ts';
import { LogAppender, type Segment } from '../../../sim/recording/appended-log.ts';
import type { Recorder } from '../../../sim/recording/recorder.ts';
import type { EndReason, RecordingEnd } from '../../../sim/recording/recording.ts';
import type { LiveEntry } from '../../../sim/scenario/live-log.ts';

/** The manual promises two seconds, also on a busy host. */
const APPEND_MS = 1_000;

export class LogFile {
  private readonly target: OutputTarget;
  private readonly recorder: Recorder;
  private readonly appender: LogAppender;
  private readonly part: string;
  private readonly descriptor: number;
  private readonly timer: NodeJS.Timeout;
  /** The entries since the last segment. */
  private readonly entries: LiveEntry[] = [];
  /** The lines that are not on the disk yet, or only in part. The limit of a file bounds them. */
  private readonly unwritten: { bytes: Buffer; readonly ended: RecordingEnd }[] = [];
  /** How far the file can be played. */
  private reached: RecordingEnd;
  /** Why the last write failed; null if it did not. */
  private writeProblem: string | null = null;
  /** Why no segment can follow any more; null if one can. */
  private sizeProblem: string | null = null;

  /**
   * @param recorder before the first entry of its log.
   * @param onChange is called when the file becomes incomplete, and when it has caught up again.
   * @throws InputError if the file cannot be written.
   */
  constructor(target: OutputTarget, recorder: Recorder, onChange: (incomplete: IncompleteFile | null) => void) {
    const start = recorder.recording('unfinished');
    this.target = target;
    this.recorder = recorder;
    this.appender = new LogAppender(start);
    this.reached = start.ended;
    try {
      this.part = beginRecording(target, this.appender.head);
      this.descriptor = openSync(this.part, 'a');
    } catch (error) {
      throw refuseRecording(target, describeWriteFailure(error));
    }
    this.timer = setInterval(() => {
      const before = this.incomplete?.why;
      this.append({ ended: recorder.end('unfinished') });
      if (this.incomplete?.why !== before) onChange(this.incomplete);
    }, APPEND_MS);
  }

  /** @param entry one that the recorder's simulation follows before the next write. */
  add(entry: LiveEntry): void {
    this.entries.push(entry);
  }

  /** @returns null if the target has the whole recording. */
  close(how: EndReason): IncompleteFile | null {
    clearInterval(this.timer);
    this.append({ ended: this.recorder.end(how), trail: this.recorder.checksums });
    closeSync(this.descriptor);
    return this.incomplete ?? finishRecording(this.part, this.target, how);
  }

  /** Null if the file has all segments so far. */
  private get incomplete(): IncompleteFile | null {
    const why = this.writeProblem ?? this.sizeProblem;
    const { event, us } = this.reached;
    return why === null ? null : describeUnfinished(this.target, this.part, why, { event, us });
  }

  private append(position: Omit<Segment, 'live'>): void {
    const live = this.entries.splice(0);
    try {
      if (this.sizeProblem === null) {
        const bytes = Buffer.from(this.appender.formatSegment({ ...position, live }));
        this.unwritten.push({ bytes, ended: position.ended });
      }
    } catch (error) {
      this.sizeProblem = describeError(error);
    }
    this.writeLines();
  }

  private writeLines(): void {
    try {
      while (this.unwritten.length > 0) {
        const [line] = this.unwritten;
        while (line.bytes.length > 0) line.bytes = line.bytes.subarray(writeSync(this.descriptor, line.bytes));
        this.reached = line.ended;
        this.unwritten.shift();
      }
      this.writeProblem = null;
    } catch (error) {
      this.writeProblem = describeError(error);
    }
  }
}
