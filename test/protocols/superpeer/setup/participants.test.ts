import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { superpeer } from '../../../../protocols/superpeer/index.ts';
import { Simulation } from '../../../../sim/index.ts';
import { type AnswerLine, buildTranscript } from '../../../../sim/report/transcript.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { problemsIn } from '../../../support/protocols/problems.ts';

test('mistakes in participants and newcomers are told at their place', async () => {
  const scenarios = [
    'config: { superpeers: 2, topology: [[3, 1]] }',
    'config: { superpeers: 2, topology: [[2, 1]] }',
    'config: { catalogue: 2 }, participants: { ana: { files: 2 } }',
    'config: { catalogue: 2 }, participants: { ana: { files: 3 } }',
    'participants: { one: { role: balancer }, two: { role: balancer } }',
    'participants: { superpeer-4: {} }',
    'participants: { superpeer-5: {} }',
    'participants: { balancer: {} }',
    'config: { balancer: false }, participants: { balancer: {} }',
    'participants: { peer-24: { role: superpeer } }',
    'participants: { ana: { via: hub } }',
    'participants: { ana: { address: "lab:1" }, eva: { address: "lab:1" } }',
    'script: [{ at: 1s, join: { role: superpeer, files: 1 } }]',
    'script: [{ at: 1s, join: { role: superpeer, via: superpeer-1 } }]',
    'config: { topology: ring }, script: [{ at: 1s, join: { role: superpeer } }]',
    'config: { redundancy: 2 }, script: [{ at: 1s, join: { role: superpeer } }]',
    'script: [{ at: 1s, join: { name: peer-1 } }]',
    'script: [{ at: 1s, join: { via: peer-1 } }]',
    'script: [{ at: 1s, scale: { peer: 2 } }]',
  ];
  await expect(problemsIn(superpeer, scenarios)).toMatchFileSnapshot('testdata/setup-mistakes.txt');
});

// Peers and superpeers that a scenario names, and what they answer.

function load(text: string) {
  return loadScenario(`system: superpeer\nduration: 1m\n${text}`, { file: 'friends.yaml', systems });
}

function played(text: string): Simulation {
  const loaded = load(text);
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  return simulation;
}

/** The answers as lines: `ana: list superpeers → superpeer-2 alive`. */
function answers(text: string): readonly string[] {
  const { lines } = buildTranscript(played(text), { answers: 'all', only: [] });
  return lines
    .filter((line): line is AnswerLine => line.kind === 'answer')
    .map(({ at, question, answer }) => {
      const rows = answer?.table?.rows.map((row) => row.join(' ')).join(' | ') ?? '';
      return `${at}: ${question} → ${[answer?.text, rows].filter((part) => part !== '').join(' ')}`;
    });
}

const friends = `
participants:
  superpeer-2: { role: superpeer, host: rack-1 }
  ana: { host: laptop, files: [tarea.txt, foto.jpg], via: superpeer-2 }
  bob: { files: 3 }
  peers: { count: 20, files: 2 }
`;

test('exactly the named superpeers exist, and each peer has its files', () => {
  const { world } = played(friends);
  const all = Array.from({ length: world.size }, (_, address) => world.process(address));
  expect(all.slice(0, 5).map(({ name }) => name)).toEqual(['superpeer-2', 'balancer', 'ana', 'bob', 'peers-1']);
  expect(all).toHaveLength(24);
  expect([world.named('superpeer-2')?.host, world.named('ana')?.host]).toEqual(['rack-1', 'laptop']);
  expect(world.named('ana')?.state).toMatchObject({ resources: ['tarea.txt', 'foto.jpg'] });
  expect(world.named('bob')?.state).toMatchObject({ resources: { length: 3 } });
  expect(world.named('peers-20')?.state).toMatchObject({ resources: { length: 2 } });
});

