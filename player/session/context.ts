/** The parts of a session that the handlers of actions work with. UIs do not see them. */
import type { Address } from '../../sim/index.ts';
import type { Driver } from '../pacing/driver.ts';
import type { Pacer } from '../pacing/pacer.ts';
import type { Follower } from '../step-by-step/follower.ts';
import type { Player } from '../time-travel/player.ts';
import type { PlacedBookmark } from '../timeline/bookmarks.ts';
import type { Explainer } from '../why/explainer.ts';
import type { Texts } from '../wording/texts.ts';
import type { Feedback } from './feedback.ts';
import type { SessionOptions } from './options.ts';
import type { RecordingSession } from './recording-session.ts';

export interface SessionContext {
  readonly options: SessionOptions;
  /** Owns the simulation, and moves it to any position of any timeline. */
  readonly player: Player;
  /** Moves the player in real time, and schedules frames. */
  readonly driver: Driver;
  /** Chooses the operation that the picture follows. */
  readonly follower: Follower;
  /** Plays hop by hop, and knows the current step. */
  readonly pacer: Pacer;
  /** Computes the explanation for "why?" in the background. */
  readonly explainer: Explainer;
  /** Null if nothing can be recorded or replayed. */
  readonly recordings: RecordingSession | null;
  readonly feedback: Feedback;
  readonly texts: Texts;
  /** The selected process. */
  selected: Address | null;
  /** Whether the user looks at the detailed screen, which tells no stories. */
  isDetailed: boolean;
  /** Whether a ring has its table of files. Until the user chooses, that depends on what the picture is about. */
  showsFiles: boolean | undefined;
  /** The bookmarks of all timelines. */
  bookmarks: readonly PlacedBookmark[];
}

/** Call this after a change: it updates the recording, and requests a frame. */
export function publishChange({ recordings, driver }: SessionContext): void {
  recordings?.update();
  driver.redraw();
}

/** At the target of a seek, the run is paused, and the picture follows an operation of that time. */
export function prepareSeek({ driver, follower, pacer }: SessionContext): void {
  driver.pauseIfPlaying();
  follower.release();
  if (driver.pace.speed.kind === 'hops') pacer.showSteps();
}
