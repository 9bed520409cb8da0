/**
 * Each operation, step and join that a system declares, with each of its arguments, in a scenario. Beside it stands the
 * answer, or what the step did: the messages of its process, and the fields that changed.
 */
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { hashToIdentifier } from '../../../protocols/chord/identifiers.ts';
import { systems } from '../../../protocols/registry.ts';
import { type Address, type Kinded, SECOND, Simulation } from '../../../sim/index.ts';
import type { AnswerLine } from '../../../sim/report/transcript.ts';
import { entryOf, planned, run } from './sweep.ts';

/** The actions of a script, each with what comes of it. They happen one after the other. */
interface Story {
  /** The scenario without its script. */
  readonly head: string;
  readonly actions: readonly (readonly [action: string, expected: string])[];
}

const HELLO = '2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824';

const ANSWERS: Readonly<Record<string, Story>> = {
  chord: {
    head: 'config: { idBits: 8, ids: [10, 100, 200], successors: 2 }',
    actions: [
      ['lookup: { node: 10, key: 150, expect: [10, 100, 200] }', 'successor(150) = 200, through 100'],
      ['lookup: { node: 10, name: a.txt }', 'successor(207) = 10, through 200'],
      ['lookup: { node: 10, items: 1 }', 'successor(197) = 200, through 100'],
      ['upload: { node: 10, file: a.txt, size: 5kB, key: 150 }', 'stored a.txt at 200, 3 replicas, through 100'],
      ['download: { node: 100, file: a.txt, key: 150 }', 'fetched a.txt from 200, 0 hops'],
      ['fingerTable: { node: 10, expect: [100, 100, 100, 100, 100, 100, 100, 200] }', '11 [11, 12) 100'],
      ['fingerChanges: { node: 10, expect: {} }', 'no row changes'],
      ['info: { node: 200 }', 'predecessor 100; successor 10; successor 2 100; files a.txt'],
      ['files: { node: 200 }', 'a.txt 150 stored for the ring'],
      ['upload: { node: 10, file: b.txt, key: 150, add: true }', 'stored b.txt at 200'],
      ['upload: { node: 10, items: 1 }', 'stored item-0 at 200'],
    ],
  },
  gossip: {
    head: 'nodes: 4\nconfig: { t1: 500ms, t2: 500ms, files: 1, pushSum: { every: 200ms } }',
    actions: [
      ['addFile: { node: n0, file: new }', 'will be in the next version'],
      ['removeFile: { node: n1, file: file-23 }', 'will be in the next version'],
      ['whoHas: { node: n2, file: new }', 'n0 (version'],
      ['filesOf: { node: n3, peer: n1 }', 'no files (version'],
      ['filesOf: { node: n3, peer: n0, quorum: 3 }', 'file-4, new (version'],
      ['publish: { node: n0, quorum: 4 }', 'file-4, new (version'],
      ['whoIsThere: { node: n3 }', 'n0'],
      ['estimate: { node: n3 }', '1.5'],
    ],
  },
  news: {
    head: 'nodes: 2\nconfig: { areas: [a, b], subscriptions: 0, phase: together }',
    actions: [
      ['listAreas: { node: user1 }', 'agent1: a, b'],
      ['subscribe: { node: user1, area: a }', 'commission2: done'],
      ['listSubscriptions: { node: user1 }', 'agent1: a'],
      ['publish: { node: user2, area: a, text: hello }', 'commission2: published'],
      ['read: { node: user1, area: a, unread: true }', 'commission2: 1 item a user2 hello'],
      ['read: { node: user1, area: a, unread: true }', 'commission2: no unread news'],
      ['deleteNews: { node: user2, area: a, text: hello }', 'commission2: done'],
      ['publish: { node: user2, area: a, text: bye }', 'commission2: published'],
      ['deleteNews: { node: user2, area: a, id: 2 }', 'commission2: done'],
      ['read: { node: user1, area: a }', 'commission2: no news'],
      ['read: { node: user2, area: a, subscribe: true }', 'commission2: no news'],
      ['unsubscribe: { node: user1, area: a }', 'commission2: done'],
      ['listSubscriptions: { node: user1 }', 'agent1: no'],
      ['addArea: { node: user1, area: c }', 'agent1: done'],
      ['deleteArea: { node: user1, area: b }', 'agent1: done'],
      ['listAreas: { node: user1 }', 'agent1: a, c'],
      ['logout: { node: user1 }', 'agent1: done'],
      ['login: { node: user1 }', 'agent1: logged in'],
      ['register: { node: user1 }', 'agent1: refused: user exists'],
    ],
  },
  supernode: {
    head: 'nodes: 2\nconfig: { supernodes: 1, catalogue: 4, filesPerNode: 0 }',
    actions: [
      ['addResource: { node: node-1, resource: new.txt, content: hello }', 'added new.txt (2cf24dba)'],
      ['addResource: { node: node-1, resource: new.txt, content: hello, replace: true }', 'added new.txt (2cf24dba)'],
      ['find: { node: node-2, resource: file-1.txt }', 'not found'],
      [`find: { node: node-2, id: ${HELLO} }`, 'found at http://host-2:8000/files/new.txt'],
      ['findMany: { node: node-2, resources: [file-1.txt, file-2.txt] }', '2 files file-1.txt'],
      ['findMany: { node: node-2, howMany: 1 }', '1 file file-'],
      [`search: { node: supernode-1, id: ${HELLO} }`, 'found at http://host-2:8000/files/new.txt'],
      ['search: { node: supernode-1, resource: file-1.txt }', 'not found'],
      ['searchMany: { node: supernode-1, resources: [file-1.txt] }', '1 file file-1.txt'],
      ['searchMany: { node: supernode-1, howMany: 1 }', '1 file file-'],
      ['list: { node: node-1 }', '1 file new.txt 2cf24dba'],
      ['removeResource: { node: node-1, resource: new.txt }', 'removed new.txt (2cf24dba)'],
      ['register: { node: node-1 }', 'registered'],
      ['list: { node: node-1 }', 'no files'],
      ['alive: { node: supernode-1 }', '2 nodes node-1 host-2:8000; node-2 host-3:8000'],
      ['evaluate: { node: supernode-1 }', '2 nodes node-1 host-2:8000; node-2 host-3:8000'],
    ],
  },
  superpeer: {
    head: 'nodes: 2\nconfig: { superpeers: 2, catalogue: [a, b, c, d], numFiles: 0 }',
    actions: [
      ['addResource: { node: peer-1, resource: a }', 'the index is up to date'],
      ['addResource: { node: peer-1, resource: a, replace: true }', 'the index is up to date'],
      ['search: { node: peer-2, resource: a }', 'found at peer-1, through superpeer-1'],
      ['download: { node: peer-2, resource: a }', 'downloaded from peer-1'],
      ['changeResource: { node: peer-1, resource: a, into: b }', 'the index is up to date'],
      ['listResources: { node: peer-1 }', 'the index of superpeer-1: b peer-1'],
      ['removeResource: { node: peer-1, resource: b }', 'the index is up to date'],
      ['upload: { node: peer-1, resource: c }', 'stored on peer-1'],
      ['listResources: { node: peer-1 }', 'the index of superpeer-1: c peer-1'],
      ['listSuperpeers: { node: peer-1 }', 'superpeer-1 alive; superpeer-2 alive'],
      ['whichSuperpeer: { node: peer-2 }', 'superpeer-2'],
    ],
  },
};

