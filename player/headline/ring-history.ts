/**
 * The recent past of a large ring: its pointers at a wrong result, which may be repaired a moment later.
 *
 * They are noted while the run plays. After a jump, the last seconds are executed again, so a moment
 * has the same picture however the run came there. The end of a run has no history: its picture shows
 * the final state, and a jump there need not wait.
 */
import type { OperationId, OperationRecord } from '../../sim/index.ts';
import type { Fact } from '../../sim/steps/recorder.ts';
import { CHANGE_US, type RingState, readRing } from '../scene/ring-pointers.ts';
import { buildScene } from '../scene/scene.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import type { Player } from '../time-travel/player.ts';
import type { Timeline } from '../timeline/timeline.ts';
import type { Texts } from '../wording/texts.ts';
import { listToldResults, TURN_US } from './turns.ts';

/** The request of a turn may have begun in the turn before. */
const HISTORY_US = 2 * TURN_US;
/** For each timeline. */
const MAX_KEPT = 64;

export class RingHistory {
  /** Reading the ring would slow down a seek or a fast run, so whoever draws the frames turns it on. */
  isOn = false;
  private isReplaying = false;
  private readonly byTimeline = new WeakMap<Timeline, Map<OperationId, RingState>>();
  private readonly player: Player;
  private readonly texts: Texts;

  constructor(player: Player, texts: Texts) {
    this.player = player;
    this.texts = texts;
    player.log.onFact = (fact) => this.observe(fact);
  }

  /** The ring at the end of that operation, if it was noted or is the present. */
  findRingAt(record: OperationRecord): RingState | undefined {
    const isNow = record.endUs === this.player.simulation.nowUs;
    const noted = this.player.isAtEnd ? undefined : this.rings.get(record.id);
    return noted ?? (isNow ? this.readRing(record) : undefined);
  }

  /**
   * Executes the last seconds again if a ring or their log is missing, and returns to the current position.
   * @param wrong the wrong result that is to be shown.
   */
  complete(wrong: OperationRecord | null): void {
    const { player } = this;
    const { nowUs } = player.simulation;
    if (player.isAtEnd || nowUs === 0) return;
    const fromUs = Math.max(0, Math.min(nowUs - HISTORY_US, wrong?.startUs ?? Infinity) - 1);
    if ((wrong === null || this.rings.has(wrong.id)) && this.isLoggedFrom(fromUs)) return;
    const here = player.currentTarget();
    player.goToTime(fromUs);
    player.finishSeek();
    this.isReplaying = true;
    player.forward(nowUs - 1);
    player.goTo(here);
    player.finishSeek();
    this.isReplaying = false;
  }

  /** The present scene, without any focus but that request. */
  drawScene(followed: OperationRecord | null): ShownScene {
    const none = { selected: null, explained: null, isHeld: false, answers: [], trace: [], violation: [] };
    return buildScene(
      this.player.simulation,
      { ...none, followed, recentUs: CHANGE_US, showsFiles: false },
      this.texts,
    );
  }

  /** Whether the log goes back to that time, or as far as it can. The arrows of requests come from it. */
  private isLoggedFrom(timeUs: number): boolean {
    const { log, firstEvent } = this.player;
    return log.entries[0]?.timeUs <= timeUs || log.isFull || log.coversFrom(firstEvent);
  }

  private observe(fact: Fact): void {
    const { log, simulation, isSeeking } = this.player;
    if (fact.what !== 'ended' || (!this.isReplaying && (!this.isOn || isSeeking || log.isMuted))) return;
    const { id, judgement } = fact.record;
    if (simulation.plan.system.judge.verdicts[judgement?.verdict ?? '']?.good) return;
    if (listToldResults(this.player, fact.record).at(-1)?.record.id !== id) return;
    const { rings } = this;
    // The ring that was noted longest ago makes room.
    rings.delete(id);
    rings.set(id, this.readRing(fact.record));
    if (rings.size > MAX_KEPT) rings.delete(rings.keys().next().value as OperationId);
  }

  private readRing(followed: OperationRecord): RingState {
    return readRing(this.drawScene(followed), this.player.simulation.world);
  }

  private get rings(): Map<OperationId, RingState> {
    const { timeline } = this.player;
    const rings = this.byTimeline.get(timeline) ?? new Map();
    this.byTimeline.set(timeline, rings);
    return rings;
  }
}
