/** Judges whether a re-run fails in the same way as the recorded run. */

import type { OperationRecord } from '../../contract/world.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { Fact } from '../../steps/recorder.ts';
import { normalizeMessage } from '../runs/failure.ts';
import { isGood } from './question.ts';
import type { RecordedRun } from './recorded-run.ts';
import { isSameOperation, isWaitingFor } from './same-run.ts';

/**
 * How a re-run ends. `later`: not this failure, but soon one of its kind. `other`: inconclusive,
 * for example because the operation was never issued.
 */
export type RerunOutcome = 'fails' | 'later' | 'holds' | 'other';

/** Null unless this fact decides the re-run. */
export function judgeFact(fact: Fact, run: Simulation, original: RecordedRun): RerunOutcome | null {
  const { question, deadlineUs, recorded } = original;
  if (question.kind === 'answer' && fact.what === 'ended' && isSameOperation(fact.record, question.record))
    return judgeResult(fact.record, question.record, original);
  if (fact.what === 'breakdown') return judgeViolation(fact.violation.message, run, original);
  const isViolation = fact.what === 'property' && run.monitors[0].everHeld && deadlineUs === null;
  if (!isViolation || fact.message === null) return null;
  const isEarlierViolation = run.nowUs <= recorded.heldSinceUs && run.nowUs < question.us;
  return isEarlierViolation ? null : judgeViolation(fact.message, run, original);
}

/** For a re-run that no fact has decided. */
export function judgeEnd(run: Simulation, { question, deadlineUs }: RecordedRun): RerunOutcome {
  if (question.kind === 'answer')
    return question.record.endUs === null && isWaitingFor(question.record, run) ? 'fails' : 'other';
  if (run.monitors[0]?.gaveUp != null) return 'other';
  return deadlineUs === null || run.monitors[0].holds ? 'holds' : 'fails';
}

function judgeResult(replayed: OperationRecord, asked: OperationRecord, { plan, draws }: RecordedRun): RerunOutcome {
  if ((replayed.judgement?.verdict ?? '') !== asked.judgement?.verdict)
    return isGood(replayed, plan) ? 'holds' : 'other';
  // Longer delays can cause a wrong result of their own, through a timeout.
  const isAnother = withoutTimes(replayed.judgement?.why) !== withoutTimes(asked.judgement?.why);
  return isAnother && draws.intervention?.delays !== undefined ? 'other' : 'fails';
}

function judgeViolation(message: string, run: Simulation, { recorded, question }: RecordedRun): RerunOutcome {
  if (withoutTimes(message) === withoutTimes(recorded.message)) return 'fails';
  if (normalizeMessage(message, run) !== normalizeMessage(recorded.message, run)) return 'other';
  return run.nowUs > question.us ? 'later' : 'fails';
}

/** The first line of a message, without the times that a re-run may shift. */
function withoutTimes(message?: string | null): string {
  return (message ?? '').split('\n')[0].replace(/\d[\d.]{0,20}(?:us|ms|s|m|h)(?![a-z])/g, '#');
}
