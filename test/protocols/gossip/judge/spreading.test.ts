import { describe, expect, test } from 'vitest';
import { formatDuration } from '../../../../sim/index.ts';
import { JudgeFixture } from '../judge-fixture.ts';
import { around, BOUND } from './deadlines.ts';

describe('all up to date', () => {
  test('needs a version with the latest names, not the latest version', () => {
    const fixture = new JudgeFixture().publish(0, ['a']).tell(0, 1, 2).at(1).publish(0);
    expect(fixture.check('all up to date')).toBeNull();
    fixture.at(2).publish(0, ['b']).tell(0, 1).at(3).publish(0).at(5);
    expect(fixture.check('all up to date')).toEqual({
      message: 'n2 has version 0 of n0, which made version 2 3s ago',
      processes: [2, 0],
    });
    expect(fixture.stop(0).check('all up to date')).toBeNull();
  });

  test('names the incarnations if an older version has the larger number', () => {
    const fixture = new JudgeFixture().publish(0).publish(0).tell(0, 1, 2).at(5).restart(0).publish(0, ['b']);
    expect(fixture.check('all up to date')?.message).toMatch(
      /^n1 has version 1 \(incarnation 1\) of n0, which made version 0 \(incarnation 2\)/,
    );
  });

  test('also needs the names of a peer that has restarted with the same folder', () => {
    const fixture = new JudgeFixture().publish(0, ['a']).tell(0, 1).at(5).restart(0);
    expect(fixture.check('all up to date')).toBeNull();
    expect(fixture.publish(0).check('all up to date')?.message).toBe(
      'n2 has no version of n0, which made version 0 5s ago',
    );
    expect(fixture.tell(0, 2).check('all up to date')).toBeNull();
  });
});

describe('convergence', () => {
  const missing = `n2 has no version of n0, which made version 0 ${formatDuration(BOUND + 1)} ago`;

  test('gives each version the time limit', () => {
    const fixture = new JudgeFixture().at(1).publish(0).tell(0, 1).at(2).publish(0);
    expect(around(fixture, 'convergence', 1, BOUND)).toEqual([undefined, missing]);
  });

  test('gives a peer that starts later the time limit too', () => {
    const fixture = new JudgeFixture().at(1).publish(0).tell(0, 1).at(9).restart(2);
    expect(around(fixture, 'convergence', 9, BOUND - 1).map(Boolean)).toEqual([false, true]);
  });

  test('does not ask for versions of an earlier incarnation', () => {
    const fixture = new JudgeFixture().publish(0).at(5).restart(0).at(9).publish(0).tell(0, 1);
    expect(around(fixture, 'convergence', 9, BOUND)).toEqual([undefined, missing]);
  });
});
