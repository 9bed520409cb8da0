/** Each property of gossip at its deadline, and one microsecond later. And what the judge counts. */
import { describe, expect, test, vi } from 'vitest';
import { gossip } from '../../protocols/gossip/index.ts';
import {
  countOlderHolders,
  EMPTY_HISTORY,
  findVersionIndex,
  holdersByIndex,
  refreshMilestones,
} from '../../protocols/gossip/judge/ground-truth.ts';
import { toArray } from '../../protocols/gossip/judge/sequence.ts';
import type { PeerState } from '../../protocols/gossip/state.ts';
import { formatDuration, SECOND } from '../../sim/index.ts';
import type { PropertyName } from './runs.ts';
import { Village } from './village.ts';

/** The time limit of "convergence" for three peers. */
const BOUND = new Village().world.config.spreadBoundUs;

/** The message at this time, and one microsecond later. */
function around(village: Village, name: PropertyName, seconds: number, moreUs: number) {
  return [0, 1].map((later) => village.at(seconds, moreUs + later).check(name)?.message);
}

describe('all up to date', () => {
  test('needs a version with the latest names, not the latest version', () => {
    const village = new Village().publish(0, ['a']).tell(0, 1, 2).at(1).publish(0);
    expect(village.check('all up to date')).toBeNull();
    village.at(2).publish(0, ['b']).tell(0, 1).at(3).publish(0).at(5);
    expect(village.check('all up to date')).toEqual({
      message: 'n2 has version 0 of n0, which made version 2 3s ago',
      processes: [2, 0],
    });
    expect(village.stop(0).check('all up to date')).toBeNull();
  });

  test('also needs the names of a peer that has restarted with the same folder', () => {
    const village = new Village().publish(0, ['a']).tell(0, 1).at(5).restart(0);
    expect(village.check('all up to date')).toBeNull();
    expect(village.publish(0).check('all up to date')?.message).toBe(
      'n2 has no version of n0, which made version 0 5s ago',
    );
    expect(village.tell(0, 2).check('all up to date')).toBeNull();
  });
});

describe('convergence', () => {
  const missing = `n2 has no version of n0, which made version 0 ${formatDuration(BOUND + 1)} ago`;

  test('gives each version the time limit', () => {
    const village = new Village().at(1).publish(0).tell(0, 1).at(2).publish(0);
    expect(around(village, 'convergence', 1, BOUND)).toEqual([undefined, missing]);
  });

  test('gives a peer that starts later the time limit too', () => {
    const village = new Village().at(1).publish(0).tell(0, 1).at(9).restart(2);
    expect(around(village, 'convergence', 9, BOUND - 1).map(Boolean)).toEqual([false, true]);
  });

  test('does not ask for versions of an earlier incarnation', () => {
    const village = new Village().publish(0).at(5).restart(0).at(9).publish(0).tell(0, 1);
    expect(around(village, 'convergence', 9, BOUND)).toEqual([undefined, missing]);
  });
});

describe('old metadata', () => {
  const SHORT = { expiry: '20s', t4: '3s', slack: '2s', maxAge: '10s' };
  const holding = (settings: Record<string, unknown> = SHORT, options = {}) =>
    new Village(settings, options).at(1).publish(0).tell(0, 2);

  test('is a zombie after the expiry, one period and the slack', () => {
    expect(around(holding(), 'no zombie', 26, 0)).toEqual([
      undefined,
      'n2 holds version 0 of n0, which was made more than 25s ago',
    ]);
    expect(holding().at(27).check('no zombie')?.processes).toEqual([2, 0]);
  });

  test('is named, and not the newer metadata of another peer', () => {
    const village = holding().at(20).publish(0).tell(0, 1).at(30);
    expect(village.check('no zombie')?.processes).toEqual([2, 0]);
    expect(village.tell(0, 2).check('no zombie')).toBeNull();
  });

  test('does not count at a paused peer, or if nothing expires', () => {
    const village = holding().at(60);
    village.world.set('n2', { status: 'paused' });
    expect(village.check('no zombie')).toBeNull();
    const never = holding({ expiry: 'never' }).stop(0).at(10_000);
    expect([never.check('no zombie'), never.check('dead metadata gone')]).toEqual([null, null]);
  });

  test('has stale names after `maxAge` and the slack, if answers use it', () => {
    expect(around(holding(), 'no stale names', 13, 0)).toEqual([
      undefined,
      'n2 holds version 0 of n0, which it uses in answers, and which was made more than 12s ago',
    ]);
    const hardened = holding(SHORT, { variant: 'hardened' }).at(30);
    expect([hardened.check('no stale names'), hardened.check('no zombie')?.processes]).toEqual([null, [2, 0]]);
  });

  test('of a dead peer is gone when it has spread and expired', () => {
    const village = holding().at(4).stop(1).stop(0);
    const boundUs = village.world.config.spreadBoundUs;
    expect(around(village, 'dead metadata gone', 27, boundUs)).toEqual([
      undefined,
      `n2 holds version 0 of n0, which died ${formatDuration(23 * SECOND + boundUs + 1)} ago`,
    ]);
    expect(village.forget(2, 0).check('dead metadata gone')).toBeNull();
  });
});

