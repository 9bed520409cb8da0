/**
 * Opens a recording of an earlier release whose run is another one today. It is recorded again in
 * memory, with each change and bookmark at its time. So no other code meets a run that differs.
 */

import { formatDuration } from '../base/time.ts';
import { ProgramError } from '../contract/hosting.ts';
import { SetupError } from '../contract/setup-error.ts';
import { listBranches, toOtherBranch } from '../recording/lecture.ts';
import { submittedBranch } from '../recording/lesson/submission.ts';
import { listFailedExpectations } from '../recording/lost-effect.ts';
import { explainRecordedOnly, withRecordedOutputs } from '../recording/outputs.ts';
import { BY_TIME, recordAgain } from '../recording/recorder.ts';
import type { EarlierRun, Injection, RecordedEntry, Recording } from '../recording/recording.ts';
import { Replay } from '../recording/replay.ts';
import { type Action, namesEvent, type Plan } from '../scenario/plan.ts';
import { Simulation } from '../simulation/simulation.ts';
import { isEarlier, THIS_RELEASE } from './releases.ts';
import { listStoredFacts } from './stored-facts.ts';

/** Finds the times of the bookmarks that name an event, such as a recovery. Only the player knows these. */
type PlaceStops = (branch: Recording, plan: Plan) => Recording;

/** The last event at which a branch is known to be as recorded, and its time. */
interface Agreement {
  readonly event: number;
  readonly us: number;
  /** It is earlier than `us` if only a property differs. */
  readonly sameUntilUs: number;
}

/**
 * The recording itself, unless an earlier release made it and one of its runs differs.
 * @param plan of its scenario, without outputs or a log.
 */
export function withTodaysRun(stored: Recording, plan: Plan, placeStops: PlaceStops): Recording {
  if (!isEarlier(stored.engine)) return stored;
  const submitted = submittedBranch(stored);
  const listRuns = (plan: Plan) => [
    ...listBranches(stored, plan),
    ...(submitted ? [{ recording: submitted, plan }] : []),
  ];
  const recorded = withRecordedOutputs(plan, stored);
  const agreements = listRuns(recorded).map((each) => findAgreement(each.recording, each.plan));
  if (agreements.every((each) => each === null)) return stored;

  const isCut = explainRecordedOnly(recorded) !== null;
  const earlier: EarlierRun = {
    release: stored.engine,
    sameUntilUs: Math.min(...agreements.map((each) => each?.sameUntilUs ?? Infinity)),
    skipped: [],
    ...(isCut && { endedUs: stored.ended.us }),
  };
  const played = withRecordedOutputs(plan, { ...stored, earlier });
  const branches = listRuns(played);
  const skipped = new Set(stored.earlier?.skipped);
  const runs = branches.map(({ recording, plan }, index) => {
    const agreed = agreements[index];
    if (agreed === null) return { ...recording, engine: THIS_RELEASE };
    const given = isCut ? cutAt(recording, agreed, skipped) : withoutStaleChanges(recording, plan, agreed, skipped);
    return repeat(placeStops(given, plan), plan, agreed);
  });
  const { lecture, sheet } = stored;
  const main = lecture?.earlier.length ?? 0;
  const others = (from: number, count: number) =>
    runs.slice(from, from + count).map((each, index) => toOtherBranch(each, branches[from + index]));
  const { ended, moments, trail } = runs[runs.length - 1];
  const facts = isCut && (stored.earlier?.stored ?? listStoredFacts(stored, plan, new Simulation(played).world));
  const updated: Recording = {
    ...runs[main],
    earlier: { ...earlier, skipped: [...skipped], ...(facts && { stored: facts }) },
    lecture: lecture && { ...lecture, earlier: others(0, main), later: others(main + 1, lecture.later.length) },
    sheet: sheet && (submitted ? { ...sheet, branch: { ended, moments, trail } } : sheet),
  };
  if (updated.lecture === undefined || isCut) return updated;
  const failed = listFailedExpectations(updated, withRecordedOutputs(plan, updated));
  return { ...updated, lecture: { ...updated.lecture, failed: failed.length > 0 ? failed : undefined } };
}

/** Null if the whole run is as recorded. */
function findAgreement(recording: Recording, plan: Plan): Agreement | null {
  let replay: Replay;
  try {
    replay = new Replay(recording, plan);
  } catch (error) {
    // Already the start of a process has no recorded output.
    if (error instanceof ProgramError && explainRecordedOnly(plan) !== null) return { event: 0, us: 0, sameUntilUs: 0 };
    throw error;
  }
  replay.play();
  if (replay.divergence === null) return null;
  // The event that shows another result or violation is itself as recorded.
  const event = Math.min(replay.divergence.agreed, Math.max(0, replay.divergence.differs - 1));
  const us = playUntil(recording, plan, event).nowUs;
  // A run that is cut plays until `us`, and its notice says so.
  return { event, us, sameUntilUs: explainRecordedOnly(plan) === null ? Math.min(us, replay.propertyDiffersUs) : us };
}

function playUntil(recording: Recording, plan: Plan, event: number): Simulation {
  const replay = new Replay(recording, plan);
  replay.play(Infinity, false, event);
  return replay.simulation;
}

/** It keeps the place of a change, so that its branch stays a branch. No message has this number. */
const NO_CHANGE: Action = { kind: 'lose', sequence: Number.MAX_SAFE_INTEGER };

function skip(entry: Injection, skipped: Set<string>): Injection {
  skipped.add(`${entry.label} at ${formatDuration(entry.us)}`);
  return { ...entry, action: NO_CHANGE, label: `${entry.label} (not repeated)` };
}

/** Skips a change that has no effect now, or that names a message by its number: that is another message now. */
function withoutStaleChanges(recording: Recording, plan: Plan, agreed: Agreement, skipped: Set<string>): Recording {
  const simulation = playUntil(recording, plan, agreed.event);
  const hasEffect = ({ action, label, us }: Injection) => {
    simulation.runUntil(us);
    try {
      return !namesEvent(action) && simulation.inject(action, label).changed > 0;
    } catch (error) {
      if (error instanceof SetupError) return false;
      throw error;
    }
  };
  const move = (each: RecordedEntry) => (each.kind === 'injection' && !hasEffect(each) ? skip(each, skipped) : each);
  const moments = recording.moments.map((each) =>
    each.event > agreed.event ? { ...move(each), event: BY_TIME } : each,
  );
  return { ...recording, moments };
}

/** What real processes or missing code did cannot be computed, so the run ends where it stops to fit. */
function cutAt(recording: Recording, { event, us }: Agreement, skipped: Set<string>): Recording {
  const agreed = { event, us };
  const move = (each: RecordedEntry) => ({ ...(each.kind === 'injection' ? skip(each, skipped) : each), ...agreed });
  const moments = recording.moments.map((each) => (each.event > agreed.event ? move(each) : each));
  return { ...recording, moments, ended: { ...recording.ended, ...agreed, how: 'stopped' } };
}

/** Records one branch again. Its texts stay as they are, also if they name a process that this run lacks. */
function repeat(given: Recording, plan: Plan, agreed: Agreement): Recording {
  const bare = given.moments.map((each) => (each.kind === 'bookmark' ? { ...each, look: null, choices: null } : each));
  const again = recordAgain({ ...given, moments: bare }, plan, THIS_RELEASE, agreed.event);
  const moments = again.moments.map(({ event, us, fingerprint }, index) => {
    return { ...given.moments[index], event, us, fingerprint };
  });
  return { ...again, moments };
}
