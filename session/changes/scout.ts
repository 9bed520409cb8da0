/**
 * Finds the next step that changes the picture. Whether a message changes anything is known only
 * when it arrives, but the audience must see it travel. So a second, hidden run goes ahead of the
 * visible one. The hidden run has only the injections so far, so a replay finds the same changes as
 * the session that recorded it.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { StateChange } from '../../sim/contract/describe.ts';
import type { Address } from '../../sim/index.ts';
import { withCoolDown } from '../../sim/scenario/cool-down.ts';
import type { LogEntry } from '../playback/event-log.ts';
import type { IsTimeUp } from '../playback/mover.ts';
import { Player } from '../playback/player.ts';
import type { Injection } from '../playback/timeline.ts';
import { describeChange } from './describe.ts';

export interface Change extends StateChange {
  /** The message, timer or failed request that causes the change. */
  readonly entry: LogEntry;
}

/** The user can prolong a branch, so the hidden run must not end before the visible one. */
const COOL_DOWN_US = 1e7 * SECOND;
const EVENTS_PER_SLICE = 500;
const BACKGROUND: readonly LogEntry['kind'][] = ['message', 'request', 'reply', 'failure', 'timer'];

export class Scout {
  private readonly visible: Player;
  private readonly getSelected: () => Address | null;
  private hidden: Player | null = null;
  /** Where the next search begins, unless it continues the last one. */
  private start: { readonly event: number; readonly nowUs: number; readonly injections: readonly Injection[] } | null =
    null;

  constructor(visible: Player, getSelected: () => Address | null) {
    this.visible = visible;
    this.getSelected = getSelected;
  }

  /** The next search begins where the visible run is now. */
  restart(): void {
    const { timeline, position, simulation } = this.visible;
    const injections = timeline.injections.slice(0, position.injections);
    this.start = { event: position.event, nowUs: simulation.nowUs, injections };
  }

  /** @returns the next change up to that time; null if there is none; `busy` if the search must continue. */
  findNext(untilUs: number, isTimeUp: IsTimeUp): Change | null | 'busy' {
    const hidden = this.prepare();
    while (!hidden.continueSeek(EVENTS_PER_SLICE)) if (isTimeUp()) return 'busy';
    const { simulation, log } = hidden;
    do {
      const judgedBefore = simulation.judged;
      if (untilUs < simulation.nowUs || hidden.forward(untilUs, 1) === 0 || simulation.breakdown !== null) return null;
      const entry = log.entries.findLast(({ step, event }) => step !== null || event < simulation.events);
      if (entry?.event !== simulation.events || !BACKGROUND.includes(entry.kind)) continue;
      const step = { process: entry.process, before: entry.step?.before, judgedBefore };
      const change = describeChange(step, simulation, this.getSelected());
      if (change !== null) return { ...change, entry };
    } while (!isTimeUp());
    return 'busy';
  }

  private prepare(): Player {
    this.hidden ??= new Player(withCoolDown(this.visible.log.plan, COOL_DOWN_US));
    const { hidden, start } = this;
    if (start === null) return hidden;
    const { event, nowUs, injections } = start;
    // An injection belongs to one list of earlier ones, so the last one identifies a timeline.
    const known = hidden.timelines.find((timeline) => timeline.injections.at(-1) === injections.at(-1));
    hidden.goToPosition(
      known ?? hidden.addRecording('scout', injections),
      { event, injections: injections.length },
      nowUs,
    );
    this.start = null;
    return hidden;
  }
}
