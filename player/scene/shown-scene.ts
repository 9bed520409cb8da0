/** A scene as the UIs get it. `scene.ts` builds it. */

import type { Arrow, RichText, Scene, SceneNode, SceneTone } from '../../sim/index.ts';
import type { ResultSentence } from './caption.ts';
import type { ShownFiles } from './file-table.ts';
import type { ShownBox, ShownCut, ShownGrid, ShownMessage } from './scene-parts.ts';
import type { ShownSplit } from './shown-split.ts';
import type { ShownStep } from './steps.ts';

export interface ShownNode extends SceneNode {
  readonly shape: NonNullable<SceneNode['shape']>;
  readonly state: NonNullable<SceneNode['state']>;
  readonly word: string;
  readonly label: string;
  readonly tone: SceneTone;
  /** The priority of its label; `weight.ts` names the values. */
  readonly weight: number;
  /** Its minimum radius, if a UI writes inside it. */
  readonly least?: number;
  /** The share of its time that its `timer` has left, if that runs. */
  readonly timeLeft?: number | undefined;
  /** `paused` or `crashed`, to be written before its note. */
  readonly status?: string;
  /** How its symbol stands out among many others, in a terminal. */
  readonly emphasis?: 'bold' | 'inverted' | undefined;
  /** What follows its name on a ring that is drawn to scale. */
  readonly callout?: readonly [text: string, tone: SceneTone];
}

export interface ShownScene extends Scene {
  readonly marks: readonly ShownNode[];
  readonly arrows: readonly Arrow[];
  readonly steps?: readonly ShownStep[] | undefined;
  /** Undefined if the dashboard does not draw the scene with boxes. */
  readonly boxes?: readonly ShownBox[] | undefined;
  readonly grid?: ShownGrid | undefined;
  readonly messages?: readonly ShownMessage[];
  readonly cuts?: readonly ShownCut[];
  /** The sides of a partition, if they are the layout. */
  readonly split?: ShownSplit | undefined;
  /** In the scene of one of those regions: its index. */
  readonly region?: number;
  readonly files?: ShownFiles | undefined;
  /** Empty before the first operation. */
  readonly now: RichText;
  /** The parts of `now`, if it is the default sentence about an operation with a result. */
  readonly nowParts?: ResultSentence | undefined;
  readonly detail: RichText;
  /** Whether `detail` is the route of the arrows, and not the system's own text. */
  readonly hasRoute?: boolean;
  /** A request is held or something is explained, so all else is faded. */
  readonly stepsBack: boolean;
  /** The steps are those of a repair, and not the messages of a request. */
  readonly showsChanges?: boolean;
  /** The picture is about a story, and its arrows and steps are those of a request in the background. */
  readonly isRequestDimmed?: boolean;
  /** Only some of the nodes are drawn. The first of the facts says how many. */
  readonly isSample?: boolean;
  /** For a graph: the run plays or seeks, so the layout continues that of the last frame. */
  readonly isMoving?: boolean | undefined;
}