describe('restarts heard', () => {
  const restarted = () => new Village().publish(0).tell(0, 1, 2).at(5).restart(0);

  test('counts from the first version after the restart', () => {
    expect(restarted().at(1000).check('restarts heard')).toBeNull();
    const village = restarted().at(9).publish(0).tell(0, 1);
    expect(around(village, 'restarts heard', 9, BOUND - 1)).toEqual([
      undefined,
      'n2 holds version 0 of n0, which is from before its restart',
    ]);
    expect(village.stop(0).check('restarts heard')).toBeNull();
  });

  test('gives a holder that starts later the time limit too', () => {
    const village = restarted().publish(0);
    const old = village.held(1, 0);
    village.tell(0, 1).at(20).restart(2).store(2, old);
    expect(around(village, 'restarts heard', 20, BOUND - 1).map(Boolean)).toEqual([false, true]);
  });
});

describe('suspicions', () => {
  const known = (settings = {}) =>
    new Village({ suspicion: '10s', ...settings }).publish(0).publish(1).tell(1, 2).tell(0, 2);

  test('of a dead peer are due after `suspicion` and the time limit', () => {
    const village = known().at(4).stop(1);
    expect(around(village, 'dead suspected', 14, BOUND - 1)).toEqual([undefined, 'n2 trusts n1, which is dead']);
    expect(village.check('dead suspected')?.processes).toEqual([2, 1]);
    expect(village.suspect(2, 1).check('dead suspected')).toBeNull();
    expect(village.check('no false suspicion')).toBeNull();
  });

  test('are due later at a peer that started later', () => {
    const village = known().at(4).stop(1).at(6).restart(2).tell(1, 2);
    expect(around(village, 'dead suspected', 16, BOUND - 1).map(Boolean)).toEqual([false, true]);
  });

  test('of a live peer are false, and without a detector there are none to check', () => {
    const found = known().suspect(2, 1).check('no false suspicion');
    expect(found).toEqual({ message: 'n2 suspects n1, which is alive', processes: [2, 1] });
    const off = known({ suspicion: 'never' }).suspect(2, 0).stop(1).at(1000);
    expect([off.check('no false suspicion'), off.check('dead suspected')]).toEqual([null, null]);
  });

  test('are counted once, with the time until a death is detected and until a mistake ends', () => {
    const village = known().at(2).suspect(2, 0).at(3).stop(1).at(8);
    village.patch(2, { suspects: [...village.stateOf(2).suspects, { origin: 1, sinceUs: 8 * SECOND }] });
    expect(village.judged.mistakes.count).toBe(0);
    expect(village.at(9).suspect(2).judged).toMatchObject({
      falseSuspicions: 1,
      detections: { count: 1, sumUs: 5 * SECOND },
      mistakes: { count: 1, sumUs: 7 * SECOND },
    });
    // The clock of the peer is ahead.
    village.patch(2, { suspects: [{ origin: 0, sinceUs: 99 * SECOND }] }).suspect(2);
    expect(village.judged.mistakes).toMatchObject({ count: 2, sumUs: 7 * SECOND });
  });
});

