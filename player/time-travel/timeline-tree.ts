/** All timelines of a session, and what is known of each from executing it. */
import type { Checkpoint, Simulation } from '../../sim/index.ts';
import type { EventMarkers } from '../timeline/event-markers.ts';
import {
  comparePositions,
  earlier,
  lastCommonPosition,
  type Position,
  type SeekTarget,
  type Timeline,
} from '../timeline/timeline.ts';
import { Checkpoints } from './checkpoints.ts';

export interface TimelineProgress {
  /** The furthest position that was executed. */
  frontier: Position;
  /** The latest time that the clock has shown there. */
  frontierUs: number;
  /** Whether it was executed to the end of the run. */
  hasEnded: boolean;
}

const NOT_STARTED: Readonly<TimelineProgress> = {
  frontier: { event: 0, injections: 0 },
  frontierUs: 0,
  hasEnded: false,
};

export interface TimelineState extends TimelineProgress {
  readonly checkpoints: Checkpoints;
  markers: EventMarkers;
  /** Where the run was when the user switched to another timeline. */
  leftAt: SeekTarget | null;
}

export class TimelineTree {
  /** In order of creation, so the trunk is first. */
  timelines: readonly Timeline[] = [];
  /** By id. The id of a deleted timeline is not used again. */
  private readonly states: TimelineState[] = [];

  get nextId(): number {
    return this.states.length;
  }

  /** @param simulation at the start of the timeline. Its size limits the number of checkpoints. */
  add(timeline: Timeline, markers: EventMarkers, { world, pendingEvents }: Simulation): void {
    this.timelines = [...this.timelines, timeline];
    const checkpoints = new Checkpoints(world.size + pendingEvents);
    this.states.push({ ...NOT_STARTED, checkpoints, markers, leftAt: null });
  }

  /** Replaces a branch by a version with one more injection, or a later end. */
  extend(timeline: Timeline, markers: EventMarkers): void {
    this.timelines = this.timelines.map((each) => (each.id === timeline.id ? timeline : each));
    const state = this.stateOf(timeline);
    state.markers = markers;
    state.hasEnded = false;
  }

  delete({ id, parent }: Timeline): void {
    this.timelines = this.timelines.filter((each) => each.id !== id);
    for (const child of this.timelines) if (child.parent === id) child.parent = parent;
  }

  /**
   * A part of a lecture exists before its past is executed. A seek skips what other timelines have
   * executed of that past, so the timeline gets the markers from them.
   */
  inherit(timeline: Timeline): void {
    const state = this.stateOf(timeline);
    for (const other of this.timelines) {
      const { frontier, markers } = this.stateOf(other);
      const shared = earlier(frontier, lastCommonPosition(other, timeline));
      if (comparePositions(shared, state.frontier) > 0)
        Object.assign(state, { frontier: shared, frontierUs: 0, markers: markers.upTo(shared) });
    }
  }

  progressOf({ id }: Timeline): Readonly<TimelineProgress> {
    return this.states[id] ?? NOT_STARTED;
  }

  stateOf({ id, name }: Timeline): TimelineState {
    const state = this.states[id];
    if (state === undefined) throw new RangeError(`the line ${name} has no markers`);
    return state;
  }

  /**
   * The latest accepted checkpoint at or before a position. Up to the point where a timeline
   * branches off, the checkpoints of its ancestors are valid for it too.
   */
  findCheckpoint(
    timeline: Timeline,
    position: Position,
    accepts?: (checkpoint: Checkpoint) => boolean,
  ): Checkpoint | null {
    for (let owner: Timeline | null = timeline; owner !== null; owner = this.parentOf(owner)) {
      const limit = owner === timeline ? position : earlier(position, lastCommonPosition(owner, timeline));
      const found = this.stateOf(owner).checkpoints.before(limit, accepts);
      if (found !== null) return found;
    }
    return null;
  }

  private parentOf({ parent }: Timeline): Timeline | null {
    return this.timelines.find(({ id }) => id === parent) ?? null;
  }
}
