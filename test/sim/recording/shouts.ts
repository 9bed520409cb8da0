/** A run with one event in each second. Events 1 and 2 are the starts, event 3 is at 1s, and event 10 at 8s. */
import { indices } from '../../../sim/base/collections.ts';
import { type Action, SECOND } from '../../../sim/index.ts';
import { BY_TIME, type Cue, recordRun } from '../../../sim/recording/recorder.ts';
import { originOf } from '../../support/sim/recordings.ts';
import { clerksPlan, does, script } from '../../support/systems/clerks.ts';

export const SHOUTS = indices(8).map((index) => does(`${index + 1}s`, 'shout'));
export const PLAN = clerksPlan(script(...SHOUTS));
export const ORIGIN = originOf('');
export const CRASH: Action = { kind: 'crash', who: [{ kind: 'name', name: '1' }], restartAfterUs: null, guard: false };

export const mark = (event: number, us = 0, remark = {}): Cue => ({ event, us, remark: { title: 'Here', ...remark } });

export const record = (cues: readonly Cue[] = [], plan = PLAN) =>
  recordRun(plan, ORIGIN, cues, { event: BY_TIME, us: 10 * SECOND }, 'complete');
