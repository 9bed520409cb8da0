/**
 * A second, hidden run that goes ahead of the visible one. Whether a message changes anything is
 * known only when it arrives, but the audience must see it travel. If the visible run went ahead and
 * back instead, its recording would include events that nobody has seen.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { Address, Kinded, OperationRecord, Plan } from '../../sim/index.ts';
import { withCoolDown } from '../../sim/scenario/cool-down.ts';
import type { Fact, FactOf } from '../../sim/steps/recorder.ts';
import { Player, readMoment } from '../time-travel/player.ts';
import { nameTargets } from '../timeline/event-markers.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import type { Injection, Moment } from '../timeline/timeline.ts';
import { describeCause, describeChange } from './describe.ts';
import type { Cause, Change } from './step.ts';

/** What one event or injection has done. */
export interface Observation {
  readonly moment: Moment;
  readonly isInjected: boolean;
  readonly entries: readonly LogEntry[];
  readonly begun: readonly OperationRecord[];
  readonly cause: Cause | null;
  readonly change: Change | null;
}

/** A larger picture has only a sample of the nodes, and a second run would be slow. */
export const MAX_SCOUTED_NODES = 1000;
/** The user can prolong a branch, so the hidden run must not end before the visible one. */
const COOL_DOWN_US = 1e7 * SECOND;
const EVENTS_PER_SLICE = 500;
const BACKGROUND: readonly LogEntry['kind'][] = ['message', 'request', 'reply', 'failure', 'timer'];

export class Scout {
  readonly player: Player;

  constructor(plan: Plan) {
    this.player = new Player(withCoolDown(plan, COOL_DOWN_US));
  }

  /** Starts a seek on the timeline with these injections. */
  goTo(injections: readonly Injection[], moment: Moment): void {
    const { player } = this;
    // An injection belongs to one list of earlier ones, so the last one identifies a timeline.
    const known = player.timelines.find((timeline) => timeline.injections.at(-1) === injections.at(-1));
    player.goToPosition(known ?? player.addRecording('scout', injections), moment, moment.timeUs);
  }

  /** @returns whether the seek is complete. */
  continueSeek(): boolean {
    return this.player.continueSeek(EVENTS_PER_SLICE);
  }

  /** Executes one event or injection. Null if there is none up to that time. */
  advance(untilUs: number, selected: Address | null): Observation | null {
    const { player } = this;
    const { simulation, log, position } = player;
    const [judgedBefore, last] = [simulation.judged, log.entries.at(-1)];
    const facts: Fact[] = [];
    let tag: Kinded | undefined;
    log.onFact = (fact) => {
      facts.push(fact);
      // The engine reuses its inputs, so the tag is read at once.
      if (fact.what === 'input' && (fact.input.kind === 'reply' || fact.input.kind === 'failure'))
        tag = fact.input.tag as Kinded;
    };
    const hasMoved = untilUs >= simulation.nowUs && player.stepForward(untilUs);
    log.onFact = null;
    if (!hasMoved || simulation.contractViolation !== null) return null;
    const moment = readMoment(player);
    const entries = log.entries.slice(log.entries.lastIndexOf(last as LogEntry) + 1);
    const entry = entries.findLast(({ step }) => step !== null);
    const isBackground = entry?.event === moment.event && BACKGROUND.includes(entry.kind);
    const change = isBackground ? describeChange({ entry, tag, judgedBefore }, simulation, selected) : null;
    const fault = facts.findLast(isEffectiveFault);
    return {
      moment,
      isInjected: moment.injections > position.injections,
      entries,
      begun: facts.flatMap((fact) => (fact.what === 'began' ? fact.record : [])),
      cause: fault ? describeCause({ ...fault, ...nameTargets(fault, simulation.world) }, simulation.world) : null,
      change,
    };
  }
}

function isEffectiveFault(fact: Fact): fact is FactOf<'fault'> {
  return fact.what === 'fault' && (fact.changed > 0 || fact.lasts);
}
