/** Everything that a UI shows of the run at its current position. */

import type { Address, InFlight, OperationRecord } from '../../sim/index.ts';
import type { ReactionLine } from '../../sim/report/reactions.ts';
import type { Play } from '../../sim/scenario/play.ts';
import type { headerSections } from '../../sim/scenario/syntax/header.ts';
import type { ToldStory } from '../headline/headline.ts';
import type { CloseUp } from '../scene/close-up.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import type { Bookmark, EditableBookmark } from '../timeline/bookmarks.ts';
import type { EventMarker } from '../timeline/event-markers.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import type { Timeline } from '../timeline/timeline.ts';
import type { Texts } from '../wording/texts.ts';
import type { ExpectationStatus } from './expectations.ts';
import type { RepairSpan } from './faults.ts';
import type { Gauge } from './gauges.ts';
import type { OperationInfo, Suggestions } from './operation-suggestions.ts';
import type { Peer } from './peers.ts';
import type { QueueView } from './queue.ts';
import type { PastFault } from './scenario-edits.ts';
import type { Statistics } from './statistics.ts';

export interface ViewModel {
  readonly about: RunInfo;
  readonly nowUs: number;
  readonly events: number;
  /** How many of the timeline's injections have happened. Several can share an event and a time. */
  readonly injections: number;
  /** The first event that the user can go to. */
  readonly firstEvent: number;
  readonly fingerprint: string;
  readonly finished: boolean;
  /** Whether more events have the time `nowUs`, so that this time alone leads to a later state. */
  readonly isWithinInstant: boolean;
  /** Whether the run is playing, seeking or searching. */
  readonly isMoving: boolean;
  /** Whether the run can play beyond its end. */
  readonly canProlong: boolean;
  /** A demonstration shows little besides the picture and its steps. */
  readonly isDemonstration: boolean;
  /** The detailed screen tells no stories. */
  readonly isDetailed: boolean;
  /** What the screen is about in place of a request; see `readStory`. */
  readonly story: ToldStory | null;
  /** The second pane of a large ring; null if the picture has only one. */
  readonly closeUp: CloseUp | null;
  /** Whether the user or the script has chosen what the screen is about, so that no story takes its place. */
  readonly hasPriority: boolean;
  /** Whether the picture shows an entry of the list of steps. */
  readonly hasStep: boolean;
  readonly timeline: Timeline;
  readonly timelines: readonly TimelineInfo[];
  /** By address. */
  readonly peers: readonly Peer[];
  /** Messages in flight, in order of arrival. */
  readonly flights: readonly Flight[];
  /** Messages that were lost recently, the latest last. */
  readonly losses: readonly Loss[];
  readonly scene: ShownScene;
  /** The operations that ended last, the latest first. */
  readonly answers: readonly OperationRecord[];
  /** The operation that the UI follows. */
  readonly followed: OperationRecord | null;
  /** Whether the user has started it. */
  readonly isOwn: boolean;
  /** If the user holds it: which of its messages this is. */
  readonly held: string | null;
  /** What happens now, in one sentence. */
  readonly sentence: string;
  /** The latest events, oldest first. */
  readonly entries: readonly LogEntry[];
  /** Faults, violations and bookmarks so far, in order. */
  readonly chapters: readonly EventMarker[];
  readonly bookmarks: readonly Bookmark[];
  /** The bookmarks of this moment, oldest first, each with its `index` for `deleteBookmark` and its whole text. */
  readonly bookmarksHere: readonly { readonly index: number; readonly text: string }[];
  readonly editableBookmarks: readonly EditableBookmark[];
  /** The first wrong results and the latest ones up to now, in order. */
  readonly wrongResults: readonly EventMarker[];
  readonly repairs: readonly RepairSpan[];
  /** The system's latest reactions to faults, in order. */
  readonly reactions: readonly ReactionLine[];
  readonly expectations: readonly ExpectationStatus[];
  /** About settings that do not suit the run. A lesson has none: they would give its answers away. */
  readonly warnings: readonly string[];
  readonly statistics: Statistics;
  readonly gauges: readonly Gauge[];
  /** False in a network that is too large to read for each frame: gauges then have their latest sample. */
  readonly hasCurrentGauges: boolean;
  readonly counts: Counts;
  /** Details of the selected process. */
  readonly inspected: ProcessDetails | null;
  readonly operations: readonly OperationInfo[];
  readonly suggestions: Suggestions;
  /** Those of the scenario's `play`. */
  readonly buttons: Play['buttons'];
  readonly processMenu: Play['menu'];
  readonly texts: Texts;
  /** The stopped processes that can be restarted together. */
  listRestartable(): readonly Peer[];
  isHostDown(peer: Peer): boolean;
  /** Whether a fault slows some links, or makes them lose packets. */
  readonly isDegraded: boolean;
  /** Why no branch can have another scenario; null if one can. */
  readonly noEdits: string | null;
  /** What such a branch can leave out, and the paths of its settings. */
  listPastFaults(): readonly PastFault[];
  listSettings(): readonly string[];
  /** The system's other variants. */
  readonly variants: readonly string[];
}

export interface RunInfo {
  readonly title: string;
  /** What it shows, what to look at, and what to expect. */
  readonly parts: ReturnType<typeof headerSections>;
  readonly file: string;
  readonly system: string;
  readonly variant: string;
  readonly seed: string;
  /** How the scenario of this branch differs from that of the trunk. */
  readonly edits: readonly string[];
  readonly durationUs: number;
  /** The end of the warm-up. */
  readonly measuredFromUs: number;
  /** Infinity or missing if the measured time ends with the run. */
  readonly measuredUntilUs?: number | undefined;
}

export interface TimelineInfo {
  readonly timeline: Timeline;
  readonly parent: string | null;
  /** As in `RunInfo`. */
  readonly edits: readonly string[];
  readonly frontier: number;
  readonly isCurrent: boolean;
  /** The whole texts of the bookmarks that were set on it. */
  readonly bookmarks: readonly string[];
}

export interface Flight {
  /** Identifies the message while it is in flight. */
  readonly sequence: number;
  readonly transport: InFlight['transport'];
  readonly from: Address;
  readonly to: Address;
  readonly kind: string;
  readonly sentAtUs: number;
  /** Whether the followed operation caused it. */
  readonly isFollowed: boolean;
  readonly arrivesAtUs: number;
  /** From 0 (sent) to 1 (arrives). */
  readonly progress: number;
  readonly transfer?: InFlight['transfer'];
  readonly text: string;
}

export interface Loss {
  readonly from: Address;
  readonly to: Address;
  /** True if the network lost it. False if it arrived, but no process took it. */
  readonly isOnTheWay: boolean;
  readonly text: string;
}

export interface Counts {
  readonly live: number;
  readonly down: number;
  readonly sent: number;
  readonly lost: number;
  readonly flying: number;
}

export interface ProcessDetails {
  readonly peer: Peer;
  readonly host: string;
  readonly incarnation: number;
  readonly state: unknown;
  /** Its last step in the log, and the state before that step; null if the log has none. */
  readonly lastStep: { readonly entry: LogEntry; readonly before: unknown } | null;
  readonly timers: readonly { readonly text: string; readonly leftUs: number }[];
  readonly queue: QueueView | null;
  readonly waits: readonly { readonly to: Address; readonly text: string }[];
  readonly operations: readonly { readonly text: string; readonly sinceUs: number }[];
}
