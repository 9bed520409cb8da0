/**
 * The exercises of the gallery: of all settings that a reader may choose, only these solve them.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as famous from '../../../docs/examples/famous/index.ts';
import { hasPassed, initialValues, toOverrides } from '../../../player/lesson/exercise.ts';
import { runAttemptToEnd } from '../../../player/lesson/exercise-runs.ts';
import type { System } from '../../../sim/index.ts';
import { readRecording } from '../../../sim/recording/read.ts';

test.each([
  ['paid-twice', famous.payments, 'config.keptKeys=30'],
  ['two-holders', famous.fencing, 'traits.fencesWrites=true traits.fencesReads=true'],
  ['newer-write-loses', famous.lastWriteWins, 'config.commitWait=600ms'],
  ['two-main-databases', famous.failover, 'config.writeQuorum=2 config.electionQuorum=4'],
  ['old-plan-wins', famous.dnsPlans, 'traits.comparesOnWrite=true'],
  ['retry-storm', famous.retries, 'config.queueLimit=8'],
  ['two-phase-commit', famous.twoPhaseCommit, 'traits.guesses=true faults.0.crash.when=sent decided'],
  ['paxos-forgotten-promise', famous.paxos, 'config.quorum=4'],
])('the exercise of %s has one solution', (entry, system, solution) => {
  const { exercise } = readRecording(readFileSync(`docs/examples/famous/${entry}/${entry}.recording`), entry).lesson;
  const given = toOverrides(initialValues(exercise));
  const changesIn = (values) => toOverrides(values).filter((override) => !given.includes(override));
  const solutions = exercise.change
    .reduce((all, { key, values }) => all.flatMap((each) => values.map((value) => ({ ...each, [key]: value }))), [{}])
    .filter((values) => changesIn(values).length <= (exercise.atMost ?? Infinity))
    .filter((values) => hasPassed(runAttemptToEnd(exercise, values, system as unknown as System)));
  expect(solutions.map((values) => changesIn(values).join(' '))).toEqual([solution]);
});
