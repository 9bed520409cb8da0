import { describe, expect, test } from 'vitest';
import { toArray } from '../../../../protocols/gossip/judge/sequence.ts';
import { JudgeFixture } from '../judge-fixture.ts';

test('the means are accurate below an error of 1 %', () => {
  const fixture = new JudgeFixture({ pushSum: { every: '1s' } });
  const estimating = (...sums: number[]) => {
    for (const [peer, sum] of sums.entries()) {
      fixture.world.set(`n${peer}`, { boot: { ...fixture.world.process(peer).boot, value: 100 } });
      fixture.patch(peer, { pushSum: { ...fixture.stateOf(peer).pushSum!, sum } });
    }
    return fixture.check('means accurate');
  };
  expect(estimating(100, 99.01, 100.99)).toBeNull();
  expect(estimating(100.5, 99, 101)).toEqual({ message: 'n1 estimates 99, but the mean is 100', processes: [1] });
  expect(estimating(100, 100, 123.456789)?.message).toBe('n2 estimates 123.457, but the mean is 100');
});

describe('what must never happen', () => {
  test('a holder goes back to an older incarnation, which has the larger version', () => {
    const fixture = new JudgeFixture().publish(0).publish(0);
    const { own } = fixture.stateOf(0);
    fixture.store(1, { ...own, incarnation: 2, version: 0 }).store(1, { ...own, incarnation: 1 });
    expect(fixture.check('version monotonic')?.message).toBe(
      'n1 went back from version 2.0 of n0 (incarnation 2) to version 1.1 (incarnation 1)',
    );
  });

  test('a holder, or the origin, goes back to an older version', () => {
    const fixture = new JudgeFixture().publish(0);
    const { own } = fixture.stateOf(0);
    fixture.publish(0).tell(0, 1).store(1, own);
    expect(fixture.check('version monotonic')).toEqual({
      message: 'n1 went back from version 1 of n0 to version 0',
      processes: [1],
    });
    expect(fixture.patch(0, { own }).judged.regressions).toMatchObject({ count: 2, last: { processes: [0] } });
    expect(fixture.judged.flickers.count).toBe(0);
  });

  test('a version with other names, or of a peer that never published, is a fabrication; a copy is not', () => {
    const fixture = new JudgeFixture().publish(0, ['a']);
    const { own } = fixture.stateOf(0);
    expect(fixture.store(1, { ...own, files: ['a'] }).check('no fabrication')).toBeNull();
    expect(fixture.store(2, { ...own, files: ['b'] }).check('no fabrication')).toEqual({
      message: 'n2 holds version 0 of n0 with 1 file, which was never made',
      processes: [2, 0],
    });
    fixture.store(2, { ...own, origin: 1 }).stop(2);
    expect(fixture.judged).toMatchObject({ live: 2, fabrications: { count: 2 }, flickers: { count: 0 } });
    expect(toArray(fixture.truthOf(0).made).map(({ reached }) => reached)).toEqual([2]);
  });

  test('a deleted version, or an older one, comes back; a newer one may, and after a restart all may', () => {
    const flickers = (version: number, restarts = false) => {
      const fixture = new JudgeFixture();
      const made = [0, 1, 2].map(() => fixture.publish(0).stateOf(0).own);
      fixture.store(1, made[1]).forget(1, 0);
      if (restarts) fixture.restart(1);
      return fixture.store(1, made[version]).check('no flicker');
    };
    expect(flickers(1)).toEqual({
      message: 'n1 learned version 1 of n0 again after it had expired',
      processes: [1, 0],
    });
    expect(flickers(0) !== null).toBe(true);
    expect(flickers(2)).toBeNull();
    expect(flickers(1, true)).toBeNull();
  });

  test('the newest of the deleted versions counts', () => {
    const fixture = new JudgeFixture();
    const made = [0, 1].map(() => fixture.publish(0).stateOf(0).own);
    fixture.store(1, made[1]).forget(1, 0).store(1, made[0]).forget(1, 0).store(1, made[1]);
    expect(fixture.judged.flickers.count).toBe(2);
  });
});

test('no property is violated after a crash and a restart, if all live peers have the latest versions', () => {
  const fixture = new JudgeFixture({ expiry: '20s' }).publish(0).tell(0, 1, 2).publish(2).stop(2).at(1).restart(0);
  fixture.publish(0).tell(0, 1).publish(1).tell(1, 0).at(500).publish(0).tell(0, 1).publish(1).tell(1, 0);
  const names = ['all up to date', 'convergence', 'dead metadata gone', 'no zombie', 'restarts heard'] as const;
  expect(names.map((name) => fixture.check(name))).toEqual(names.map(() => null));
});