test('the means are accurate below an error of 1 %', () => {
  const village = new Village({ pushSum: { every: '1s' } });
  const estimating = (...sums: number[]) => {
    for (const [peer, sum] of sums.entries()) {
      village.world.set(`n${peer}`, { boot: { ...village.world.process(peer).boot, value: 100 } });
      village.patch(peer, { pushSum: { ...village.stateOf(peer).pushSum!, sum } });
    }
    return village.check('means accurate');
  };
  expect(estimating(100, 99.01, 100.99)).toBeNull();
  expect(estimating(100.5, 99, 101)).toEqual({ message: 'n1 estimates 99, but the mean is 100', processes: [1] });
  expect(estimating(100, 100, 123.456789)?.message).toBe('n2 estimates 123.457, but the mean is 100');
});

describe('what must never happen', () => {
  test('a holder, or the origin, goes back to an older version', () => {
    const village = new Village().publish(0);
    const { own } = village.stateOf(0);
    village.publish(0).tell(0, 1).store(1, own);
    expect(village.check('version monotonic')).toEqual({
      message: 'n1 went back from version 1 of n0 to version 0',
      processes: [1],
    });
    expect(village.patch(0, { own }).judged.regressions).toMatchObject({ count: 2, last: { processes: [0] } });
    expect(village.judged.flickers.count).toBe(0);
  });

  test('a version with other names, or of a peer that never published, is a fabrication; a copy is not', () => {
    const village = new Village().publish(0, ['a']);
    const { own } = village.stateOf(0);
    expect(village.store(1, { ...own, files: ['a'] }).check('no fabrication')).toBeNull();
    expect(village.store(2, { ...own, files: ['b'] }).check('no fabrication')).toEqual({
      message: 'n2 holds version 0 of n0 with 1 file, which was never made',
      processes: [2, 0],
    });
    village.store(2, { ...own, origin: 1 }).stop(2);
    expect(village.judged).toMatchObject({ live: 2, fabrications: { count: 2 }, flickers: { count: 0 } });
    expect(toArray(village.truthOf(0).made).map(({ reached }) => reached)).toEqual([2]);
  });

  test('a deleted version, or an older one, comes back; a newer one may, and after a restart all may', () => {
    const flickers = (version: number, restarts = false) => {
      const village = new Village();
      const made = [0, 1, 2].map(() => village.publish(0).stateOf(0).own);
      village.store(1, made[1]).forget(1, 0);
      if (restarts) village.restart(1);
      return village.store(1, made[version]).check('no flicker');
    };
    expect(flickers(1)).toEqual({
      message: 'n1 learned version 1 of n0 again after it had expired',
      processes: [1, 0],
    });
    expect([flickers(0) !== null, flickers(2), flickers(1, true)]).toEqual([true, null, null]);
  });

  test('the newest of the deleted versions counts', () => {
    const village = new Village();
    const made = [0, 1].map(() => village.publish(0).stateOf(0).own);
    village.store(1, made[1]).forget(1, 0).store(1, made[0]).forget(1, 0).store(1, made[1]);
    expect(village.judged.flickers.count).toBe(2);
  });
});

