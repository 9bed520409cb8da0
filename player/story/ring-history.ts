/**
 * The recent past of a large ring: where it was damaged at each whole second, and its pointers at a
 * wrong result. The present state cannot tell that a pointer has just been repaired.
 *
 * The samples are taken while the run plays. After a jump, the last seconds are executed again, so
 * a moment has the same history however the run came there. The end of a run has no history: its
 * picture shows the final state, and a jump there need not wait.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { Address, OperationId, OperationRecord } from '../../sim/index.ts';
import type { Fact } from '../../sim/steps/recorder.ts';
import { isChanging } from '../picture/close-up.ts';
import {
  byAge,
  CHANGE_US,
  hasCrashed,
  listDamage,
  type RingPeer,
  type RingState,
  readRing,
} from '../picture/ring-pointers.ts';
import { buildScene, type ShownScene } from '../picture/scene.ts';
import type { Player } from '../playback/player.ts';
import type { Timeline } from '../playback/timeline.ts';
import type { Texts } from '../view/texts.ts';
import { chooseWrongResult } from './request.ts';

/** Where something is going on. In both lists, the most important comes first. */
export interface RingSample {
  /** See `listDamage`. A join or a leave makes pointers wrong for a moment, which does not count yet. */
  readonly damaged: readonly Address[];
  /** The peers that are joining, leaving or paused, or have joined or left within the last second. */
  readonly changing: readonly Address[];
}

interface Samples {
  /** By whole second: the ring before the first event of that second. */
  readonly seconds: Map<number, RingSample>;
  readonly results: Map<OperationId, RingState>;
}

/** The close-up depends on this many seconds. */
const HISTORY_SECONDS = 8;
/** Of each kind, for each timeline. */
const MAX_KEPT = 64;

export class RingHistory {
  /** Sampling would slow down a seek or a fast run, so whoever draws the frames turns it on. */
  isOn = false;
  private isReplaying = false;
  private readonly byTimeline = new WeakMap<Timeline, Samples>();
  private readonly player: Player;
  private readonly texts: Texts;

  constructor(player: Player, texts: Texts) {
    this.player = player;
    this.texts = texts;
    player.log.onFact = (fact) => this.observe(fact);
  }

  /** The samples up to now, the latest last. */
  listSamples(): readonly RingSample[] {
    if (this.player.isAtEnd) return [];
    return this.listSeconds().flatMap((second) => this.samples.seconds.get(second) ?? []);
  }

  /** The ring at the end of that operation, if it was sampled or is the present. */
  findRingAt(record: OperationRecord): RingState | undefined {
    const isNow = record.endUs === this.player.simulation.nowUs;
    const sampled = this.player.isAtEnd ? undefined : this.samples.results.get(record.id);
    return sampled ?? (isNow ? this.readRing(record) : undefined);
  }

  /**
   * Executes the last seconds again if a sample or their log is missing, and returns to the current position.
   * @param wrong the wrong result that is to be shown.
   */
  complete(wrong: OperationRecord | null): void {
    const { player, samples } = this;
    if (player.isAtEnd) return;
    const seconds = this.listSeconds();
    const hasSamples = seconds.every((second) => samples.seconds.has(second));
    const hasResult = wrong === null || samples.results.has(wrong.id);
    const { nowUs } = player.simulation;
    const fromUs = Math.max(0, (toSecond(nowUs) - HISTORY_SECONDS + 1) * SECOND - 1);
    if (nowUs === 0 || (hasSamples && hasResult && this.isLoggedFrom(fromUs))) return;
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

  /** The recent seconds whose first event has happened. Nothing comes before the second 0. */
  private listSeconds(): readonly number[] {
    const { log, simulation } = this.player;
    const first = Math.max(1, toSecond(simulation.nowUs) - HISTORY_SECONDS + 1);
    const length = toSecond(log.entries.at(-1)?.timeUs ?? 0) - first + 1;
    return Array.from({ length }, (_, index) => first + index);
  }

  /** The log has no entry for this fact yet, and an event has not changed any state yet. */
  private observe(fact: Fact): void {
    const { log, simulation, isSeeking } = this.player;
    if (!this.isReplaying && (!this.isOn || isSeeking || log.isMuted)) return;
    if (fact.what === 'ended' && chooseWrongResult(this.player, fact.record)?.id === fact.record.id)
      keep(this.samples.results, fact.record.id, this.readRing(fact.record));
    const now = toSecond(simulation.nowUs);
    const before = toSecond(log.entries.at(-1)?.timeUs ?? simulation.nowUs);
    if (before >= now) return;
    const sample = sampleRing(this.readRing(null));
    for (let second = Math.max(before, now - HISTORY_SECONDS) + 1; second <= now; second++)
      keep(this.samples.seconds, second, sample);
  }

  private readRing(followed: OperationRecord | null): RingState {
    return readRing(this.drawScene(followed), this.player.simulation.world);
  }

  private get samples(): Samples {
    const { timeline } = this.player;
    const samples = this.byTimeline.get(timeline) ?? { seconds: new Map(), results: new Map() };
    this.byTimeline.set(timeline, samples);
    return samples;
  }
}

function sampleRing(ring: RingState): RingSample {
  const isUnderWay = (peer: RingPeer) =>
    peer.changedUs !== null && !hasCrashed(peer) && (isChanging(peer) || ring.timeUs <= peer.changedUs + SECOND);
  const damage = listDamage(ring);
  const changing = [...damage, ...ring.peers.filter(isUnderWay).sort(byAge)].filter(isUnderWay);
  const paused = ring.peers.filter(({ state }) => state === 'paused');
  const toAddress = ({ process }: RingPeer) => process;
  return {
    damaged: damage.filter((peer) => !isUnderWay(peer)).map(toAddress),
    changing: [...changing, ...paused].map(toAddress),
  };
}

/** Between two samples, only a crash is urgent. Other damage may be gone in the next frame. */
export function samplePresent(ring: RingState): RingSample {
  const { damaged, changing } = sampleRing(ring);
  const crashed = ring.peers.filter(hasCrashed).map(({ process }) => process);
  return { damaged: damaged.filter((each) => crashed.includes(each)), changing: [...damaged, ...changing] };
}

const toSecond = (timeUs: number) => Math.floor(timeUs / SECOND);

/** Drops the entry that was set longest ago. */
function keep<Value>(map: Map<number, Value>, key: number, value: Value): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > MAX_KEPT) map.delete(map.keys().next().value as number);
}
