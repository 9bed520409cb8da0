/**
 * A run that a lesson shows beside its own, or in its place. It is a session of its own, so it looks
 * as any run does. Its clock stands still: it moves only when the lesson needs a frame of it.
 */
import type { Plan, Simulation } from '../../sim/index.ts';
import type { Scenario } from '../../sim/scenario/load.ts';
import type { Clock } from '../clock.ts';
import { REAL_TIME } from '../pacing/speed.ts';
import type { Player } from '../time-travel/player.ts';
import type { ViewModel } from '../view-model/view-model.ts';
import type { SessionAction } from './action.ts';
import type { SessionOptions } from './options.ts';

/** `new Session(options)`. A session has side runs, so this file cannot import it. */
export type OpenSession = (options: SessionOptions) => {
  readonly player: Player;
  act(action: SessionAction): unknown;
  getSnapshot(): { readonly view: ViewModel };
};

const STILL_CLOCK: Clock = { now: () => 0, after: () => () => {}, soon: () => () => {} };

/** The UI waits for each move, so a move has at most this many events. */
const MAX_EVENTS = 200_000;

export class SideRun {
  private readonly session: ReturnType<OpenSession>;

  constructor(open: OpenSession, { plan, scenario }: { readonly plan: Plan; readonly scenario: Scenario }) {
    this.session = open({
      plan,
      scenario,
      edits: { overrides: [], seed: undefined },
      clock: STILL_CLOCK,
      speed: REAL_TIME,
      playing: false,
      fail(error) {
        throw error;
      },
    });
  }

  get simulation(): Simulation {
    return this.session.player.simulation;
  }

  get view(): ViewModel {
    return this.session.getSnapshot().view;
  }

  /** @throws Error if it is too far away. */
  goToTime(timeUs: number): void {
    this.seek({ kind: 'goTo', timeUs });
  }

  /** To the violation that makes an expectation fail, else to the first wrong result, else to the end. */
  goToFirstFailure(): void {
    const { player } = this.session;
    player.log.mute(true);
    player.forward(player.limitUs, MAX_EVENTS);
    const { markers } = player.log;
    const violation = markers.chapters.find((marker) => 'meaning' in marker && marker.meaning === 'wrong');
    const event = (violation ?? markers.after(-1, 'failed'))?.event ?? player.simulation.events;
    this.seek({ kind: 'goToEvent', event });
    player.refillLog();
  }

  select(name: string | null): void {
    const peer = name === null ? null : (this.simulation.world.named(name)?.address ?? null);
    this.session.act({ kind: 'select', peer });
  }

  private seek(action: SessionAction): void {
    this.session.act(action);
    if (!this.session.player.continueSeek(MAX_EVENTS)) throw new Error('the run has too many events');
  }
}