describe('the spread of a version', () => {
  test('counts each peer once, if it was there when the version was made', () => {
    const village = new Village({}, { nodes: 4 }).at(1).restart(2).publish(0).at(2).restart(3);
    village.at(3).tell(0, 1).at(4).forget(1, 0).tell(0, 1).at(6).tell(0, 2).at(9).tell(0, 3);
    const [made] = toArray(village.truthOf(0).made);
    expect(made).toMatchObject({
      liveThen: 4,
      reached: 4,
      arrivals: 2,
      delaySumUs: 7 * SECOND,
      lastDelayUs: 5 * SECOND,
    });
    // The origin is 25 %, and 33 % while n3 is down. Each further peer adds 25 %.
    const seconds = [...Array(7).fill(0), 1, ...Array(4).fill(2), ...Array(5).fill(5), ...Array(6).fill(8)];
    expect(made.milestonesUs.map((us) => us / SECOND)).toEqual(seconds);
    expect(village.judged.usefulMessages).toBe(4);
  });

  test('is complete when the last peer without it dies', () => {
    const village = new Village().publish(0).tell(0, 1).patch(2, { bytesSent: 70, receipts: 2 }).at(5).stop(2);
    expect(toArray(village.truthOf(0).made)[0].milestonesUs.at(-1)).toBe(5 * SECOND);
    expect(village.judged).toMatchObject({ live: 2, bytesOfThePast: 70, receiptsOfThePast: 2 });
  });

  test('has the holders of each version, without the origin', () => {
    const village = new Village({}, { nodes: 5 }).publish(0).tell(0, 1, 2).publish(0).publish(0).tell(0, 3);
    const older = () => [-1, 0, 1, 2, 3].map((index) => countOlderHolders(village.truthOf(0), index));
    expect([holdersByIndex(village.truthOf(0)), older()]).toEqual([
      [2, 0, 1],
      [0, 0, 2, 2, 3],
    ]);
    village.stop(0).stop(1);
    expect([holdersByIndex(village.truthOf(0)), older()]).toEqual([
      [1, 0, 1],
      [0, 0, 1, 1, 2],
    ]);
    expect(countOlderHolders(EMPTY_HISTORY, 1)).toBe(0);
    expect(countOlderHolders(new Village().publish(0).tell(0, 1).truthOf(0), 1)).toBe(1);
  });

  test('tells equal versions of two incarnations apart, and takes a copy for the later one', () => {
    const village = new Village().publish(0);
    const { own } = village.stateOf(0);
    const truth = village.publish(0).restart(0).publish(0).truthOf(0);
    const versions = [own, { ...own }, { ...own, version: 1 }, { ...own, version: 2 }];
    expect(versions.map((metadata) => findVersionIndex(truth, metadata))).toEqual([0, 2, 1, -1]);
    expect(truth).toMatchObject({ ownIndex: 2, firstOfLife: 2, firstWithNames: 0 });
  });

  test('begins with what the peers have when the judge first sees them', () => {
    const { world } = new Village().publish(0).tell(0, 1);
    const village = new Village();
    village.judged = gossip.judge.init(world);
    expect([village.truthOf(0).ownIndex, holdersByIndex(village.truthOf(0))]).toEqual([0, [1]]);
  });
});

test('a change of a state concerns the judge and the properties that read it', () => {
  const before = new Village().stateOf(0);
  const concerned = (some: Partial<PeerState>) => {
    const after = { ...before, ...some };
    const names = ['no zombie', 'no false suspicion', 'dead suspected', 'means accurate'];
    const touched = names.filter((name) => gossip.properties[name].touchedBy?.(before, after));
    return gossip.judge.watches?.(before, after) ? ['judge', ...touched] : touched;
  };
  expect(concerned({ store: [] })).toEqual(['judge', 'no zombie', 'no false suspicion', 'dead suspected']);
  expect(concerned({ own: { ...before.own } })).toEqual(['judge', 'no zombie']);
  expect(concerned({ suspects: [] })).toEqual(['judge', 'no false suspicion', 'dead suspected']);
  expect(concerned({ pushSum: {} as PeerState['pushSum'] })).toEqual(['means accurate']);
  expect(concerned({ receipts: 1 })).toEqual([]);
});

test('the counts of the judge show that a property holds, without a look at each peer', () => {
  const village = new Village({ expiry: '20s' }).publish(0).tell(0, 1, 2).publish(2).stop(2).at(1).restart(0);
  village.publish(0).tell(0, 1).publish(1).tell(1, 0).at(500).publish(0).tell(0, 1).publish(1).tell(1, 0);
  const looks = vi.spyOn(village.world, 'process');
  const names = ['all up to date', 'convergence', 'dead metadata gone', 'no zombie', 'restarts heard'] as const;
  expect(names.map((name) => village.check(name))).toEqual(names.map(() => null));
  expect(looks).not.toHaveBeenCalled();
});

test('the judge stays the same object if an entry is only refreshed', () => {
  const village = new Village().publish(0).tell(0, 1);
  const { judged } = village;
  expect(village.at(1).tell(0, 1).judged).toBe(judged);
  const truth = village.tell(0, 2).truthOf(0);
  expect(refreshMilestones(truth, 5, 3)).toBe(truth);
  expect(new Village().judged).toMatchObject({ usefulMessages: 0, regressions: { count: 0 }, falseSuspicions: 0 });
});
