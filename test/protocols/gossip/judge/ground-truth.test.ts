// The judge counts up and down; its simple version looks at all peers after each event and counts them.

import { describe, expect } from 'vitest';
import { entriesOf, get } from '../../../../protocols/common/trie.ts';
import { gossip } from '../../../../protocols/gossip/index.ts';
import {
  addVersion,
  countOlderHolders,
  EMPTY_HISTORY,
  findVersionIndex,
  MILESTONES,
  moveHolder,
  refreshMilestones,
} from '../../../../protocols/gossip/judge/ground-truth.ts';
import { toArray } from '../../../../protocols/gossip/judge/sequence.ts';
import type { JudgeState } from '../../../../protocols/gossip/judge/state.ts';
import type { Metadata } from '../../../../protocols/gossip/metadata.ts';
import type { GossipTypes } from '../../../../protocols/gossip/types.ts';
import { type Address, MINUTE, planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { isFull } from '../../../support/long.ts';
import { fc, test } from '../../../support/property.ts';
import { JudgeFixture } from '../judge-fixture.ts';

interface TwinUpdate {
  readonly metadata: Metadata;
  readonly madeAtUs: number;
  /** Delay of each peer, by its address and life. */
  readonly delays: Map<string, number>;
  readonly milestonesUs: number[];
}

class Twin {
  readonly updates = new Map<Address, TwinUpdate[]>();
  private readonly simulation: Simulation<GossipTypes>;

  constructor(simulation: Simulation<GossipTypes>) {
    this.simulation = simulation;
  }

  look(): void {
    const { world, nowUs } = this.simulation;
    for (const address of this.live()) {
      const { own } = world.process(address).state;
      const made = this.updates.get(address) ?? [];
      if (own.version >= 0 && made.every(({ metadata }) => metadata !== own)) {
        made.push({ metadata: own, madeAtUs: nowUs, delays: new Map(), milestonesUs: [] });
        this.updates.set(address, made);
      }
    }
    for (const [origin, made] of this.updates) {
      made.forEach((update, i) => {
        this.lookAt(origin, update, i);
      });
    }
  }

  private lookAt(origin: Address, update: TwinUpdate, index: number): void {
    const { world, nowUs } = this.simulation;
    const live = this.live();
    const holders = live.filter((address) => this.held(address, origin) >= index);
    for (const address of holders) {
      const { incarnation, startedAtUs } = world.process(address);
      const life = `${address}/${incarnation}`;
      const counts = address !== origin && startedAtUs <= update.madeAtUs;
      if (counts && !update.delays.has(life)) update.delays.set(life, nowUs - update.madeAtUs);
    }
    const next = MILESTONES[update.milestonesUs.length];
    if (next === undefined || (holders.length * 100) / live.length < next) return;
    update.milestonesUs.push(nowUs - update.madeAtUs);
    this.lookAt(origin, update, index);
  }

  /** Index of what a peer holds of an origin; −1 for nothing. */
  held(address: Address, origin: Address): number {
    const { state } = this.simulation.world.process(address);
    const metadata = address === origin ? state.own : state.store.find((entry) => entry.origin === origin)?.metadata;
    return (this.updates.get(origin) ?? []).findIndex((update) => update.metadata === metadata);
  }

  live(): readonly Address[] {
    const { world } = this.simulation;
    return Array.from({ length: world.size }, (_, address) => address).filter((address) => world.alive(address));
  }
}

const crash = fc.record({
  atS: fc.integer({ min: 1, max: 170 }),
  who: fc.integer({ min: 0, max: 4 }),
  downS: fc.option(fc.integer({ min: 1, max: 90 })),
});

test.prop(
  [
    fc.constantFrom('described', 'hardened'),
    fc.constantFrom('described', 'push-pull', 'rumor'),
    fc.array(crash, { maxLength: 4 }),
    fc.nat(1000),
  ],
  { numRuns: isFull ? 10 : 2 },
)('the judge knows what its twin counts', (variant, strategy, crashes, seed) => {
  const simulation = new Simulation(
    planOf(gossip, {
      nodes: 5,
      variant,
      seed,
      durationUs: 3 * MINUTE,
      settings: { t1: '12s', t2: '2s', t3: '2s', t4: '3s', expiry: '35s', certificateFor: '20s', strategy },
      network: { latency: { kind: 'exponential', meanUs: 50_000 }, loss: 0.2, duplicate: 0.1 },
      actions: crashes.map(({ atS, who, downS }) => ({
        atUs: atS * SECOND,
        action: {
          kind: 'crash',
          who: [{ kind: 'name', name: `n${who}` }],
          restartAfterUs: downS === null ? null : downS * SECOND,
          guard: false,
        },
      })),
    }),
  );
  const twin = new Twin(simulation);
  do twin.look();
  while (simulation.step());

  const judged = simulation.judged as JudgeState;
  const { world } = simulation;
  expect(judged.live).toBe(twin.live().length);
  const dead = Array.from({ length: world.size }, (_, address) => address).filter((address) => !world.alive(address));
  expect(
    entriesOf(judged.endedAtUs)
      .map(([address]) => Number(address))
      .sort(),
  ).toEqual(dead);
  expect(entriesOf(judged.origins)).toHaveLength(twin.updates.size);
  for (const [origin, updates] of twin.updates) {
    const made = toArray((get(judged.origins, origin) ?? EMPTY_HISTORY).made);
    const delaysOf = (update: TwinUpdate) => [...update.delays.values()];
    expect(made.map(({ metadata }) => metadata)).toEqual(updates.map(({ metadata }) => metadata));
    expect(made.map(({ reached }) => reached)).toEqual(
      updates.map((_, i) => twin.live().filter((address) => twin.held(address, origin) >= i).length),
    );
    expect(made.map(({ arrivals }) => arrivals)).toEqual(updates.map((update) => update.delays.size));
    expect(made.map(({ delaySumUs }) => delaySumUs)).toEqual(
      updates.map((update) => delaysOf(update).reduce((sum, us) => sum + us, 0)),
    );
    expect(made.map(({ lastDelayUs }) => lastDelayUs)).toEqual(
      updates.map((update) => Math.max(0, ...delaysOf(update))),
    );
    expect(made.map(({ milestonesUs }) => milestonesUs)).toEqual(updates.map((update) => update.milestonesUs));
  }
});

const versionOf = (version: number): Metadata => ({ origin: 0, incarnation: 1, version, files: [] });
const step = fc.tuple(fc.constantFrom('publish', 'hold', 'drop', 'stop or start'), fc.nat(3), fc.nat(4));

test.prop([fc.array(step, { minLength: 60, maxLength: 120 })])('old versions stay exact under churn', (steps) => {
  const peers = Array.from({ length: 4 }, () => ({ held: -1, known: -1, startedAtUs: 0, isUp: true }));
  const model: { madeAtUs: number; reached: number; arrivals: number; milestonesUs: number[] }[] = [];
  let truth = EMPTY_HISTORY;
  steps.forEach(([kind, who, behind], nowUs) => {
    const peer = peers[who];
    if (kind === 'stop or start') Object.assign(peer, { isUp: !peer.isUp, startedAtUs: nowUs, known: -1 });
    const live = 1 + peers.filter(({ isUp }) => isUp).length;
    if (kind === 'publish') {
      truth = addVersion(truth, versionOf(model.length), 1, { nowUs, live });
      model.push({ madeAtUs: nowUs, reached: 0, arrivals: 0, milestonesUs: [] });
    } else {
      const to = kind === 'hold' && peer.isUp ? Math.max(-1, model.length - 1 - behind) : -1;
      truth = moveHolder(truth, { ...peer, from: peer.held, to, nowUs, live });
      if (kind === 'stop or start') truth = refreshMilestones(truth, nowUs, live);
      for (const one of model.slice(peer.known + 1, to + 1)) if (one.madeAtUs >= peer.startedAtUs) one.arrivals++;
      Object.assign(peer, { held: to, known: Math.max(peer.known, to) });
    }
    model.forEach((one, index) => {
      one.reached = 1 + peers.filter(({ held }) => held >= index).length;
      while ((100 * one.reached) / live >= MILESTONES[one.milestonesUs.length])
        one.milestonesUs.push(nowUs - one.madeAtUs);
    });
  });
  expect(toArray(truth.made)).toMatchObject(model);
});

test('a restart rewrites only the latest of many versions', () => {
  const move = { nowUs: 1, live: 2, startedAtUs: 1, known: -1 };
  let before = EMPTY_HISTORY;
  for (let i = 0; i < 500; i++) before = addVersion(before, versionOf(i), 1, { nowUs: 0, live: 2 });
  before = moveHolder(before, { ...move, from: -1, to: 499 });
  const after = moveHolder(moveHolder(before, { ...move, from: 499, to: -1 }), { ...move, from: -1, to: 499 });
  const kept = new Set(before.made.root.flat(Infinity));
  expect(after.made.root.flat(Infinity).filter((record) => !kept.has(record)).length).toBeLessThan(10);
});

describe('the spread of a version', () => {
  test('counts each peer once, if it was there when the version was made', () => {
    const fixture = new JudgeFixture({}, { nodes: 4 }).at(1).restart(2).publish(0).at(2).restart(3);
    fixture.at(3).tell(0, 1).at(4).forget(1, 0).tell(0, 1).at(6).tell(0, 2).at(9).tell(0, 3);
    const [made] = toArray(fixture.truthOf(0).made);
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
    expect(fixture.judged.usefulMessages).toBe(4);
  });

  test('is complete when the last peer without it dies', () => {
    const fixture = new JudgeFixture().publish(0).tell(0, 1).patch(2, { bytesSent: 70, receipts: 2 }).at(5).stop(2);
    expect(toArray(fixture.truthOf(0).made)[0].milestonesUs.at(-1)).toBe(5 * SECOND);
    expect(fixture.judged).toMatchObject({ live: 2, bytesOfThePast: 70, receiptsOfThePast: 2 });
  });

  test('has the holders of each version, without the origin', () => {
    const fixture = new JudgeFixture({}, { nodes: 5 }).publish(0).tell(0, 1, 2).publish(0).publish(0).tell(0, 3);
    const older = () => [-1, 0, 1, 2, 3].map((index) => countOlderHolders(fixture.truthOf(0), index));
    expect(older()).toEqual([0, 0, 2, 2, 3]);
    fixture.stop(0).stop(1);
    expect(older()).toEqual([0, 0, 1, 1, 2]);
    expect(countOlderHolders(EMPTY_HISTORY, 1)).toBe(0);
    expect(countOlderHolders(new JudgeFixture().publish(0).tell(0, 1).truthOf(0), 1)).toBe(1);
  });

  test('tells equal versions of two incarnations apart, and takes a copy for the later one', () => {
    const fixture = new JudgeFixture().publish(0);
    const { own } = fixture.stateOf(0);
    const truth = fixture.publish(0).restart(0).publish(0).truthOf(0);
    const versions = [own, { ...own }, { ...own, version: 1 }, { ...own, version: 2 }];
    expect(versions.map((metadata) => findVersionIndex(truth, metadata))).toEqual([0, 2, 1, -1]);
    expect(truth).toMatchObject({ ownIndex: 2, firstOfLife: 2, firstWithNames: 0 });
  });

  test('begins with what the peers have when the judge first sees them', () => {
    const { world } = new JudgeFixture().publish(0).tell(0, 1);
    const fixture = new JudgeFixture();
    fixture.judged = gossip.judge.init(world);
    expect(fixture.truthOf(0).ownIndex).toBe(0);
    expect(countOlderHolders(fixture.truthOf(0), 1)).toBe(1);
  });
});