/** Here the result is each message of the process, and each field of a state that changed. */
const STEPS: Readonly<Record<string, Story>> = {
  chord: {
    head: `variant: paper
config: { idBits: 6, ids: [10, 20, 30, 40], successors: 2, replicas: 2, maintenance: off, files: { perPeer: 1 } }
faults: [{ at: 1s, join: { id: 28 } }, { at: 9.5s, crash: '30' }]`,
    actions: [
      ['step: { node: 30, do: rectify, peer: 28 }', '30.predecessor'],
      [
        'step: { node: 20, do: stabilize }',
        '20 > 30 getNeighbours, 20 > 28 notify, 20.successors, 20.fingers, 28.predecessor',
      ],
      ['step: { node: 28, do: reconcile }', '28 > 30 getNeighbours, 28.successors'],
      ['step: { node: 10, do: fixFinger, index: 4 }', '10 > 20 nextFingerHop, 10.fingers'],
      ['step: { node: 28, do: update }', '28 > 30 ping, 28.successors, 28.fingers'],
      ['step: { node: 40, do: flush }', '40 > 30 ping, 40.predecessor'],
      ['step: { node: 28, do: notify }', '28 > 40 notify, 40.predecessor'],
      [
        'step: { node: 40, do: repair }',
        '40 > 10 compare, 40 > 20 nextFingerHop, 40 > 10 store, 40 > 28 compare, 10.store',
      ],
    ],
  },
  gossip: {
    head: 'nodes: 4\nconfig: { t1: 1h, t2: 1h, t3: 1h, t4: 1h, expiry: 9s, phase: together, pushSum: { every: 1h } }',
    actions: [
      ['step: { node: n0, do: look }', 'n0.own, n0.ownMadeAtUs'],
      ['step: { node: n0, do: tellOwn, to: n1 }', 'n0 > n1 metadata, n0.bytesSent, n1.store, n1.receipts'],
      ['step: { node: n1, do: tellOther, to: n2, about: n0 }', 'n1 > n2 metadata, n1.bytesSent, n2.store, n2.receipts'],
      ['step: { node: n0, do: cycle, to: n3 }', 'n0 > n3 metadata, n0.bytesSent, n3.store, n3.receipts'],
      ['step: { node: n0, do: share, to: n2 }', 'n0 > n2 share, n0.pushSum, n0.bytesSent, n2.pushSum'],
      ['step: { node: n1, do: expire }', 'n1.store, n1.certificates'],
    ],
  },
};

