// Files: where they are put, found, copied, handed over and lost.

import { describe, expect, test } from 'vitest';
import { chord } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';
import { SECOND } from '../../../../sim/index.ts';
import { Ring } from '../ring.ts';

const IDS = [5, 15, 25, 35, 45, 55];
const fileArgs = (key: number) => ({ file: `K${key}`, key });

function ringWith(settings: Readonly<Record<string, unknown>> = {}, variant = 'paper'): Ring {
  return Ring.manual(variant, 6, IDS, { successors: 3, replicas: 3, ...settings });
}

/** The peers that hold the key. */
function holders(ring: Ring, key: number): readonly number[] {
  const { world } = ring.simulation;
  const ids: number[] = [];
  for (let address = 0; address < world.size; address++) {
    const { state, boot } = world.process(address);
    if (world.alive(address) && state.store.some((one) => one.key === key)) ids.push(boot.me.id);
  }
  return ids.sort((a, b) => a - b);
}

describe('upload and download', () => {
  test('a file goes to the successor of its key and to those that follow', () => {
    const ring = ringWith().at(5, 'upload', fileArgs(20));
    expect(ring.outcome).toBe('stored K20 at 25, 3 replicas, through 15 (1 hop, owner not counted)');
    expect(holders(ring, 20)).toEqual([25, 35, 45]);
    expect(ring.at(55, 'download', fileArgs(20)).outcome).toBe(
      'fetched K20 from 25, through 15 (1 hop, owner not counted)',
    );
  });

  test('the owner itself uploads without a transfer, and the copies are made all the same', () => {
    const ring = ringWith().at(25, 'upload', fileArgs(20));
    expect(ring.last.outcome).toMatchObject({ kind: 'stored', at: { id: 25 }, holders: 3 });
    expect(holders(ring, 20)).toEqual([25, 35, 45]);
  });

  test('a ring smaller than the number of copies holds one on each', () => {
    const ring = Ring.manual('paper', 6, [5, 25], { successors: 3, replicas: 3 }).at(5, 'upload', fileArgs(20));
    expect(ring.last.outcome).toMatchObject({ kind: 'stored', holders: 2 });
    expect(holders(ring, 20)).toEqual([5, 25]);
  });

  test('a reader goes on to the copies when the owner is dead', () => {
    const ring = ringWith().at(5, 'upload', fileArgs(20));
    ring.fail(25);
    expect(ring.at(5, 'download', fileArgs(20)).outcome).toBe(
      'fetched K20 from 35, through 15 (1 hop, owner not counted)',
    );
    expect(ring.verdict).toBe('correct');
  });

  test('a writer goes on to the peer behind a dead owner', () => {
    const ring = ringWith();
    ring.fail(25);
    expect(ring.at(5, 'upload', fileArgs(20)).outcome).toBe(
      'stored K20 at 35, 3 replicas, through 15 (1 hop, owner not counted)',
    );
    expect(holders(ring, 20)).toEqual([35, 45, 55]);
  });

  test('what was never stored is rightly not found', () => {
    const ring = ringWith().at(5, 'download', fileArgs(20));
    expect(ring.outcome).toBe('no such file K20, through 15 (1 hop, owner not counted)');
    expect(ring.verdict).toBe('correct');
  });

  test('a file whose holders are all dead is lost', () => {
    const ring = ringWith({ replicas: 2 }).at(5, 'upload', fileArgs(20));
    expect(ring.violation('no stored key lost')).toBe(null);
    ring.fail(25);
    expect(ring.violation('no stored key lost')).toBe(null);
    ring.fail(35);
    expect(ring.violation('no stored key lost')).toBe('no live member has K20 (key 20)');
    ring.at(5, 'download', fileArgs(20));
    expect(ring.verdict).toBe('lost');
  });

  test.each([[[35]], [[45]], [[35, 45]]])('the next successors get the replicas of the dead peers %j', (dead) => {
    const ring = Ring.manual('paper', 6, [...IDS, 60], { successors: 4, replicas: 3 });
    for (const id of dead) ring.fail(id);
    expect(ring.at(15, 'upload', fileArgs(20)).last.outcome).toMatchObject({ kind: 'stored', holders: 3 });
    expect(holders(ring, 20)).toEqual([25, 35, 45, 55, 60].filter((id) => !dead.includes(id)).slice(0, 3));
  });

  test.each(['10ms', '50ms', '100ms'])(
    'with a latency of %s, an uploader waits while the owner skips a silent successor',
    (latency) => {
      const script = [
        { at: '1s', crashHost: '30' },
        { at: '1s', upload: { node: '10', file: 'a', key: 15 } },
      ];
      const config = { idBits: 6, ids: [10, 20, 30, 40, 50], replicas: 3, maintenance: 'off' };
      const [upload] = simulate(chord, { duration: '20s', network: { latency }, config, script }).finish().operations;
      expect(upload.outcome).toMatchObject({ kind: 'stored', at: { id: 20 }, holders: 3 });
    },
  );

  test('a transfer takes size over bandwidth', () => {
    const ring = ringWith({ bandwidth: '8Mbit/s', replicas: 1 });
    const took = () => (ring.last.endUs ?? 0) - ring.last.startUs;
    ring.at(5, 'upload', { ...fileArgs(20), size: 250_000 });
    expect(took()).toBe(SECOND / 4);
    ring.at(55, 'download', fileArgs(20));
    expect(took()).toBe(SECOND / 4);
  });

  test('a holder that crashes in the middle of a transfer is none', () => {
    const ring = ringWith({ bandwidth: '8Mbit/s' });
    const { simulation } = ring;
    const ask = (name: string, size = {}) =>
      simulation.inject(
        { kind: 'operation', name, node: [{ kind: 'name', name: '55' }], arguments: { ...fileArgs(20), ...size } },
        name,
      );
    ask('upload', { size: 250_000 });
    simulation.runUntil(simulation.nowUs + 5 * SECOND);
    ask('download');
    simulation.runUntil(simulation.nowUs + SECOND / 8);
    expect(simulation.world.pending()).toHaveLength(1);
    ring.fail(25);
    expect(ring.outcome).toBe('fetched K20 from 35, through 15 (1 hop, owner not counted)');
  });
});

