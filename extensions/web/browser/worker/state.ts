/** All that a worker keeps between two requests. */

import type { Clock } from '../../../../player/clock.ts';
import type { Session } from '../../../../player/session/session.ts';
import type { SideBySide } from '../../../../player/side-by-side/session.ts';
import type { System } from '../../../../sim/index.ts';
import type { GradeFile } from '../../../grading/homework/grade-file.ts';
import type { Schema } from './editor/schema.ts';
import { FrameGate } from './frames.ts';
import type { SavedWork } from './saved-work.ts';

export type Systems = ReadonlyMap<string, System>;

export interface WorkerState {
  readonly systems: Systems;
  readonly clock: Clock;
  /** Null until an `open` request has succeeded. A worker opens at most one run. */
  session: Session | null;
  /** Null until an `openSideBySide` request. */
  sideBySide: SideBySide | null;
  /** Null without a session. */
  savedWork: SavedWork | null;
  readonly frames: FrameGate;
  /** Selects the events of the log and of the diagram. */
  filter: string;
  /** Whether the stage is large enough for a close-up. */
  hasRoomForPanes: boolean;
  /** The number of previews started so far. Only the latest one continues. */
  previews: number;
  /** The JSON Schema of scenarios; null until the editor needs it. */
  schema: Schema | null;
  /** Null until a `startGrading` request. */
  gradeFile: GradeFile | null;
}

export function createWorkerState(systems: Systems, clock: Clock): WorkerState {
  return {
    systems,
    clock,
    session: null,
    sideBySide: null,
    savedWork: null,
    frames: new FrameGate(),
    filter: '',
    hasRoomForPanes: false,
    previews: 0,
    schema: null,
    gradeFile: null,
  };
}

/** @throws Error if no run is open. */
export function requireSession({ session }: WorkerState) {
  if (session === null || session.recordings === null) throw new Error('No run is open.');
  return { session, recordings: session.recordings };
}
