import { describe, expect } from 'vitest';
import { z } from 'zod';
import { indices } from '../../../../sim/base/collections.ts';
import { defineMachine, defineSystem, SECOND, settings } from '../../../../sim/protocol.ts';
import { reportOf } from '../../../../sim/report/report.ts';
import { resultOf, sumRequests } from '../../../../sim/report/requests.ts';
import { Simulation } from '../../../../sim/simulation/simulation.ts';
import { scenarioForSeed } from '../../../../sim/tools/hunt/variation/swarm.ts';
import { hunted } from '../../../support/cli/commands.ts';
import { loadText, SYSTEMS } from '../../../support/load-text.ts';
import { isLong } from '../../../support/long.ts';
import { fc, test } from '../../../support/property.ts';

/** What the system says to an operation, and after how many seconds. It says nothing to one without an entry. */
interface Reply {
  readonly says: string;
  readonly after?: number;
  readonly peer?: number | readonly number[];
  readonly version?: number;
}

/** A system that stores nothing, and gives the replies of its settings. Its own judge accepts them all. */
const operation = (kind: string) => ({
  description: '',
  arguments: settings({ file: z.string().optional() }),
  make: ({ file }) => ({ kind, file }),
});
const parrot = defineSystem({
  name: 'parrot',
  settings: settings({ replies: z.array(z.any()).default([]) }),
  configure: (set, _traits, { nodes }) => ({ ...set, nodes }),
  roles: {
    peer: defineMachine({
      start: () => ({}),
      onOperation(state, { id }, ctx) {
        const reply = ctx.config.replies[id];
        if (reply) ctx.setTimer({ kind: 'reply', id }, (reply.after ?? 0) * SECOND + 100_000, id);
        return state;
      },
      onTimer(state, { timer }, ctx) {
        ctx.complete(timer.id, { kind: 'said', ...ctx.config.replies[timer.id] });
        return state;
      },
    }),
  },
  operations: { get: operation('get'), put: operation('put') },
  commonNames: { request: 'get', file: 'file', variant: 'default' },
  builtIn: {
    optionalFields: [],
    publishing: {
      operation: 'put',
      read({ says, peer, version }) {
        if (says === 'holders') return { kind: says, holders: [peer].flat() };
        return says === 'content' ? { kind: says, isFrom: ({ id }) => id === version } : { kind: says };
      },
    },
  },
});

const systems = new Map([...SYSTEMS, ['parrot', parrot]]);

function run(scenario: object): Simulation {
  const simulation = new Simulation(loadText(JSON.stringify(scenario), { systems }).plan);
  simulation.run();
  return simulation;
}

interface Call extends Reply {
  readonly publishes: boolean;
  readonly node: number;
}

/** One call in each second, all about one file. */
function play(calls: readonly Call[], faults: readonly object[] = []): Simulation {
  const script = calls.map(({ publishes, node }, index) => ({
    at: `${index + 1}s`,
    [publishes ? 'publishFile' : 'request']: { node, file: 'a' },
  }));
  return run({
    system: 'parrot',
    nodes: 4,
    duration: '40s',
    overdue: '3s',
    config: { replies: calls },
    script,
    faults,
  });
}

const put = (node: number, reply: Partial<Reply> = {}): Call => ({ publishes: true, node, says: 'stored', ...reply });
const get = (says: string, reply: Partial<Reply> = {}): Call => ({ publishes: false, node: 0, says, ...reply });
const crash = { at: '1.5s', crash: 1 };
const cut = { at: '1.5s', partition: { between: [[1], 'rest'] } };

