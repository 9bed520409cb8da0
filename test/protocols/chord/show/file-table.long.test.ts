// The table of files, against a plain reading of the peers' states and of what the clients were told.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runs } from '../../../support/long.ts';
import { at, openScenario, SMALL } from '../../../support/ui/open-scenario.ts';

const IDS = [1, 8, 14, 21, 32, 38, 42, 51];
const KEYS = { a: 30, b: 33, c: 60 };

const node = fc.constantFrom(...IDS);
const file = fc.constantFrom(...Object.keys(KEYS));
const action = fc.oneof(
  { weight: 4, arbitrary: fc.tuple(node, file).map(([node, file]) => ({ upload: { node, file, key: KEYS[file] } })) },
  fc.tuple(node, file).map(([node, file]) => ({ download: { node, file, key: KEYS[file] } })),
  { weight: 2, arbitrary: node.map((nodes) => ({ pause: { nodes, for: '6s' } })) },
  node.map((nodes) => ({ isolate: { nodes, for: '6s' } })),
  fc.constantFrom([32], [38], [32, 38, 42], [1, 8]).map((crash) => ({ crash })),
  node.map((restart) => ({ restart })),
  node.map((leave) => ({ leave })),
  fc.constant({ join: {} }),
);

/** The table as it must be. It uses nothing of the judge. */
function readFiles({ world }, replicas: number) {
  const all = Array.from({ length: world.size }, (_, address) => world.process(address));
  const isLive = ({ status }) => status === 'up' || status === 'paused';
  const members = all.filter((each) => isLive(each) && ['member', 'leaving'].includes(each.state.phase));
  return Object.entries(KEYS).map(([name, key]) => {
    const uploads = [...world.ended(), ...world.pending()]
      .filter(({ operation }) => operation.kind === 'upload' && operation.file.name === name)
      .sort((a, b) => a.id - b.id);
    const acknowledged = uploads.filter(({ outcome }) => outcome?.kind === 'stored');
    const toVersion = (id) => (uploads.length > 1 ? `v${uploads.findIndex((each) => each.id === id) + 1}` : undefined);
    const findCopy = ({ state }) => state.store.find((each) => each.name === name);
    const isStale = ({ upload }) =>
      acknowledged.some(({ id, endUs }) => id === upload && acknowledged.some(({ startUs }) => startUs > endUs));
    const fromKey = ({ boot }) => (boot.me.id - key + 64) % 64;
    const due = members.toSorted((a, b) => fromKey(a) - fromKey(b)).slice(0, replicas);
    const holders = new Set([...due, ...all.filter((each) => each.status !== 'gone' && findCopy(each))]);
    const copies = [...holders].map((peer, index) => {
      const copy = findCopy(peer);
      const role = index < due.length ? (index === 0 ? 'owner' : 'replica') : isLive(peer) ? 'extra' : 'former';
      const state = copy === undefined ? 'missing' : isStale(copy) ? 'stale' : 'current';
      return { process: peer.address, role, state, status: peer.status, version: copy && toVersion(copy.upload) };
    });
    return {
      name,
      key,
      copies,
      isUploaded: acknowledged.length > 0,
      isHeld: members.some((each) => findCopy(each) && !isStale(findCopy(each))),
      version: acknowledged.length > 0 ? toVersion(acknowledged.at(-1).id) : undefined,
    };
  });
}

const byProcess = (copies) => copies.toSorted((a, b) => a.process - b.process);

test('in each frame of a run with uploads and faults, the table and the ring agree with the peers', async () => {
  const seen = new Set<string>();
  const script = fc.array(action, { minLength: 10, maxLength: 14 });
  const check = (actions, seed, replicas) => {
    const first = { upload: { node: 8, file: 'a', key: 30 } };
    const scenario = {
      system: 'chord',
      seed,
      duration: '40s',
      config: { idBits: 6, ids: IDS, replicas, stabilize: '1s', rpcTimeout: '500ms', repair: '8s' },
      network: { latency: '50ms' },
      script: [first, ...actions].map((each, index) => ({ at: `${1 + 2 * index}s`, ...each })),
    };
    const { session, clock, view } = openScenario(JSON.stringify(scenario, null, 1), { size: SMALL });
    session.act({ kind: 'showFiles', isShown: true });
    // Forward, and then back: what the table keeps between two frames must not depend on their order.
    for (const timeUs of [...Array.from({ length: 160 }, (_, index) => index * 250_000), 20e6, 3e6, 30e6]) {
      session.act({ kind: 'goTo', timeUs });
      clock.passUntil(() => !session.player.isSeeking);
      const { files, marks, split } = view().scene;
      for (const { name, key, copies, isUploaded, isHeld, version } of readFiles(session.player.simulation, replicas)) {
        const row = files.rows.find((each) => each.name === name);
        if (row === undefined && !isUploaded) continue;
        // Under a partition, the table has only the copies that exist, each with its side.
        const findSide = (process) => split?.regions.find(({ members }) => members.includes(process))?.name;
        const listed = copies.filter(({ state }) => split === undefined || state !== 'missing');
        expect(byProcess(row.copies)).toEqual(
          byProcess(listed).map((copy) => ({ ...copy, side: findSide(copy.process) })),
        );
        // A peer that restarts publishes its files again, so one may be stored without a client's upload.
        if (isUploaded) expect(row).toMatchObject({ key, version, state: isHeld ? 'stored' : 'lost' });
        for (const word of [row.state, ...copies.flatMap(({ role, state, status }) => [role, state, status])])
          seen.add(word);
        if (!row.isFollowed) continue;
        const marked = marks.filter(({ copy }) => copy).map(({ process, copy }) => ({ process, ...copy }));
        const held = copies.filter(({ state, status }) => state !== 'missing' && status !== 'down');
        expect(byProcess(marked)).toEqual(
          byProcess(held).map(({ process, version, state }) => ({ process, version, isStale: state === 'stale' })),
        );
      }
    }
  };
  const upload = { upload: { node: 8, file: 'a', key: 30 } };
  const story = [{ pause: { nodes: 32, for: '6s' } }, upload, upload, upload, { crash: [32, 38, 42, 51] }];
  await fc.assert(fc.property(script, fc.nat(999), fc.integer({ min: 1, max: 3 }), check), {
    numRuns: runs(30),
    examples: [[story, 1, 3]],
  });
  expect([...seen]).toEqual(expect.arrayContaining(['stale', 'missing', 'extra', 'former', 'paused', 'lost']));
});

test('a large ring lists only the followed file and the damaged ones, and only when it is asked', () => {
  const { press, view } = openScenario(`system: chord
nodes: 64
duration: 20s
config: { files: { perPeer: 1 } }
workload: [download: { rate: 2/s }]
faults: { at: 10s, crash: any 3 }`);
  press(...at('9s'));
  expect(view().scene.files).toBeUndefined();
  press('F');
  expect(view().scene.files).toMatchObject({ count: 64, damaged: 0, rows: [{ isFollowed: true }] });
  press(...at('10.1s'));
  const others = view().scene.files.rows.slice(1);
  expect(others.length).toBeGreaterThan(0);
  expect(others.filter(({ copies }) => !copies.some(({ state }) => state === 'missing'))).toEqual([]);
});
