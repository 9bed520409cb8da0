/** Timelines for the tests of exports: of small runs, or written by hand. */

import { type Timeline, TimelineWriter } from '../../../extensions/export/timeline.ts';
import { type OperationRecord, Simulation } from '../../../sim/index.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { loadText } from '../../support/load-text.ts';

/** Three seconds of a system. */
export function played(keys: string, fromUs = 0, system = 'greeters') {
  const timeline = new TimelineWriter(fromUs);
  const { plan } = loadText(`{ system: ${system}, duration: 3s, ${keys} }`);
  const simulation = new Simulation(plan, { observer: new StepRecorder(timeline) });
  simulation.runUntil(plan.durationUs);
  return { timeline, simulation };
}

export const QUIET = 'config: { beat: 1m }';
export const STUCK_LOOKUP =
  'nodes: 4, faults: { at: 1s, pause: n1 }, script: { at: 2s, lookup: { node: n1, key: 77 } }';
export const EMPTY: Timeline = { fromUs: 0, only: null, steps: [], losses: [], incidents: [], operations: [] };

/** By default it has no end. */
export const operationAt = (startUs: number, issuer = 0, parts: Partial<OperationRecord> = {}) =>
  ({
    issuer,
    startUs,
    operation: { kind: 'greet', target: 1 },
    endUs: null,
    outcome: null,
    judgement: null,
    ...parts,
  }) as OperationRecord;

/** A run with participants of these names. */
export const playedBy = (...names: string[]) =>
  played(`participants: ${JSON.stringify(Object.fromEntries(names.map((name) => [name, {}])))}`, 0, 'gossip');