/** Here the result is the name of the newcomer, and a part of what it starts with. */
const JOINS: Readonly<Record<string, readonly (readonly [args: string, name: string, boot: object])[]>> = {
  chord: [
    ['{ id: 28, via: n1 }', '28', { me: { id: 28 }, bootstraps: [{ address: 1 }] }],
    [
      '{ name: ana, files: [x], address: 10.0.0.3:5000 }',
      'ana',
      { me: { id: hashToIdentifier('10.0.0.3:5000', 24) }, directory: { shared: [{ name: 'x' }] } },
    ],
  ],
  gossip: [
    ['{ files: [x], value: 5 }', 'n2', { files: ['x'], value: 5 }],
    ['{ name: Ana María, address: 10.0.0.3:5000 }', 'Ana María', {}],
  ],
  news: [
    ['{ service: commission2 }', 'commission2-4', { commission: 'commission2' }],
    ['{ commission: commission2 }', 'commission2-4', { commission: 'commission2' }],
    ['{ name: Ana María }', 'Ana María', { user: 'Ana María', opening: 'register' }],
  ],
  supernode: [
    [
      '{ name: leo, supernode: supernode-2, files: [file-1.txt] }',
      'leo',
      { files: [{ name: 'file-1.txt' }], supernodes: expect.arrayContaining([1]) },
    ],
  ],
  superpeer: [
    [
      "{ name: ana, address: '10.0.0.3:5001', files: [file-1], via: superpeer-2 }",
      'ana',
      { resources: ['file-1'], group: 1 },
    ],
    ['{ name: north, role: superpeer }', 'north', { role: 'superpeer', neighbours: [0, 1, 2, 3] }],
  ],
};

/** The configuration file of gossip must have room for newcomers. */
const JOIN_HEADS: Readonly<Record<string, string>> = { gossip: 'nodes: 2\nconfig: { listed: 3 }' };

const EVERY_S = 2;

/** The whole scenario, with the first action at 2 s. */
function scenarioOf(system: string, { head, actions }: Story): string {
  const script = actions.map(([action], i) => `  - { at: ${EVERY_S * (i + 1)}s, ${action} }`);
  const duration = `${EVERY_S * (actions.length + 1)}s`;
  return [`system: ${system}`, `duration: ${duration}`, head, 'script:', ...script].join('\n');
}

function answerText({ answer }: AnswerLine): string {
  const rows = answer?.table?.rows.map((row) => row.join(' ')).join('; ') ?? '';
  return `${answer?.text ?? 'no answer'} ${rows}`.trim();
}

