/**
 * The pace `hops` of version 0.9.0, for its key scripts: what they inject after a `wait` depends on
 * it. Changes are followed only between requests, and a seek forgets them.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { Address, OperationRecord } from '../../sim/index.ts';
import { isIdleFault } from '../playback/event-markers.ts';
import type { IsTimeUp } from '../playback/mover.ts';
import { DWELL_MS, HOP_MS, Pacer, type PacerOptions } from '../playback/pacer.ts';
import type { Pace } from '../playback/speed.ts';
import { comparePositions, type Injection } from '../playback/timeline.ts';
import { describeCause } from './describe.ts';
import { MAX_SCOUTED_NODES, Scout } from './scout.ts';
import { type Change, createRepair, type RepairStep, readMoment } from './step.ts';

const MAX_NODES_WITH_ALL_CHANGES = 16;

export class LegacyPacer extends Pacer {
  private readonly getSelected: () => Address | null;
  private scout: Scout | null = null;
  private next: Change | null = null;
  private shown: RepairStep | null = null;
  /** Where the pacer has left the run. */
  private position: { readonly event: number; readonly injection: Injection | undefined } | null = null;
  /** In a large network, changes before this time are not followed. */
  private skipsUntilUs = 0;

  constructor(options: PacerOptions, getSelected: () => Address | null) {
    super(options);
    this.getSelected = getSelected;
  }

  override readStep(): RepairStep | null {
    return this.hasMoved ? null : this.shown;
  }

  override hideSteps(): void {
    this.shown = null;
  }

  override play(elapsedMs: number, isTimeUp: IsTimeUp, pace: Pace): boolean {
    if (this.hasMoved) this.restart();
    const hasResult = super.play(elapsedMs, isTimeUp, pace);
    this.position = { event: this.player.simulation.events, injection: this.injection };
    return hasResult;
  }

  protected override showInjection(): boolean {
    const isNew = super.showInjection();
    if (isNew) this.restart();
    return isNew;
  }

  protected override playRequest(request: OperationRecord, ms: number, isTimeUp: IsTimeUp): number {
    this.hideSteps();
    return super.playRequest(request, ms, isTimeUp);
  }

  protected override playIdle(ms: number, isOver: () => boolean, isTimeUp: IsTimeUp): void {
    const { simulation, hasDueInjection } = this.player;
    const untilUs = simulation.nowUs + Math.ceil(ms * this.idleUsPerMs) + SECOND;
    const change = hasDueInjection ? null : this.findNext(untilUs, isTimeUp);
    if (change === null) this.fastForward(ms, isOver);
    else if (change !== 'busy') this.playChange(change, ms, isOver);
  }

  private get injection(): Injection | undefined {
    return this.player.timeline.injections[this.player.position.injections - 1];
  }

  private get hasMoved(): boolean {
    return this.position?.event !== this.player.simulation.events || this.position.injection !== this.injection;
  }

  private restart(): void {
    const { timeline, position, simulation, log } = this.player;
    [this.next, this.shown, this.skipsUntilUs] = [null, null, 0];
    if (simulation.world.size > MAX_SCOUTED_NODES) return;
    this.scout ??= new Scout(log.plan, true);
    this.scout.goTo(timeline.injections.slice(0, position.injections), readMoment(this.player));
  }

  private findNext(untilUs: number, isTimeUp: IsTimeUp): Change | null | 'busy' {
    const { scout } = this;
    if (scout === null || this.player.simulation.world.size > MAX_SCOUTED_NODES) return null;
    while (this.next === null || this.isSkipped(this.next)) {
      if (isTimeUp()) return 'busy';
      if (!scout.continueSeek()) continue;
      const found = scout.advance(untilUs, this.getSelected());
      if (found === null) return null;
      this.next = found.change;
    }
    return this.next;
  }

  private isSkipped({ entry }: Change): boolean {
    const { world, events } = this.player.simulation;
    const isPast = entry.event <= events;
    if (world.size > MAX_NODES_WITH_ALL_CHANGES) return isPast || entry.timeUs < this.skipsUntilUs;
    return isPast && entry.operation !== null && entry.kind !== 'timer';
  }

  /** Skips to the message of a change, plays it, and stays at its effect. */
  private playChange(change: Change, ms: number, isOver: () => boolean): void {
    const { entry } = change;
    const { simulation } = this.player;
    const findFlight = () => simulation.findInFlight(({ sequence }) => sequence === entry.sequence).at(0);
    const hasHappened = () => simulation.events >= entry.event;
    const flight = entry.kind === 'failure' ? undefined : findFlight();
    if (flight !== undefined) {
      this.show(change);
      this.playHop(flight, HOP_MS, ms, () => hasHappened() || isOver());
    } else if (!hasHappened()) {
      this.fastForward(ms, () => hasHappened() || findFlight() !== undefined || isOver());
    }
    if (!hasHappened() || this.next === null) return;
    this.show(change);
    [this.next, this.skipsUntilUs, this.dwellMs] = [null, entry.timeUs + SECOND, DWELL_MS];
  }

  private show(change: Change): void {
    const { log, position } = this.player;
    const { changes = [] } = this.shown?.repair ?? {};
    if (changes.at(-1) === change) return;
    const fault = log.markers.chapters.findLast(
      (marker) => marker.kind === 'fault' && !isIdleFault(marker) && comparePositions(marker, position) <= 0,
    );
    const cause = fault?.kind === 'fault' ? describeCause(fault, this.player.simulation.world) : null;
    const repair = { ...createRepair(cause), changes: [...changes, change] };
    this.shown = { ...change.entry, kind: 'change', arrival: change.entry, repair };
  }
}
