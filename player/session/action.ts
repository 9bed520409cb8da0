/** What a user can do in a session, as data. A UI turns keys and clicks into these actions. */
import { rethrowEngineBug } from '../../sim/base/assert.ts';
import type { Action, Address, OperationId } from '../../sim/index.ts';
import type { LessonAction } from '../lesson/lesson.ts';
import type { Speed } from '../pacing/speed.ts';
import type { MarkerFilter } from '../timeline/event-markers.ts';
import type { TimedInjection } from '../timeline/timeline.ts';

export type SessionAction =
  // Time
  /** Default: forward, at the current speed. */
  | { readonly kind: 'play'; readonly direction?: 1 | -1; readonly speed?: Speed }
  | { readonly kind: 'pause' }
  | { readonly kind: 'setSpeed'; readonly speed: Speed }
  /** Moves by this number of events; a negative number goes back. */
  | { readonly kind: 'step'; readonly events: number }
  /** With `slackUs`, on to the last event that is at most this much later. */
  | { readonly kind: 'goTo'; readonly timeUs: number; readonly slackUs?: number }
  /** With `thenUs`, on to that time if no event comes before, and so past the injections up to it. */
  | { readonly kind: 'goToEvent'; readonly event: number; readonly thenUs?: number }
  /** To the next (1) or previous (−1) marker. `which` chooses among them. */
  | { readonly kind: 'goToMarker'; readonly direction: 1 | -1; readonly which: MarkerFilter }
  /** Stops a search or a seek where it is. */
  | { readonly kind: 'halt' }
  // View
  | { readonly kind: 'select'; readonly peer: Address | null }
  /** Switches between the calm screen and the detailed one. */
  | { readonly kind: 'showDetails'; readonly isDetailed: boolean }
  /** Shows a ring's table of files, or goes back to its finger tables. */
  | { readonly kind: 'showFiles'; readonly isShown: boolean }
  /** Follows the next operation. */
  | { readonly kind: 'follow' }
  /** Goes to the end of an operation, and keeps following it. Null releases it, or else the user's own. */
  | { readonly kind: 'hold'; readonly answer: OperationId | null }
  /** Plays the next hop, fault or change and pauses (1), or goes back to the previous one (−1). */
  | { readonly kind: 'playStep'; readonly direction: 1 | -1 }
  /**
   * Explains a result (by the number of its operation) or a message (by its sequence number). Without either, the
   * held request, the user's own one, or the last thing that went wrong before now.
   */
  | {
      readonly kind: 'why';
      readonly answer?: OperationId;
      readonly message?: number;
      readonly property?: string;
      /** The text of a failed expectation that has no event, such as a bound. */
      readonly expectation?: string;
      readonly unserved?: true;
    }
  /** Starts a branch without a cause of the explanation, counted from 0. Default: the next one. */
  | { readonly kind: 'without'; readonly cause?: number; readonly closesExplanation?: boolean }
  /** Removes the notice and the alert of the last action, and closes the explanation. */
  | { readonly kind: 'dismiss' }
  // Branches
  /** Injects an action now. On the trunk this starts a branch. */
  | { readonly kind: 'whatIf'; readonly action: Action }
  /** Starts a branch without one of the faults so far, at the same time. `fault` is its text. */
  | { readonly kind: 'withoutFault'; readonly fault: string }
  /** The same with other settings, as the user has typed them: `fanout=4 network.loss=5%`. */
  | { readonly kind: 'withSettings'; readonly settings: string }
  /** Injects what the user did in another run of the scenario, each at its time. Its notice outlasts the actions `after` it. */
  | {
      readonly kind: 'repeat';
      readonly injections: readonly TimedInjection[];
      readonly after?: readonly SessionAction[];
    }
  /** Starts an operation at a peer. The arguments have the form that they have in a scenario. */
  | {
      readonly kind: 'operate';
      readonly peer: string;
      readonly operation: string;
      readonly arguments: Readonly<Record<string, unknown>>;
      /** More arguments, as they were typed without their names. */
      readonly positional?: readonly string[];
      /** Whether the run plays hop by hop up to the result. */
      readonly plays?: boolean;
    }
  /** `timeline` is an id: 0 is the trunk. */
  | { readonly kind: 'switchTo'; readonly timeline: number }
  /** Compares the current timeline with another one; with the run that it branched from if the id is its own. */
  | { readonly kind: 'compare'; readonly timeline: number }
  /** Closes the alert, and so ends a comparison in progress. Any other action does that too. */
  | { readonly kind: 'closeAlert' }
  /** Deletes a branch with the bookmarks that only it has. Its own branches stay. */
  | { readonly kind: 'deleteBranch'; readonly timeline: number }
  /** Saves the current branch as a scenario. */
  | { readonly kind: 'save'; readonly path: string; readonly mayReplace: boolean }
  // Recordings and lessons
  /** Stores the selected process too. `panel` is the visible one; null for the picture. */
  | {
      readonly kind: 'bookmark';
      readonly title: string;
      readonly note: string;
      readonly ask: string | null;
      readonly panel: string | null;
    }
  /** `index` counts the bookmarks of the view. */
  | { readonly kind: 'goToBookmark'; readonly index: number }
  | {
      readonly kind: 'editBookmark';
      readonly index: number;
      readonly title: string;
      readonly note: string;
      readonly ask: string | null;
    }
  | { readonly kind: 'deleteBookmark'; readonly index: number }
  | { readonly kind: 'record'; readonly path: string; readonly mayReplace: boolean }
  | { readonly kind: 'lesson'; readonly step: LessonAction };

export type ActionOfKind<Kind extends SessionAction['kind']> = Extract<SessionAction, { kind: Kind }>;

/** Why an action was refused. */
export interface Refusal {
  readonly why: string;
  /** A file with this name exists. The same action with `mayReplace` replaces it. */
  readonly fileExists?: boolean;
}

export function refuseExistingFile(path: string): Refusal {
  return { why: `${path} exists already`, fileExists: true };
}

export function toRefusal(error: unknown): Refusal {
  rethrowEngineBug(error);
  return { why: error instanceof Error ? error.message : String(error) };
}