describe('the ledger', () => {
  test.each([
    ['correct', 'names the publisher', [put(1), get('holders', { peer: 1 })]],
    ['correct', 'has the content, while the publisher is down', [put(1), get('content', { version: 0 })], [crash]],
    ['unstored', 'misses a file that was not acknowledged', [put(1, { says: 'error' }), get('notFound')]],
    ['unstored', 'misses a file that is acknowledged meanwhile', [put(1, { after: 1 }), get('notFound', { after: 1 })]],
    [
      'correct',
      'names a peer that crashes meanwhile',
      [put(1), get('holders', { peer: 1, after: 1 })],
      [{ at: '2.5s', crash: 1 }],
    ],
    ['correct', 'has one of two concurrent versions', [put(1, { after: 1 }), put(2), get('content', { version: 0 })]],
    ['denied', 'misses an acknowledged file', [put(1), get('notFound')]],
    ['denied', 'misses a file on the other side', [put(1), get('notFound')], [cut]],
    ['denied', 'is false and late', [put(1), get('notFound', { after: 5 })]],
    ['misdirected', 'names a dead peer', [put(1), get('holders', { peer: 1 })], [crash]],
    ['misdirected', 'names a peer on the other side', [put(1), get('holders', { peer: 1 })], [cut]],
    ['superseded', 'has a replaced version', [put(1), put(2), get('content', { version: 0 })]],
    ['superseded', 'names the peer of a replaced version', [put(1), put(2), get('holders', { peer: 1 })]],
    ['superseded', 'names that peer before the right one', [put(1), put(2), get('holders', { peer: [1, 2] })]],
    ['correct', 'names that peer after the right one', [put(1), put(2), get('holders', { peer: [2, 1] })]],
    ['unpublished', 'names another peer', [put(1), get('holders', { peer: 2 })]],
    ['unpublished', 'has other content', [put(1), get('content', { version: 7 })]],
    ['gone', 'misses a file whose publisher is down', [put(1), get('notFound')], [crash]],
    ['gone', 'misses a file whose publisher is paused', [put(1), get('notFound')], [{ at: '1.5s', pause: 1 }]],
    ['inconclusive', 'admits an incomplete search', [put(1), get('incomplete')]],
    ['error', 'is an error', [put(1), get('error')]],
    ['late', 'is true and late', [put(1), get('holders', { peer: 1, after: 5 })]],
  ])('says "%s" of a response that %s', (verdict, _, calls, faults = []) => {
    expect(play(calls, faults).history.at(-1)?.judgement?.verdict).toBe(verdict);
  });

  const report = (simulation: Simulation) => reportOf(simulation, { file: 'test.yaml', title: '', overrides: [] });

  test.each([
    [cut, 1, true],
    [{ at: '1.5s', degrade: { between: [0, 1], loss: '100%' } }, 1, true],
    [cut, 2, false],
  ])('the fault %j has had an effect if it is why peer %i is no holder: %s', (fault, peer, hasEffect) => {
    const { faults } = report(play([put(peer), get('holders', { peer })], [fault]));
    expect(faults.find(({ isFault }) => isFault)?.nothingBecause === null).toBe(hasEffect);
  });

  /** From the script alone. Node 3 is down from `downAt` on, and makes no call after that. */
  function predict(calls: readonly Call[], index: number, downAt: number): string {
    const endOf = (at: number) => at + (calls[at].after ?? 0) + 0.1;
    const isAborted = (at: number) => calls[at].node === 3 && endOf(at) > downAt;
    const { publishes, says, peer, version, after = 0 } = calls[index];
    const unlessLate = after >= 3 ? 'noResult' : 'correct';
    if (isAborted(index)) return 'noResult';
    if (publishes) return says === 'stored' ? unlessLate : 'noResult';
    const begun = [...calls.keys()].filter((at) => calls[at].publishes && at < endOf(index));
    const ackAt = (at: number) => (calls[at].says === 'stored' && !isAborted(at) ? endOf(at) : Infinity);
    const owed = begun.filter((at) => ackAt(at) < index);
    const valid = begun.filter((at) => !owed.some((later) => ackAt(at) < later));
    if (says === 'content') return valid.includes(version ?? -1) ? unlessLate : 'wrong';
    if (says === 'holders') {
      const wasUp =
        peer !== 3 ||
        downAt > endOf(index) ||
        (downAt > index && begun.some((at) => at < index && calls[at].node === 3));
      return wasUp && valid.some((at) => calls[at].node === peer) ? unlessLate : 'wrong';
    }
    if (says !== 'notFound') return 'noResult';
    if (owed.length === 0) return 'noResult';
    // A version that is acknowledged at the same instant may count or not.
    const isServed = (at: number) => ackAt(at) <= endOf(index) && (calls[at].node !== 3 || downAt > endOf(index));
    return valid.some((at) => isServed(at) && (ackAt(at) < endOf(index) || at < index)) ? 'wrong' : 'noResult';
  }

  const call = fc.record({
    publishes: fc.boolean(),
    node: fc.nat(3),
    says: fc.constantFrom('stored', 'stored', 'notFound', 'incomplete', 'error', 'holders', 'content'),
    after: fc.constantFrom(0, 0, 1, 2, 4),
    peer: fc.nat(3),
    version: fc.nat(4),
  });

  test.prop([fc.array(call, { minLength: 3, maxLength: 12 }), fc.nat(14)], { numRuns: isLong ? 80 : 20 })(
    'agrees with a plain model',
    (drawn: Call[], second: number) => {
      const downAt = second + 0.5;
      const calls = [put(1), ...drawn].map((each, at) =>
        each.node === 3 && at > downAt ? { ...each, node: 0 } : each,
      );
      const simulation = play(calls, [{ at: `${downAt + 1}s`, crash: 3 }]);
      const classes = simulation.history.map((record) => resultOf(record, simulation).class);
      expect(classes).toEqual(calls.map((_, index) => predict(calls, index, downAt)));
    },
  );

  const load = {
    system: 'parrot',
    nodes: 4,
    duration: '20s',
    'cool-down': '15s',
    script: { at: '1s', publishFile: { node: 1 } },
    workload: { request: { every: '1s', from: '2s', count: 10 } },
    measure: { from: '2s' },
    expect: { 'requests correct': { 'at least': '50%' } },
  };

  test.each([
    ['lies', Array(10).fill({ says: 'notFound' }), { wrong: 10, noResult: 0 }],
    ['stays silent', [], { wrong: 0, noResult: 10 }],
  ])('fails a system that %s, whatever its own judge says', (_, replies, counts) => {
    const simulation = run({ ...load, config: { replies: [{ says: 'stored' }, ...replies] } });
    const { requests, result } = report(simulation);
    expect(sumRequests(requests)).toMatchObject({ correct: 0, total: 10, ...counts });
    expect(result).toBe('failed');
  });
});

