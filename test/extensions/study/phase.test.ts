/** A study marks the time of a periodic check as having a fixed phase, unless the phase or the fault is random. */

import { describe, expect, test } from 'vitest';
import { listMarks } from '../../../extensions/study/warnings.ts';
import { DETECTORS, SMALL } from '../../protocols/common/detectors.ts';
import { toScenario } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';

function listMarksOf({ system, keys, measure }, more = {}) {
  const results = runStudy(system, toScenario(system, `${SMALL}, ${keys}`), { measure, ...more });
  const [cell] = results.cells();
  return listMarks(cell, results.study.measures[0]);
}

describe.each(DETECTORS)('$measure', (detector) => {
  test('is marked by default, unlike a metric that does not depend on the phase', () => {
    expect(listMarksOf(detector)).toEqual(['fixed phase']);
    expect(listMarksOf({ ...detector, measure: 'messages sent per node' })).toEqual([]);
  });

  test('is not marked if the faults come at random times', () => {
    const keys = detector.keys.replace('at: 10s', 'rate: 1/2s, from: 2s, until: 10s');
    expect(listMarksOf({ ...detector, keys })).toEqual([]);
  });

  test('is not marked if the phases are random', () => {
    expect(listMarksOf(detector, { repeat: 40, set: { 'config.phase': 'random' } })).toEqual([]);
  });
});
