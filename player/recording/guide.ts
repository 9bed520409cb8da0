/**
 * Leads the run through a recording. In a lesson it goes from stop to stop, and plays the part in
 * between in a few seconds. Otherwise it stops the run at the end of the recording.
 */
import type { Driver } from '../pacing/driver.ts';
import type { Pace } from '../pacing/speed.ts';
import type { Player } from '../time-travel/player.ts';
import type { Bookmark } from '../timeline/bookmarks.ts';
import { comparePositions, type Timeline } from '../timeline/timeline.ts';

export interface GuideOptions {
  readonly player: Player;
  readonly driver: Driver;
  /** The timeline of the recording. */
  readonly timeline: Timeline;
  readonly onArrival: (stop: Bookmark) => void;
  readonly onEnd: () => void;
}

interface Trip {
  readonly stop: Bookmark;
  /** Whether the run jumps to the stop. Otherwise the part in between is played. */
  readonly jumps: boolean;
  /** The user's speed, which is restored at the stop. */
  readonly speed: Pace['speed'];
}

/** Where a recording ends. */
interface RecordingEnd {
  readonly event: number;
  readonly us: number;
}

/** How long the part between two stops plays, on the user's clock. */
const TRIP_US = 4_000_000;

export const END_OF_RECORDING = 'The recording ends here. You can play the run further.';

export class Guide {
  private readonly options: GuideOptions;
  private trip: Trip | null = null;
  /** Where the recording ends; null after the run has been there. */
  private end: RecordingEnd | null = null;

  constructor(options: GuideOptions) {
    this.options = options;
  }

  /** Pauses the run there, if it is playing. */
  stopAt(end: RecordingEnd): void {
    this.end = end;
    this.options.player.bound = { timeline: this.options.timeline.id, us: end.us };
  }

  /** Goes to a stop. @param plays whether to play the part in between, if the stop lies ahead. */
  goTo(stop: Bookmark, plays: boolean): void {
    const { player, driver, timeline } = this.options;
    const speed = this.trip?.speed ?? driver.pace.speed;
    const { nowUs } = player.simulation;
    const isAhead =
      player.timeline === timeline &&
      comparePositions(player.position, stop) <= 0 &&
      nowUs < stop.timeUs &&
      !player.isSeeking;
    this.trip = { stop, jumps: !(plays && isAhead), speed };
    driver.halt();
    if (this.trip.jumps) {
      player.bound = null;
      driver.setPace({ ...driver.pace, playing: false });
      player.goToPosition(timeline, stop, stop.timeUs);
    } else {
      player.bound = { timeline: timeline.id, us: stop.timeUs };
      const factor = (stop.timeUs - nowUs) / TRIP_US;
      driver.setPace({ playing: true, direction: 1, speed: { kind: 'time', factor } });
    }
    driver.redraw();
  }

  /** Call this when the user goes elsewhere. @returns whether there was a trip to cancel. */
  cancelTrip(): boolean {
    if (this.trip === null) return false;
    this.endTrip(this.trip);
    return true;
  }

  /** The run differs from the recording, so there is nothing to follow. */
  detach(): void {
    this.cancelTrip();
    this.end = null;
    this.options.player.bound = null;
  }

  /** Called when the run has moved. */
  update(): void {
    if (this.options.player.isSeeking) return;
    if (this.trip !== null) this.arriveAtStop(this.trip);
    else if (this.end !== null) this.arriveAtEnd(this.end);
  }

  private endTrip({ speed }: Trip): void {
    const { player, driver } = this.options;
    this.trip = null;
    player.bound = null;
    driver.setPace({ ...driver.pace, playing: false, speed });
  }

  private arriveAtStop(trip: Trip): void {
    const { player, onArrival } = this.options;
    const { stop, jumps } = trip;
    if (jumps || this.isAt(stop)) {
      this.endTrip(trip);
      onArrival(stop);
    } else if (player.simulation.nowUs >= stop.timeUs) {
      // The run has already handled more events of the same instant than the stop allows.
      this.goTo(stop, false);
    }
  }

  private isAt(stop: Bookmark): boolean {
    const { player, timeline } = this.options;
    const hasArrived = player.timeline === timeline && comparePositions(player.position, stop) === 0;
    return hasArrived && player.simulation.nowUs === stop.timeUs;
  }

  private arriveAtEnd({ event, us }: RecordingEnd): void {
    const { player, driver, timeline, onEnd } = this.options;
    const { simulation } = player;
    if (player.timeline !== timeline || simulation.nowUs < us || simulation.events < event) return;
    if (driver.pace.playing && player.hasDueInjection) return;
    this.end = null;
    player.bound = null;
    // A user who went there by hand needs no notice.
    if (driver.pace.playing) onEnd();
    driver.setPace({ ...driver.pace, playing: false });
    if (simulation.events > event) {
      player.goTo({ timeline, event, timeUs: null, thenUs: us });
      driver.redraw();
    }
  }
}
