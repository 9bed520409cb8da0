// Peers that a scenario names, with their folders.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { Simulation, type System } from '../../../../sim/index.ts';
import { buildTranscript, SOME_RESULTS } from '../../../../sim/report/transcript.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';

const systems = new Map([[gossip.name, gossip as unknown as System]]);

function load(text: string) {
  const source = `system: gossip\nvariant: described\nduration: 3m\n${text}`;
  return loadScenario(source, { file: 'friends.yaml', systems, overrides: [] });
}

function run(text: string): Simulation {
  const loaded = load(text);
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  return simulation;
}

function processes({ world }: Simulation) {
  return Array.from({ length: world.size }, (_, address) => world.process(address));
}

test('peers have the names, machines and folders that the scenario says', () => {
  const peers = processes(
    run(`
participants:
  X: { host: laptop, files: [b.txt, a.txt, b.txt] }
  W: { host: laptop, files: 5 }
  Z: {}
  friends: { count: 2, files: [] }
config: { files: 2 }`),
  );
  expect(peers.map(({ name }) => name)).toEqual(['X', 'W', 'Z', 'friends-1', 'friends-2']);
  expect(peers.slice(0, 2).map(({ host }) => host)).toEqual(['laptop', 'laptop']);
  expect(peers[0].state).toMatchObject({ folder: ['a.txt', 'b.txt'] });
  expect(peers.map(({ state }) => (state as { folder: string[] }).folder.length)).toEqual([2, 5, 2, 0, 0]);
});

test('an address is on a machine, and a newcomer has a name and files', () => {
  const simulation = run(`
config: { listed: 4 }
participants:
  X: { address: 10.0.0.1:5000, files: [a.txt] }
  W: { address: 10.0.0.1:5001, files: [] }
  Z: { address: 10.0.0.2:5000, files: [] }
script:
  - { at: 30s, join: { name: Ana María, address: 10.0.0.3:5000, files: [b.txt] } }
  - { at: 2m, whoHas: { node: Z, file: b.txt } }
  - { at: 150s, crashHost: [10.0.0.1, 10.0.0.3] }`);
  expect(processes(simulation).map(({ name, status }) => `${name} ${status}`)).toEqual([
    'X down',
    'W down',
    'Z up',
    'Ana María down',
  ]);
  expect(simulation.history[0].judgement).toMatchObject({ verdict: 'fresh' });
});

test('questions and answers use the names', () => {
  const simulation = run(`
participants: { X: { files: [a.txt] }, W: { files: [] }, Z: { files: [a.txt] } }
script:
  - { at: 2m, whoHas: { node: W, file: a.txt } }
  - { at: 2m, filesOf: { node: W, peer: X } }
  - { at: 2m, whoIsThere: { node: W } }`);
  const { lines } = buildTranscript(simulation, SOME_RESULTS);
  expect(lines.map((line) => line.kind === 'answer' && [line.at, line.question, line.answer])).toEqual([
    ['W', 'who has a.txt?', { text: 'X (version 3), Z (version 3)' }],
    ['W', 'which files does X have?', { text: 'a.txt (version 3)' }],
    [
      'W',
      'who is alive?',
      {
        text: '',
        table: {
          columns: ['peer', 'version', 'files'],
          rows: [
            ['X', '3', 'a.txt'],
            ['W', '3', ''],
            ['Z', '3', 'a.txt'],
          ],
        },
      },
    ],
  ]);
});

test('a workload asks for the files that participants have', () => {
  const simulation = run(`
participants: { X: { files: [a.txt] }, W: { files: [b.txt] } }
workload: { whoHas: { rate: 1/s } }`);
  const asked = new Set(simulation.history.map(({ operation }) => (operation as unknown as { file: string }).file));
  expect([...asked].sort()).toEqual(['a.txt', 'b.txt']);
});

test('peers of the configuration file that join later get names of their own', () => {
  const simulation = run(`
participants: { n2: {}, n3: { files: [a.txt] } }
config: { listed: 5 }
faults:
  - { at: 30s, join: { files: [c.txt] } }
  - { at: 31s, scale: { peers: 9 } }`);
  expect(processes(simulation).map(({ name }) => name)).toEqual(['n2', 'n3', 'n2-2', 'n3-2', 'n4']);
  expect(processes(simulation)[2].state).toMatchObject({ folder: ['c.txt'] });
});

describe('a mistake is shown at its line', () => {
  test.each([
    ['participants: { X: { files: a.txt }, W: {} }', 'expected names of files'],
    ['participants: { X: { fils: 3 }, W: {} }', 'unknown key "fils"'],
    ['config: { publishers: some }', 'found "some", expected all, or a number'],
    ['participants: { X: { files: 60 }, W: {} }', '60 is more than config.catalogue: 50'],
    ['participants: { X: { files: [a.txt] } }', 'at least 2 peers'],
    [
      'participants: { X: {}, W: { files: 2 } }\nconfig: { publishers: 1 }',
      'no folder, because of config.publishers: 1',
    ],
    ['config: { listed: 2 }\nparticipants: { X: {}, W: {}, Z: {} }', '2 is less than the 3 participants'],
    ['nodes: 2\nparticipants: { X: {}, W: {} }', '`participants`'],
    ['participants: { X: { address: a:1 }, W: { address: a:1 } }', 'X has the same address: a:1'],
    ['script: { at: 1s, join: { name: Y } }\nnodes: 2\nconfig: { listed: 2 }', 'expected config.listed: 3'],
    ['script: { at: 1s, join: { name: X } }\nparticipants: { X: {}, W: {} }', 'there is a "X" already'],
  ])('%s', (text, message) => {
    const loaded = load(text);
    const problems = loaded.ok ? [] : loaded.problems;
    expect(problems.map(({ line }) => line)).toEqual([4]);
    expect(formatProblems(problems)).toContain(message);
  });
});