describe.each(['chord', 'gossip', 'supernode', 'superpeer', 'news'])('publishFile in %s', (system) => {
  const base = { system, variant: 'comparison', nodes: 6, duration: '150s' };
  const listVerdicts = ({ history }: Simulation) => history.map(({ judgement }) => judgement?.verdict);

  test('writes a file and its next version, with default settings', () => {
    const script = [
      { at: '10s', publishFile: { file: 'notes' } },
      { at: '70s', request: { node: 'all' } },
    ];
    const first = run({ ...base, script });
    const again = { at: '80s', publishFile: { node: first.history[0].issuer, file: 'notes' } };
    const second = run({
      ...base,
      script: [...script, again, { at: '140s', request: { node: 'all', file: 'notes' } }],
    });
    expect(listVerdicts(second)).toEqual(Array(14).fill('correct'));
    expect(second.history.filter(({ judgement }) => judgement?.why !== undefined)).toEqual([]);
  });

  test('gives the same run after a rewind', () => {
    const workload = [{ publishFile: { every: '2s', from: '5s' } }, { request: { every: '500ms', latest: 3 } }];
    const { plan } = loadText(JSON.stringify({ ...base, duration: '30s', workload }));
    const simulation = new Simulation(plan);
    simulation.runUntil(12 * SECOND);
    const checkpoint = simulation.snapshot();
    simulation.run();
    const [fingerprint, verdicts] = [simulation.fingerprint, listVerdicts(simulation)];
    simulation.restore(checkpoint);
    simulation.run();
    expect([simulation.fingerprint, listVerdicts(simulation)]).toEqual([fingerprint, verdicts]);
  });
});

