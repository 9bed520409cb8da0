import { describe, expect, test } from 'vitest';
import { formatDuration, SECOND } from '../../../../sim/index.ts';
import { JudgeFixture } from '../judge-fixture.ts';
import { around, BOUND } from './deadlines.ts';

describe('old metadata', () => {
  const SHORT = { expiry: '20s', t4: '3s', slack: '2s', maxAge: '10s' };
  const holding = (settings: Record<string, unknown> = SHORT, options = {}) =>
    new JudgeFixture(settings, options).at(1).publish(0).tell(0, 2);

  test('is a zombie after the expiry, one period and the slack', () => {
    expect(around(holding(), 'no zombie', 26, 0)).toEqual([
      undefined,
      'n2 holds version 0 of n0, which was made more than 25s ago',
    ]);
    expect(holding().at(27).check('no zombie')?.processes).toEqual([2, 0]);
  });

  test('is named, and not the newer metadata of another peer', () => {
    const fixture = holding().at(20).publish(0).tell(0, 1).at(30);
    expect(fixture.check('no zombie')?.processes).toEqual([2, 0]);
    expect(fixture.tell(0, 2).check('no zombie')).toBeNull();
  });

  test('does not count at a paused peer, or if nothing expires', () => {
    const fixture = holding().at(60);
    fixture.world.set('n2', { status: 'paused' });
    expect(fixture.check('no zombie')).toBeNull();
    const never = holding({ expiry: 'never' }).stop(0).at(10_000);
    expect([never.check('no zombie'), never.check('dead metadata gone')]).toEqual([null, null]);
  });

  test('has stale names after `maxAge` and the slack, if answers use it', () => {
    expect(around(holding(), 'no stale names', 13, 0)).toEqual([
      undefined,
      'n2 holds version 0 of n0, which it uses in answers, and which was made more than 12s ago',
    ]);
    const hardened = holding(SHORT, { variant: 'hardened' }).at(30);
    expect(hardened.check('no stale names')).toBeNull();
    expect(hardened.check('no zombie')?.processes).toEqual([2, 0]);
  });

  test('has stale names at a hardened peer that underestimates its age by more than the slack', () => {
    // `maxAge` is 10 s and the slack is 2 s. The receiver takes the version of second 1 to be new.
    const receivedAt = (seconds: number, moreUs: number) =>
      new JudgeFixture(SHORT, { variant: 'hardened' }).at(1).publish(0).at(seconds, moreUs).tell(0, 2);
    expect(around(receivedAt(3, 0), 'no stale names', 13, 0)).toEqual([undefined, undefined]);
    expect(around(receivedAt(3, 1), 'no stale names', 13, 0)).toEqual([
      undefined,
      'n2 holds version 1.0 of n0, which it uses in answers, and which was made more than 12s ago',
    ]);
  });

  test('of a dead peer is gone when it has spread and expired', () => {
    const fixture = holding().at(4).stop(1).stop(0);
    const boundUs = fixture.world.config.spreadBoundUs;
    expect(around(fixture, 'dead metadata gone', 27, boundUs)).toEqual([
      undefined,
      `n2 holds version 0 of n0, which died ${formatDuration(23 * SECOND + boundUs + 1)} ago`,
    ]);
    expect(fixture.forget(2, 0).check('dead metadata gone')).toBeNull();
  });
});

describe('restarts heard', () => {
  const restarted = () => new JudgeFixture().publish(0).tell(0, 1, 2).at(5).restart(0);

  test('counts from the first version after the restart', () => {
    expect(restarted().at(1000).check('restarts heard')).toBeNull();
    const fixture = restarted().at(9).publish(0).tell(0, 1);
    expect(around(fixture, 'restarts heard', 9, BOUND - 1)).toEqual([
      undefined,
      'n2 holds version 0 of n0, which is from before its restart',
    ]);
    expect(fixture.stop(0).check('restarts heard')).toBeNull();
  });

  test('gives a holder that starts later the time limit too', () => {
    const fixture = restarted().publish(0);
    const old = fixture.held(1, 0);
    fixture.tell(0, 1).at(20).restart(2).store(2, old);
    expect(around(fixture, 'restarts heard', 20, BOUND - 1).map(Boolean)).toEqual([false, true]);
  });
});
