// The incremental checks of Chord's files against a full scan.

import { expect, test } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import { wasReplaced } from '../../../../protocols/chord/judge/contents.ts';
import { FileAudit } from '../../../../protocols/chord/judge/file-audit.ts';
import { checkKeysInPlace, checkNoKeyLost } from '../../../../protocols/chord/judge/files.ts';
import { storedFiles } from '../../../../protocols/chord/judge/state.ts';
import { idealHolders } from '../../../../protocols/chord/setup/ideal.ts';
import { Simulation } from '../../../../sim/index.ts';
import { fc } from '../../../support/property.ts';
import { planFrom } from '../../../support/protocols/scenarios.ts';
import { travel, travels } from '../../../support/protocols/time-travel.ts';

const start = (scenario: string) => new Simulation(planFrom(chord, scenario));

function scan({ world, judged }: Simulation) {
  const { members } = judged.timeline;
  const has = ({ address }, { key, name }) =>
    world
      .process(address)
      .state.store.some((copy) => copy.key === key && copy.name === name && !wasReplaced(copy, judged.contents));
  const holders = ({ key }) =>
    members.length === 0
      ? []
      : idealHolders(
          members,
          Math.max(
            0,
            members.findIndex(({ id }) => id >= key),
          ),
          world.config,
        );
  const files = storedFiles(judged);
  const label = ({ key, name }) => `${name} (key ${key})`;
  const lost = files.filter((file) => !members.some((peer) => has(peer, file))).map(label);
  const misplaced = files.flatMap((file) =>
    holders(file).flatMap((peer) => (has(peer, file) ? [] : `${peer.address}: ${label(file)}`)),
  );
  return { lost: lost.slice(0, 3), more: lost.slice(3).length, misplaced: misplaced.at(0) };
}

function check({ world, judged }: Simulation): ReturnType<typeof scan> {
  const listLabels = (message: string) => message.replace(/ v\d+(?= \()/g, '').match(/\S+ \(key \d+\)/g) ?? [];
  const lost = checkNoKeyLost(world, judged)?.message ?? '';
  const misplaced = checkKeysInPlace(world, judged) ?? undefined;
  return {
    lost: listLabels(lost),
    more: Number(/(\d+) more/.exec(lost)?.[1] ?? 0),
    misplaced: misplaced && `${misplaced.processes}: ${listLabels(misplaced.message)}`,
  };
}

const scenarios = fc
  .tuple(fc.nat(), fc.integer({ min: 2, max: 7 }), fc.integer({ min: 1, max: 3 }), fc.nat(2), fc.constantFrom(3, 100))
  .map(
    ([seed, nodes, replicas, perPeer, items]) => `seed: ${seed}, nodes: ${nodes}, duration: 30s,
    config: { idBits: 7, replicas: ${replicas}, files: { perPeer: ${perPeer}, size: 1kB } },
    churn: { joins: 20/min, leaves: 10/min },
    faults: [{ rate: 20/min, crash: { nodes: any, restart: after 1s } }, { at: 3s, isolate: { nodes: any, for: 3s } }],
    workload: [{ upload: { rate: 3/s, items: ${items} } }, { upload: { rate: 10/min, file: twin, key: 9 } }, { upload: { rate: 10/min, file: twin, key: 10 } }]`,
  );

test('the checks name the same files as a full scan, with churn, overwrites and going back in time', async () => {
  const seen = new Set<string>();
  const agrees = fc.property(scenarios, travels, (scenario, moves) => {
    const simulation = start(scenario);
    travel(simulation, moves, () => {
      const scanned = scan(simulation);
      expect(check(simulation)).toEqual(scanned);
      seen.add(scanned.more > 0 ? 'many lost' : scanned.misplaced === undefined ? 'in place' : 'misplaced');
      if (simulation.judged.hasOverwrites) seen.add('overwritten');
    });
  });
  // Shrinking a walk would take a minute.
  await fc.assert(agrees, { numRuns: 15, endOnFailure: true });
  expect([...seen].sort()).toEqual(['in place', 'many lost', 'misplaced', 'overwritten']);
});

test('each acknowledged overwrite that reaches no store loses a file', () => {
  const simulation = start('nodes: 3, duration: 1s, config: { files: { perPeer: 1 } }');
  let { world, judged } = simulation;
  const counts = judged.placed.map((old, id) => {
    const file = { ...old, upload: id };
    const record = { id, issuer: 0, operation: { kind: 'upload', file }, startUs: 0 };
    judged = chord.judge.observe(judged, { kind: 'began', record }, world);
    judged = chord.judge.observe(judged, { kind: 'noted', address: 0, note: { kind: 'stored', file } }, world);
    return check({ world, judged }).lost.length;
  });
  expect(counts).toEqual([1, 2, 3]);
});

test('the checks notice a handler that changes a store in place', () => {
  const simulation = start('nodes: 2, duration: 1s, config: { replicas: 1, files: { perPeer: 20 } }');
  const { store } = simulation.world.process(0).state;
  expect(check(simulation).lost).toEqual([]);
  const file = store.pop();
  expect(check(simulation).lost).toEqual([`${file.name} (key ${file.key})`]);
  store.push(file);
  expect(check(simulation)).toEqual({ lost: [], more: 0 });
});

test('an audit tests each file a few times, however many uploads overwrite other files', () => {
  const simulation = start(
    'nodes: 5, duration: 5s, config: { files: { perPeer: 100 } }, workload: { upload: { rate: 10/s, items: 5 } }',
  );
  let tests = 0;
  const audit = new FileAudit({ passes: () => ++tests > 0 }, simulation.world);
  while (simulation.step()) audit.update(simulation.judged);
  expect(simulation.judged.hasOverwrites).toBe(true);
  expect(tests).toBeLessThan(4 * 500);
});
