import { describe, test } from 'vitest';
import { sample } from '../../support/long.ts';
import { compareWithTrace, FAULTS, STARTERS } from './starters.ts';

const SYSTEMS = Object.keys(STARTERS);
const CASES = Object.keys(FAULTS).flatMap((fault) => [false, true].map((hasWrites) => ({ fault, hasWrites })));

describe.each(SYSTEMS)('both tables of the starter of %s follow from the trace', (system) => {
  test.each(sample(CASES, system, SYSTEMS))('$fault, with writes: $hasWrites', ({ fault, hasWrites }) =>
    compareWithTrace(system, fault, hasWrites),
  );
});