/** `lookup`, `lookup key`, `join via`: the actions of a story with their arguments. */
function usedIn({ actions }: Pick<Story, 'actions'>): readonly string[] {
  return actions.flatMap(([action]) => {
    const [[kind, given]] = Object.entries(parse(action) as Readonly<Record<string, object>>);
    const names = 'do' in given ? [kind, String(given.do)] : [kind];
    return names.flatMap((name) => [name, ...Object.keys(given).map((key) => `${name} ${key}`)]);
  });
}

describe.each([...systems])('%s', (name, system) => {
  const answers = entryOf(ANSWERS, 'ANSWERS', name);
  const steps = STEPS[name] ?? { head: '', actions: [] };
  const joins = JOINS[name] ?? [];

  test('has each operation, step and argument here', () => {
    const joinActions = joins.map(([args]) => [`join: ${args}`, ''] as const);
    const used = new Set([answers, steps, { actions: joinActions }].flatMap(usedIn));
    const specs = Object.entries(system.operations).map(([key, spec]) => [key, spec.arguments] as const);
    const declared = [...specs, ['join', system.membership.joinArguments] as const].flatMap(([key, { shape }]) => [
      // A system with one operation `step` has its steps in the argument `do`.
      ...(shape.do instanceof z.ZodEnum ? shape.do.options.map(String) : [key]),
      ...Object.keys(shape).map((argument) => `${key} ${argument}`),
    ]);
    const missing = declared.filter((one) => !used.has(one));
    expect(missing, `add a line for each to ANSWERS, STEPS or JOINS in ${import.meta.filename}`).toEqual([]);
  });

  test('answers each operation', () => {
    const { report } = run(scenarioOf(name, answers));
    const lines = report.transcript.lines.filter((line) => line.kind === 'answer');
    expect(lines.map(({ good }) => good)).not.toContain(false);
    expect(lines.map(answerText)).toEqual(answers.actions.map(([, text]) => expect.stringContaining(text)));
  });

  test.runIf(steps.actions.length > 0)('takes each step', () => {
    expect(effectsOf(scenarioOf(name, steps))).toEqual(steps.actions.map(([, expected]) => expected));
  });

  test.each(joins)('join: %s', (args, newcomer, boot) => {
    const { simulation } = run(
      scenarioOf(name, { head: JOIN_HEADS[name] ?? 'nodes: 2', actions: [[`join: ${args}`, '']] }),
    );
    expect(simulation.world.named(newcomer)?.boot).toMatchObject(boot);
  });
});

/** What came of each step within a second: `20 > 30 getNeighbours, 20.successors`. */
function effectsOf(text: string): readonly string[] {
  const plan = planned(text);
  const sent: { readonly from: Address; readonly to: Address; readonly message: string }[] = [];
  const simulation = new Simulation(plan, {
    observer: {
      effect(from, { kind, target, value }) {
        if (kind === 'send' || kind === 'request') sent.push({ from, to: target, message: (value as Kinded).kind });
      },
    },
  });
  const nameOf = (address: Address) => simulation.world.process(address).name;
  const steps = plan.actions.filter(({ action }) => action.kind === 'operation');
  return steps.map(({ atUs }) => {
    simulation.runUntil(atUs - 1);
    const before = fieldsOf(simulation);
    sent.length = 0;
    simulation.runUntil(atUs + SECOND);
    const changed = [...fieldsOf(simulation)].filter(([field, value]) => before.get(field) !== value);
    const messages = sent.map(({ from, to, message }) => `${nameOf(from)} > ${nameOf(to)} ${message}`);
    return [...messages, ...changed.map(([field]) => field)].join(', ');
  });
}

/** `30.predecessor`, with its value as text. */
function fieldsOf({ world }: Simulation): ReadonlyMap<string, string> {
  const fields = new Map<string, string>();
  for (let address = 0; address < world.size; address++) {
    const { name, state } = world.process(address);
    for (const [key, value] of Object.entries(state as object)) fields.set(`${name}.${key}`, JSON.stringify(value));
  }
  return fields;
}
