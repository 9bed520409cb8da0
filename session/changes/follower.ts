/**
 * Chooses the changes that the picture follows between two requests. A small network shows each
 * change, and tells afterwards of those that happened during a request. A large network always has
 * many changes under way, so it follows one, and lets the others of that second pass.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { IsTimeUp } from '../playback/mover.ts';
import type { Player } from '../playback/player.ts';
import type { Injection } from '../playback/timeline.ts';
import type { Change, Scout } from './scout.ts';

const MAX_NODES_WITH_ALL_CHANGES = 16;
/** A larger picture has only a sample of the nodes, and a second run would be slow. */
const MAX_NODES = 1000;
/** A message with a longer latency is seen only for the last part of its way. */
const LOOKAHEAD_US = SECOND;
/** After this many changes, the list begins again. */
const MAX_LISTED = 99;
const NONE: readonly Change[] = [];

export class ChangeFollower {
  private readonly player: Player;
  /** Null if no change is followed. */
  private readonly scout: Scout | null;
  private next: Change | null = null;
  private listed = NONE;
  /** Where the pacer has left the run. */
  private position: { readonly event: number; readonly injection: Injection | undefined } | null = null;
  /** In a large network, changes before this time are not followed. */
  private skipsUntilUs = 0;

  constructor(player: Player, scout: Scout | null) {
    this.player = player;
    this.scout = scout;
  }

  /** The changes since the last request or fault. Empty if the user has moved the run elsewhere. */
  get shown(): readonly Change[] {
    return this.hasMoved ? NONE : this.listed;
  }

  private get injection(): Injection | undefined {
    return this.player.timeline.injections[this.player.position.injections - 1];
  }

  private get hasMoved(): boolean {
    return this.position?.event !== this.player.simulation.events || this.position.injection !== this.injection;
  }

  notePosition(): void {
    this.position = { event: this.player.simulation.events, injection: this.injection };
  }

  /** Restarts if the run is not at the position that was noted. */
  noticeSeek(): void {
    if (this.hasMoved) this.restart();
  }

  /** Forgets all that was found, because the run has another future. */
  restart(): void {
    this.scout?.restart();
    this.next = null;
    this.listed = NONE;
    this.skipsUntilUs = 0;
  }

  /** The change to follow, if the run is to play up to that time. See `Scout.findNext`. */
  findNext(untilUs: number, isTimeUp: IsTimeUp): Change | null | 'busy' {
    if (this.scout === null || this.player.simulation.world.size > MAX_NODES) return null;
    while (this.next === null || this.isSkipped(this.next)) {
      const found = this.scout.findNext(untilUs + LOOKAHEAD_US, isTimeUp);
      if (found === null || found === 'busy') return found;
      this.next = found;
      if (isTimeUp()) return 'busy';
    }
    return this.next;
  }

  private isSkipped({ entry }: Change): boolean {
    const { world, events } = this.player.simulation;
    const isPast = entry.event <= events;
    if (world.size > MAX_NODES_WITH_ALL_CHANGES) return isPast || entry.timeUs < this.skipsUntilUs;
    // The steps of a request have shown its own messages.
    return isPast && entry.operation !== null && entry.kind !== 'timer';
  }

  /** Adds the change that was found to the picture. */
  show(): void {
    const { next, listed } = this;
    if (next !== null && listed.at(-1) !== next) this.listed = listed.length < MAX_LISTED ? [...listed, next] : [next];
  }

  /** Shows the change that was found, and goes on to the next one. @returns false after a restart. */
  finish(): boolean {
    if (this.next === null) return false;
    this.show();
    this.skipsUntilUs = this.next.entry.timeUs + SECOND;
    this.next = null;
    return true;
  }

  /** Leaves the picture to a request or a fault. */
  hide(): void {
    this.listed = NONE;
  }
}
