/** Compares the run with the recording that is played, as far as the user has seen it. */
import type { Plan } from '../../sim/index.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { type Divergence, divergenceLines, Replay } from '../../sim/recording/replay.ts';

/** The clock is read after this many events. */
const BATCH = 64;

export class ReplayChecker {
  readonly replay: Replay;
  private target = 0;
  /** Whether everything that was seen so far is checked. */
  private isDone = false;

  constructor(recording: Recording, plan: Plan) {
    this.replay = new Replay(recording, plan);
  }

  /** Checks up to an event; Infinity for the end. */
  setTarget(event: number): void {
    if (event <= this.target) return;
    this.target = event;
    this.isDone = false;
  }

  get isBehind(): boolean {
    return !this.isDone && !this.replay.finished;
  }

  get divergence(): Divergence | null {
    return this.replay.divergence;
  }

  work(isTimeUp: () => boolean): void {
    while (this.isBehind && !isTimeUp()) {
      if (this.replay.play(BATCH, false, this.target) < BATCH) this.isDone = true;
    }
  }

  /** Describes where the run first differs. @param engine the version of this program. */
  describeDivergence(engine: string): readonly string[] {
    const { divergence, recording, simulation } = this.replay;
    if (divergence === null) return [];
    const { plan, world } = simulation;
    return divergenceLines(divergence, recording, engine, { system: plan.system, world });
  }

  /** How many fingerprints the recording has. */
  get checks(): number {
    const { trail, moments } = this.replay.recording;
    return trail.checks.length + moments.length + 1;
  }
}