describe('what a peer shares', () => {
  test('comes back with it after a crash, and is published again', () => {
    const ring = new Ring({
      settings: { idBits: 6, ids: IDS, successors: 3, replicas: 1, stabilize: '1s', repair: 'off' },
      network: { latency: { kind: 'constant', us: 1000 } },
    });
    ring.at(5, 'upload', fileArgs(20));
    ring.fail(5);
    ring.fail(25);
    expect(ring.violation('no stored key lost')).not.toBe(null);
    ring.simulation.runUntil(ring.simulation.nowUs + 20 * SECOND);
    ring.restart(5);
    ring.simulation.runUntil(ring.simulation.nowUs + 20 * SECOND);
    expect(ring.state(5).directory.shared.map(({ name }) => name)).toEqual(['K20']);
    expect(holders(ring, 20)).toEqual([35]);
    expect(ring.violation('no stored key lost')).toBe(null);
  });

  test('is in place from the start of an ideal ring', () => {
    const ring = ringWith({ files: { perPeer: 5 } });
    expect(ring.violation('keys in place')).toBe(null);
    expect(ring.violation('no stored key lost')).toBe(null);
    const copies = IDS.reduce((sum, id) => sum + ring.keys(id).length, 0);
    expect(copies).toBe(IDS.length * 5 * 3);
  });

  test('is published by a newcomer when it has joined', () => {
    const ring = ringWith({ files: { perPeer: 5 } })
      .join(30, 5)
      .at(30, 'stabilize')
      .at(25, 'stabilize');
    const own = ring.state(30).directory.shared;
    expect(own).toHaveLength(5);
    for (const { key, name } of own) {
      expect(ring.at(5, 'download', { file: name, key }).outcome).toMatch(new RegExp(`^fetched ${name} from`));
    }
  });
});

// The limits of "last writer wins" that the page of Chord names.
describe('an earlier upload of a name replaces a later one', () => {
  const verdictAfter = (faults: readonly object[]) => {
    const script = [
      { at: '1m', upload: { node: '5', ...fileArgs(20) } },
      { at: '1m30s', upload: { node: '45', ...fileArgs(20) } },
      { at: '5m', download: { node: '35', ...fileArgs(20) } },
    ];
    const run = simulate(chord, { duration: '6m', config: { idBits: 6, ids: IDS }, faults, script }).finish();
    return run.simulation.history.at(-1).judgement.verdict;
  };

  test.each([
    ['40s', 'stale'],
    ['20s', 'correct'],
  ])('only if its `store` arrives after the later one: a delay of %s gives %s', (by, verdict) => {
    expect(verdictAfter([{ at: '59s', delayMessage: { message: 'store', from: '5', by } }])).toBe(verdict);
  });

  test.each([
    ['1m', 'stale'],
    ['10s', 'correct'],
  ])(
    'across a partition, only if its clock is further ahead than the uploads are apart: %s gives %s',
    (by, verdict) => {
      const partition = { at: '5s', partition: { between: [['5', '15', '25'], 'rest'], for: '2m' } };
      expect(verdictAfter([{ at: '1s', skew: { nodes: '5', by } }, partition])).toBe(verdict);
    },
  );
});