const two = `
participants:
  north: { role: superpeer }
  south: { role: superpeer }
  ana: { files: [tarea.txt, foto.jpg], via: south }
  eva: { files: [libro.pdf], via: south }
  bob: { files: [], via: north }
`;

test('answers name peers, files and superpeers', () => {
  const script = `
script:
  - { at: 1s, whichSuperpeer: { node: ana } }
  - { at: 2s, listResources: { node: ana } }
  - { at: 3s, listResources: { node: bob } }
  - { at: 4s, search: { node: bob, resource: foto.jpg } }
  - { at: 5s, search: { node: bob, resource: nada.txt } }
  - { at: 6s, download: { node: bob, resource: libro.pdf } }
  - { at: 7s, upload: { node: ana, resource: notas.txt } }
  - { at: 8s, changeResource: { node: ana, resource: foto.jpg, into: video.mp4 } }
  - { at: 9s, crash: south }
  - { at: 12s, listSuperpeers: { node: bob } }`;
  expect(answers(two + script)).toEqual([
    'ana: which superpeer is yours? → south',
    'ana: list resources → the index of south: foto.jpg ana | libro.pdf eva | tarea.txt ana',
    'bob: list resources → the index of north is empty',
    'bob: who has foto.jpg? → found at ana, through south',
    'bob: who has nada.txt? → not found',
    'bob: download libro.pdf → downloaded from eva',
    'ana: upload notas.txt → stored on eva',
    'ana: change foto.jpg to video.mp4 → the index is up to date',
    'bob: list superpeers → north alive | south does not respond',
  ]);
});

test('a peer that shut down is started again as itself, with its files, and finds another superpeer', () => {
  const script = `
script:
  - { at: 5s, addResource: { node: ana, resource: notas.txt } }
  - { at: 10s, crash: south }
  - { at: 20s, restart: ana }
  - { at: 25s, whichSuperpeer: { node: ana } }
  - { at: 26s, listResources: { node: bob } }`;
  expect(answers(two + script).slice(1)).toEqual([
    'ana: which superpeer is yours? → north',
    'bob: list resources → the index of north: foto.jpg ana | notas.txt ana | tarea.txt ana',
  ]);
  const { world } = played(two + script);
  expect(world.named('ana')?.incarnation).toBe(2);
  expect(world.named('eva')?.status).toBe('gone');
});

test('a peer that joins later can say the same, and never gets a name that exists', () => {
  const script = `
  peer-6: { files: [], via: north }
script:
  - { at: 5s, join: { name: leo, files: [mapa.png], via: south } }
  - { at: 6s, join: 2 }
  - { at: 9s, listResources: { node: leo } }
  - { at: 9s, whichSuperpeer: { node: leo } }`;
  const { world } = played(two + script);
  const names = Array.from({ length: world.size }, (_, address) => world.process(address).name);
  expect(names.slice(-4)).toEqual(['peer-6', 'leo', 'peer-8', 'peer-9']);
  expect(answers(two + script)[1]).toBe('leo: which superpeer is yours? → south');
});

test('an address sets the machine, also of a newcomer', () => {
  const { world } = played(`
participants:
  north: { role: superpeer, address: 10.0.1.225:8080 }
  ana: { address: 192.168.0.3:5001, files: [Del Mundo.txt] }
  ben: { address: '192.168.0.3:5002' }
script:
  - { at: 5s, crashHost: 192.168.0.3 }
  - { at: 6s, join: { name: leo, address: 10.0.0.9:5001, via: north } }`);
  const hostAndStatus = (name: string) => [world.named(name)?.host, world.named(name)?.status];
  expect(['north', 'ana', 'ben', 'leo'].map(hostAndStatus)).toEqual([
    ['10.0.1.225', 'up'],
    ['192.168.0.3', 'down'],
    ['192.168.0.3', 'down'],
    ['10.0.0.9', 'up'],
  ]);
});

