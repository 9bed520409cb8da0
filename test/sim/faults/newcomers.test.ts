/** No process escapes a fault of its host by starting there while the fault lasts. */
import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND } from '../../../lib/protocol.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';

/** A guest saves and greets the watcher at its start, and each second. The watcher keeps the greetings. */
function greet(ctx) {
  const isSaved = ctx.save(true);
  ctx.send(0, { kind: 'hello', isSaved, clockUs: ctx.nowUs });
  ctx.setTimer({ kind: 'tick' }, SECOND);
  return {};
}

const guest = (host = 'rack') => ({ role: 'guest', name: null, host, boot: null });

const system = defineSystem({
  name: 'guests',
  roles: {
    watcher: defineMachine({
      start: () => [],
      onDatagram: (seen, { from, message }, { nowUs }) => [...seen, { ...message, from, nowUs }],
    }),
    guest: defineMachine({ start: (_boot, _saved, ctx) => greet(ctx), onTimer: (_state, _input, ctx) => greet(ctx) }),
  },
  membership: {
    populate: () => [
      { role: 'watcher', name: 'watcher', host: null, boot: null },
      { ...guest(), name: 'old' },
      { ...guest(), name: 'mate' },
      { ...guest('desk'), name: 'other' },
    ],
    churns: ({ name }) => name === 'other',
    join: () => guest(),
    replace: () => guest(),
    scale: () => ({ join: [guest()], leave: [] }),
  },
});

function run(faults: readonly object[], more = {}) {
  const scenario = { system: 'guests', duration: '30s', network: { latency: '10ms' }, faults, ...more };
  const simulation = new Simulation(
    loadText(JSON.stringify(scenario), { systems: new Map([['guests', system]]) }).plan,
  );
  simulation.run();
  expect(simulation.contractViolation).toBeNull();
  return simulation;
}

/** The greetings of a process, or of all newcomers, that arrive between these seconds. */
function listGreetings(simulation: Simulation, fromS: number, untilS: number, address?: number) {
  return simulation.world
    .process(0)
    .state.filter(({ from }) => (address === undefined ? from > 3 : from === address))
    .filter(({ nowUs }) => nowUs > fromS * SECOND && nowUs < untilS * SECOND);
}

/** Each starts a process on the rack between 10 s and 15 s: its faults, other keys, and its address unless it is new. */
const STARTS = {
  'a join': [[{ at: '12s', join: 1 }]],
  'scaling up': [[{ at: '12s', scale: { guests: 4 } }]],
  'a join by churn': [[], { churn: { joins: '2/s', from: '11s', until: '14s', keep: 0 } }],
  'a replacement by churn': [[], { churn: { sessions: { length: '12s' }, until: '14s', keep: 0 } }],
  'a restart': [[{ at: '8s', crash: { nodes: 'old', restart: 'after 4s' } }], {}, 1],
  'a restart after a crash during the fault': [[{ at: '11s', crash: { nodes: 'old', restart: 'after 1s' } }], {}, 1],
  'a restart after a leave': [
    [
      { at: '8s', leave: 'old' },
      { at: '12s', restart: 'old' },
    ],
    {},
    1,
  ],
  'a supervisor': [[{ at: '8s', crash: 'old' }], { supervise: { nodes: 'old', after: '4s' } }, 1],
  'a return by churn': [
    [],
    { churn: { nodes: 'old', sessions: { length: '8s', downtime: '4s', return: true }, until: '14s', keep: 0 } },
    1,
  ],
};

const isHealthy = ({ isSaved, clockUs, nowUs }) => isSaved && nowUs - clockUs === 10_000;
const FOR = { for: '10s' };

describe.each(Object.entries(STARTS))('%s', (_, [faults, more, address]) => {
  const during = (fault: object) => run([{ at: '10s', ...fault }, ...faults], more);

  test('has a healthy process without a fault of its host', () => {
    expect(listGreetings(during({ pause: { nodes: 'desk', for: '1ms' } }), 12, 16, address).some(isHealthy)).toBe(true);
  });

  test('starts nothing on a host that is down', () => {
    expect(listGreetings(during({ crashHost: { nodes: 'rack', restart: 'after 10s' } }), 10.1, 20, address)).toEqual(
      [],
    );
  });

  test.each([
    { pause: { nodes: 'rack', ...FOR } },
    { isolate: { nodes: 'rack', ...FOR } },
    { partition: { between: ['rack', 'rest'], ...FOR } },
    { partition: { between: ['watcher', 'rack'], ...FOR } },
    { degrade: { nodes: 'rack', latency: '300ms', ...FOR } },
    { disk: { nodes: 'rack', writes: 'refused', ...FOR } },
    { disk: { nodes: 'rack', latency: '300ms', ...FOR } },
    { skew: { nodes: 'rack', by: '1m', ...FOR } },
  ])('has the fault %j until it ends', (fault) => {
    const simulation = during(fault);
    expect(listGreetings(simulation, 10.1, 20, address).filter(isHealthy)).toEqual([]);
    expect(listGreetings(simulation, 21, 30, address).some(isHealthy)).toBe(true);
  });
});

test('a join on a host that is down says so', () => {
  const { faults } = run([
    { at: '1s', crashHost: 'old' },
    { at: '2s', join: 1 },
  ]);
  expect(faults[1]).toMatchObject({ changed: 0, why: 'host rack is down' });
});

test.each([
  [
    'names only another process there',
    [
      { at: '1s', isolate: 'old' },
      { at: '1s', pause: 'mate' },
    ],
  ],
  [
    'has ended with a resume',
    [
      { at: '1s', pause: 'rack' },
      { at: '2s', resume: 'all' },
    ],
  ],
  [
    'has ended with a reboot',
    [
      { at: '1s', pause: 'rack' },
      { at: '2s', crashHost: { nodes: 'rack', restart: 'after 1s' } },
    ],
  ],
])('a newcomer is free of a fault that %s', (_, faults) => {
  expect(listGreetings(run([...faults, { at: '5s', join: 1 }]), 5, 6).map(isHealthy)).toEqual([true]);
});

test('a newcomer on a paused host does the work of its start after a resume, also with a service time', () => {
  const faults = [
    { at: '1s', pause: 'rack' },
    { at: '2s', join: 1 },
    { at: '5s', resume: 'rack' },
  ];
  for (const more of [{}, { processing: { nodes: 'guest', time: '1ms' } }])
    expect(listGreetings(run(faults, more), 0, 6)).toMatchObject([{ clockUs: 2 * SECOND, nowUs: 5_010_000 }]);
});

test('a host that churn has crashed reboots for a replacement that needs it', () => {
  const churn = { sessions: { length: '5s', crashes: 1 }, crashHosts: true, until: '6s', keep: 0 };
  const onDesk = { ...system, membership: { ...system.membership, replace: () => guest('desk') } };
  const { plan } = loadText(JSON.stringify({ system: 'guests', duration: '9s', churn }), {
    systems: new Map([['guests', onDesk]]),
  });
  const simulation = new Simulation(plan);
  simulation.run();
  expect([3, 4].map((address) => simulation.world.alive(address))).toEqual([false, true]);
});

test.each(['rack', 'old'])('a fault of the disk of %s ends at its time', (nodes) => {
  const { observers } = run([{ at: '10s', disk: { nodes, writes: 'refused', ...FOR } }]);
  expect(observers.faultLog.firings).toMatchObject([{ ended: { us: 20 * SECOND } }]);
});
