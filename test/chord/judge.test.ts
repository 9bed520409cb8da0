// The judge's verdicts on tables with dead or missing entries.

import { expect, test } from 'vitest';
import { chord } from '../../protocols/chord/index.ts';
import { SECOND } from '../../sim/index.ts';
import { at, crash, operation, type Parts, run } from '../support/protocols/runs.ts';

/** A ring of four. It checks predecessors every ten seconds, but successors and fingers only once an hour. */
const base: Parts = {
  variant: 'paper',
  durationUs: 60 * SECOND,
  settings: {
    idBits: 6,
    ids: [8, 20, 40, 56],
    successors: 2,
    stabilize: '1h',
    fixFingers: '1h',
    checkPredecessor: '10s',
  },
};

function judged(kind: 'info' | 'fingerTable', node: string, actions: Parts['actions'] = []) {
  const result = run(chord, { ...base, actions: [...actions, at(40 * SECOND, operation(kind, node))] });
  return result.simulation.history[0].judgement;
}

test('tables that are as the membership are correct', () => {
  expect(judged('info', '8')).toEqual({ verdict: 'correct' });
  expect(judged('fingerTable', '8')).toEqual({ verdict: 'correct' });
});

test('tables that name a dead peer are stale', () => {
  const dead = [at(20 * SECOND, crash('20'))];
  const why = 'key 9 belongs to 40, the answer was 20, which is gone';
  expect(judged('info', '8', dead)).toEqual({ verdict: 'stale', why });
  expect(judged('fingerTable', '8', dead)).toEqual({ verdict: 'stale', why });
});

test('a member that knows no predecessor, though there are other members, is not correct', () => {
  expect(judged('info', '20', [at(20 * SECOND, crash('8'))])).toEqual({
    verdict: 'false negative',
    why: 'a place in its tables is empty, though there are other members',
  });
});