test.each(['described', 'hardened'])('a superpeer that joins later takes part, and comes back, %s', (variant) => {
  const script = `
variant: ${variant}
script:
  - { at: 5s, join: { name: west, role: superpeer } }
  - { at: 8s, join: { name: leo, files: [mi mapa.png], via: west } }
  - { at: 9s, join: 3 }
  - { at: 11s, whichSuperpeer: { node: [peer-8, peer-9, peer-10] } }
  - { at: 12s, search: { node: bob, resource: mi mapa.png } }
  - { at: 13s, search: { node: leo, resource: foto.jpg } }
  - { at: 20s, crash: west }
  - { at: 23s, listSuperpeers: { node: bob } }
  - { at: 24s, restart: west }
  - { at: 27s, listSuperpeers: { node: bob } }
expect:
  - hands out evenly: always
  - superpeers know each other: stable within 3s of the last fault`;
  expect(answers(two + script)).toEqual([
    'peer-8: which superpeer is yours? → north',
    'peer-9: which superpeer is yours? → south',
    'peer-10: which superpeer is yours? → west',
    'bob: who has mi mapa.png? → found at leo, through west',
    'leo: who has foto.jpg? → found at ana, through south',
    'bob: list superpeers → north alive | south alive | west does not respond',
    'bob: list superpeers → north alive | south alive | west alive',
  ]);
  const simulation = played(two + script);
  expect(simulation.monitors.map(({ holds }) => holds)).toEqual([true, true]);
});

test('with `uploads: own`, a peer uploads only what it has', () => {
  const script = `
config: { uploads: own }
script:
  - { at: 5s, upload: { node: ana, resource: notas.txt } }
  - { at: 6s, upload: { node: ana, resource: foto.jpg } }
  - { at: 7s, upload: { node: bob } }
workload:
  - upload: { rate: 1/s, from: 10s, by: eva }`;
  const [refused, stored, ...drawn] = answers(two + script);
  expect(refused).toBe('ana: upload notas.txt → it does not have notas.txt');
  expect(stored).toBe('ana: upload foto.jpg → stored on eva');
  // The file that ana uploaded is now eva's too.
  expect(new Set(drawn.map((line) => line.split(' → ')[0]))).toEqual(
    new Set(['eva: upload libro.pdf', 'eva: upload foto.jpg']),
  );
});

describe('refused, with its place', () => {
  test.each([
    ['{ ana: { via: superpeer-9 } }', '3:29', 'there is no "superpeer-9"; expected one of: superpeer-1, superpeer-2'],
    ['{ ana: { files: 101 } }', '3:31', 'expected at most 100 files, as many as the catalogue has'],
    ['{ ana: { files: tarea.txt } }', '3:31', 'expected names of files, such as [tarea.txt], or a number of files'],
    ['{ superpeer-2: { files: 1 } }', '3:30', '"superpeer-2" is the name of a superpeer: expected `role: superpeer`'],
    ['{ peer-3: { role: superpeer } }', '3:25', '"peer-3" is the name of a peer: expected `role: peer`'],
    ['{ a: { role: balancer }, b: { role: balancer } }', '3:51', 'there can be only one balancer'],
    ['{ a: { role: balancer } }\nconfig: { balancer: false }', '4:21', 'false, but `participants` names a balancer'],
    ['{ a: { role: superpeer } }\nconfig: { superpeers: 2 }', '4:23', '2, but `participants` names 1'],
    ['{ a: { address: "h:1", host: g } }', '3:31', 'h:1 is not on its host, g'],
    ['{ a: { address: "h:1" }, b: { address: "h:1" } }', '3:54', 'h:1 is the address of a'],
    ['{ a: { role: superpeer } }\nconfig: { redundancy: 2 }', '4:23', '2 does not divide the number of superpeers'],
  ])('%s', (participants, place, message) => {
    const loaded = load(`participants: ${participants}\n`);
    const text = loaded.ok ? '' : formatProblems(loaded.problems, '');
    expect(text).toContain(`friends.yaml:${place}: `);
    expect(text).toContain(message);
  });
});
