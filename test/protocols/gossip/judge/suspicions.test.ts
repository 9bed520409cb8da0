import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { JudgeFixture } from '../judge-fixture.ts';
import { around, BOUND } from './deadlines.ts';

describe('suspicions', () => {
  const known = (settings = {}) =>
    new JudgeFixture({ suspicion: '10s', ...settings }).publish(0).publish(1).tell(1, 2).tell(0, 2);

  test('of a dead peer are due after `suspicion` and the time limit', () => {
    const fixture = known().at(4).stop(1);
    expect(around(fixture, 'dead suspected', 14, BOUND - 1)).toEqual([undefined, 'n2 trusts n1, which is dead']);
    expect(fixture.check('dead suspected')?.processes).toEqual([2, 1]);
    expect(fixture.suspect(2, 1).check('dead suspected')).toBeNull();
    expect(fixture.check('no false suspicion')).toBeNull();
  });

  test('are due later at a peer that started later', () => {
    const fixture = known().at(4).stop(1).at(6).restart(2).tell(1, 2);
    expect(around(fixture, 'dead suspected', 16, BOUND - 1).map(Boolean)).toEqual([false, true]);
  });

  test('of a live peer are false, and without a detector there are none to check', () => {
    const found = known().suspect(2, 1).check('no false suspicion');
    expect(found).toEqual({ message: 'n2 suspects n1, which is alive', processes: [2, 1] });
    const off = known({ suspicion: 'never' }).suspect(2, 0).stop(1).at(1000);
    expect([off.check('no false suspicion'), off.check('dead suspected')]).toEqual([null, null]);
  });

  test('are counted once, with the time until a death is detected and until a mistake ends', () => {
    const fixture = known().at(2).suspect(2, 0).at(3).stop(1).at(8);
    fixture.patch(2, { suspects: [...fixture.stateOf(2).suspects, { origin: 1, sinceUs: 8 * SECOND }] });
    expect(fixture.judged.mistakes.count).toBe(0);
    expect(fixture.at(9).suspect(2).judged).toMatchObject({
      falseSuspicions: 1,
      detections: { count: 1, sumUs: 5 * SECOND },
      mistakes: { count: 1, sumUs: 7 * SECOND },
    });
    // The clock of the peer is ahead.
    fixture.patch(2, { suspects: [{ origin: 0, sinceUs: 99 * SECOND }] }).suspect(2);
    expect(fixture.judged.mistakes).toMatchObject({ count: 2, sumUs: 7 * SECOND });
  });
});