describe('a scenario is refused', () => {
  const base = { system: 'superpeer', nodes: 6, duration: '30s', workload: [{ publishFile: '1/s' }] };

  test.each([
    ["with a bound on a verdict of the system's judge", { expect: { 'searches stale': 0 } }, '"requests wrong"'],
    ['with a removal of files', { script: { at: '5s', removeResource: {} } }, 'no removal of files'],
    ['with a closed loop', { workload: [...base.workload, { request: { clients: 2 } }] }, 'failing slowly'],
    ['with a closed loop of its own search', { workload: [...base.workload, { search: { clients: 2 } }] }, 'slowly'],
    ['with its own write of a new name', { script: { at: '5s', upload: { resource: 'new-1' } } }, 'each write'],
    [
      'with its own write of a name that it publishes',
      { workload: [{ publishFile: { rate: '1/s', file: 'a' } }], script: { at: '5s', addResource: { resource: 'a' } } },
      'each write',
    ],
    [
      'with its own write that may draw such a name',
      { workload: [{ publishFile: { rate: '1/s', file: 'file-3' } }, { addResource: '1/s' }] },
      'each write',
    ],
    ["with the ledger's metric, but no ledger", { workload: [], expect: { 'requests wrong': 0 } }, '`publishFile`'],
    [
      'with `latest`, but no publication',
      { nodes: undefined, participants: { ana: { files: ['a'] } }, workload: { request: { rate: '1/s', latest: 1 } } },
      'among whose files it draws',
    ],
    ['with `latest` and a `file`', { script: { at: '5s', request: { file: 'a', latest: 1 } } }, 'either `file` or'],
    [
      'with a version of a file that a participant has',
      { nodes: undefined, participants: { ana: { files: ['a'] } }, script: { at: '5s', publishFile: { file: 'a' } } },
      'its first version',
    ],
  ])('%s', (_, changes, message) => {
    expect(() => loadText(JSON.stringify({ ...base, ...changes }))).toThrow(message);
  });

  test('but not with its own writes of other names', () => {
    const script = [
      { at: '5s', addResource: { resource: 'b' } },
      { at: '6s', addResource: {} },
    ];
    expect(loadText(JSON.stringify({ ...base, script })).ok).toBe(true);
  });

  test('but not with a bound on good results, or on another operation', () => {
    const bounds = [{ 'searches good': '100%' }, { 'searches unserved': 0 }, { 'downloads stale': 0 }];
    expect(loadText(JSON.stringify({ ...base, expect: bounds })).ok).toBe(true);
  });
});

test.each([
  ['to the end', {}],
  ['until nobody asks for them', { latest: 8 }],
])('a crash is not repaired if requests for lost files fail %s', (_, which) => {
  const workload = [
    { publishFile: { every: '2s', from: '5s' } },
    { request: { every: '250ms', from: '9s', ...which } },
  ];
  const faults = { at: '20.5s', crash: ['a', 'b'] };
  const participants = { a: {}, b: {}, c: {} };
  const simulation = run({
    system: 'supernode',
    variant: 'comparison',
    duration: '50s',
    participants,
    workload,
    faults,
  });
  const [incident] = reportOf(simulation, { file: 'test.yaml', title: '', overrides: [] }).incidents;
  expect(incident).toMatchObject({ repair: 'unconfirmed', repairedUs: null });
  expect(incident.state).toMatch(/^the last request failed at [34]\d/);
});

test('each variation of a hunt keeps the publications', () => {
  const text = 'system: chord\nnodes: 4\nduration: 30s\nworkload: [{ publishFile: 1/s }, { request: 2/s }]';
  const base = hunted(text);
  const workloads = indices(20).map((seed) =>
    JSON.stringify(scenarioForSeed(base, String(seed + 1), SYSTEMS).workload),
  );
  expect(workloads.filter((workload) => !workload.includes('publishFile'))).toEqual([]);
  expect(workloads.some((workload) => !workload.includes('request'))).toBe(true);
});
