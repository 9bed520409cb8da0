/**
 * A large ring has two panes: the whole ring, and a close-up with the pointers of a few neighbours.
 * Both show the subject of the headline: the peer of a story or a step, or the key of a request.
 */
import type { SceneCallout } from '../../sim/contract/callout.ts';
import type { Address, OperationRecord } from '../../sim/index.ts';
import { buildCloseUp, type CloseUp } from '../scene/close-up.ts';
import { listDamage, type RingState, readRing } from '../scene/ring-pointers.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { MAX_SCOUTED_NODES } from '../step-by-step/scout.ts';
import { type Player, readMoment } from '../time-travel/player.ts';
import { compareMoments } from '../timeline/timeline.ts';
import type { Texts } from '../wording/texts.ts';
import { RingHistory } from './ring-history.ts';
import type { Story } from './storyteller.ts';

/** A ring of so many peers names them all. */
const MAX_WITHOUT_PANES = 24;
/** A step is searched among the neighbours of so many of the latest victims. */
const MAX_RECENT_VICTIMS = 3;

/** What the screen is about. */
export interface PaneFocus {
  readonly story: Story | null;
  readonly followed: OperationRecord | null;
  /** Whether it has a wrong result that is to be shown. */
  readonly isWrong: boolean;
  /** The process that the current step of a repair hits or changes. */
  readonly stepped: Address | undefined;
}

export class Panes {
  readonly history: RingHistory;
  private readonly player: Player;
  /** Undefined until it is first needed. */
  private hasPointers: boolean | undefined;

  /** The run must be at its start. Its size then decides, so that churn never changes the frame. */
  constructor(player: Player, texts: Texts) {
    const { size } = player.simulation.world;
    this.player = player;
    this.history = new RingHistory(player, texts);
    if (size <= MAX_WITHOUT_PANES || size > MAX_SCOUTED_NODES) this.hasPointers = false;
  }

  get isLargeRing(): boolean {
    this.hasPointers ??= isRingWithPointers(this.history.drawScene(null));
    return this.hasPointers;
  }

  /** The processes that the latest faults have hit, the latest first. A close-up of their repair needs them. */
  listRecentVictims(): readonly Address[] {
    const here = readMoment(this.player);
    const faults = this.player.log.markers.faults.filter((each) => compareMoments(each, here) <= 0);
    const latest = faults.slice(-MAX_RECENT_VICTIMS).reverse();
    return latest.flatMap(({ subjects = [] }) => subjects).slice(0, MAX_RECENT_VICTIMS);
  }

  draw(whole: ShownScene, focus: PaneFocus): { readonly scene: ShownScene; readonly closeUp: CloseUp } {
    const closeUp = this.drawCloseUp(readRing(whole, this.player.simulation.world), focus);
    const { story, stepped } = focus;
    // The damage of a planned fault may be anywhere.
    const isAboutAll = stepped !== undefined || (story !== null && story.kind !== 'churn');
    return { scene: isAboutAll ? whole : dropOtherSubjects(whole, closeUp), closeUp };
  }

  private drawCloseUp(ring: RingState, { story, followed, isWrong, stepped }: PaneFocus): CloseUp {
    const around = (process: Address) => buildCloseUp(ring, { kind: 'peer', process });
    if (stepped !== undefined) {
      // The boxes stay in place while the steps are about the neighbours of one peer.
      const hasStepped = ({ peers }: CloseUp) => peers.slice(1, -1).some(({ process }) => process === stepped);
      return this.listRecentVictims().map(around).find(hasStepped) ?? around(stepped);
    }
    const damaged = listDamage(ring).map(({ process }) => process);
    const { subjects = [] } = story ?? {};
    if (subjects.length > 0) return around(subjects.find((each) => damaged.includes(each)) ?? subjects[0]);
    const past = followed !== null && isWrong ? this.history.findRingAt(followed) : undefined;
    if (past?.key !== undefined) return buildCloseUp(past, { kind: 'wrong result' });
    return ring.key === undefined && damaged.length > 0 ? around(damaged[0]) : buildCloseUp(ring, { kind: 'key' });
  }
}

const isRingWithPointers = ({ form, marks }: ShownScene) =>
  form === 'ring' && marks.some(({ successor }) => successor !== undefined);

/** Only the peers of the request and of the close-up keep their callouts. */
function dropOtherSubjects(scene: ShownScene, { kind: subject, peers }: CloseUp): ShownScene {
  const { callouts, steps = [] } = scene;
  if (callouts === undefined) return scene;
  const own = new Set([...peers.map(({ process }) => process), ...steps.flatMap(({ from, to }) => [from, to])]);
  const isOfRequest = (kind: string) => kind === 'route' || kind === 'misled' || kind === 'missed';
  // A later repair would contradict the close-up of a wrong result.
  const isOwn = ({ process, kind }: SceneCallout) =>
    isOfRequest(kind) || (own.has(process) && (kind !== 'fixed' || subject === 'peer'));
  return { ...scene, callouts: callouts.filter(isOwn) };
}
