/** A user's code is strict in a plain run: each mistake beside its right twin. */
import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, liveProcesses, SECOND } from '../../../lib/protocol.ts';
import { simulate } from '../../../lib/test/simulate.ts';
import { passOn, stepOf } from '../../../sim/contract/context.ts';
import { Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { at } from '../../support/engine/scripted-runs.ts';
import { loadText } from '../../support/load-text.ts';

const OWN_LINE = /strictness\.test\.ts:\d+/;

function defineElection(peer, leads = (state) => state.leads) {
  const check = (world) => liveProcesses(world).filter(({ state }) => leads(state)).length < 2;
  return defineSystem({ name: 'election', roles: { peer }, properties: { 'one leader': { description: '', check } } });
}

function play(system, more = '') {
  const text = `system: election\nnodes: 3\nduration: 1m\nexpect: { one leader: always }\n${more}`;
  const simulation = new Simulation(loadText(text, { systems: new Map([['election', system]]) }).plan);
  simulation.runUntil(Infinity);
  return reportOf(simulation, { title: 'test', file: 'test.yaml', overrides: [] });
}

describe('a state that a handler changes in place', () => {
  /** All three peers lead from 3s to 6s. */
  const electing = (create, change, leads) =>
    defineElection(
      defineMachine({
        start(_boot, _saved, ctx) {
          ctx.setTimer({ kind: 'elect' }, (1 + ctx.self) * SECOND);
          return create();
        },
        onTimer(state, { timer }, ctx) {
          if (timer.kind === 'elect') ctx.setTimer({ kind: 'resign' }, 5 * SECOND);
          change(state, timer.kind === 'elect');
          return state;
        },
      }),
      leads,
    );

  class Role {
    #leads = false;
    become(leads) {
      this.#leads = leads;
    }
    get leads() {
      return this.#leads;
    }
  }

  const FROZEN = [
    ['a field', () => ({ leads: false }), (state, leads) => Object.assign(state, { leads }), undefined],
    ['a Map', () => ({ all: new Map() }), ({ all }, leads) => all.set(0, leads), ({ all }) => all.get(0)],
    ['a Set', () => new Set(), (all, leads) => (leads ? all.add(0) : all.clear()), (all) => all.size],
    ['a Date', () => new Date(0), (date, leads) => date.setTime(Number(leads)), (date) => date.getTime()],
    ['a value in a Map', () => new Map([[0, [false]]]), (all, leads) => all.get(0).fill(leads), (all) => all.get(0)[0]],
  ];

  test.each(FROZEN)('%s ends the run at its line', (_, ...parts) => {
    const { breakdown } = play(electing(...parts));
    expect(breakdown).toMatchObject({ rule: 'no mutation', process: 'peer-0', timeUs: SECOND });
    expect(breakdown.stack[0]).toMatch(OWN_LINE);
  });

  test.each(FROZEN)('%s hides no violation with strict: false', (_, ...parts) => {
    expect(play(electing(...parts), 'strict: false')).toMatchObject({ breakdown: null, result: 'failed' });
  });

  test.each([
    ['a typed array', () => new Uint8Array(1), (all, leads) => all.fill(Number(leads)), (all) => all[0]],
    ['a private field', () => new Role(), (role, leads) => role.become(leads), undefined],
  ])('%s, which nothing can freeze, hides no violation', (_, ...parts) => {
    expect(play(electing(...parts))).toMatchObject({ breakdown: null, result: 'failed' });
  });

  test('simulate obeys the same setting', () => {
    const [, ...parts] = FROZEN[0];
    expect(() => simulate(electing(...parts), { nodes: 3 }).finish()).toThrow(/read.only/);
    expect(() => simulate(electing(...parts), { nodes: 3, strict: false }).finish()).not.toThrow();
  });
});

const talking = {
  start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'elect' }, SECOND);
    return { leads: false };
  },
  onTimer(state, _input, ctx) {
    ctx.send((ctx.self + 1) % 3, { kind: 'lead' });
    return state;
  },
};

class Term {
  constructor(number) {
    this.number = number;
  }
}

test.each([
  ['a Map that is copied', (old) => new Map(old).set(1, { at: 1 })],
  ['a Set that is copied', (old) => new Set(old).add(1)],
  ['an instance of a class', () => new Term(1)],
  ['a typed array', () => new Uint8Array(4)],
  ['undefined', () => undefined],
  ['Infinity', () => Infinity],
])('a state with %s passes, unless strict: true demands plain data', (_, next) => {
  const onDatagram = (state) => ({ ...state, value: next(next(state.value)) });
  const system = defineElection(defineMachine({ ...talking, onDatagram }));
  expect(play(system)).toMatchObject({ breakdown: null, result: 'passed' });
  expect(play(system, 'strict: true').breakdown.rule).toBe('plain data');
});

describe('a function with an unknown name', () => {
  const lead = () => ({ leads: true });

  test.each(['onMessage', 'onDatagarm', 'ondatagram', 'handleDatagram', 'onLead'])('%s ends the run', (name) => {
    const { breakdown } = play(defineElection(defineMachine({ ...talking, [name]: lead })));
    expect(breakdown).toMatchObject({ rule: 'known names', message: expect.stringMatching(`"${name}".* onDatagram$`) });
    expect(breakdown.stack[0]).toMatch(OWN_LINE);
  });

  test('ends the run inside a wrapper too', () => {
    const inner = defineMachine({ ...talking, onMessage: lead });
    function handle(state, input, ctx) {
      const step = stepOf(inner, state, input, ctx);
      passOn(step.effects, ctx);
      return step.state;
    }
    expect(play(defineElection({ start: inner.start, handle })).breakdown.rule).toBe('known names');
  });

  test('only gives a warning with strict: false', () => {
    const report = play(defineElection(defineMachine({ ...talking, onMessage: lead })), 'strict: false');
    expect(report.breakdown).toBeNull();
    expect(report.warnings.at(-1)).toContain('"onMessage" is not the name of a handler');
  });

  test('may be a helper', () => {
    const handlers = { ...talking, onLead: (state) => state, onDatagram: (state) => handlers.onLead(state) };
    const leaves = 'faults: { at: 5s, leave: peer-0 }';
    expect(play(defineElection(defineMachine(handlers)), leaves)).toMatchObject({ breakdown: null, result: 'passed' });
    const ignoring = defineMachine({ ...talking, pickLeader: lead });
    expect(play(defineElection(ignoring))).toMatchObject({ breakdown: null, warnings: [] });
  });
});

test('Math.random ends the run at its line, and works again afterwards', () => {
  const { random } = Math;
  const system = defineElection(defineMachine({ ...talking, onDatagram: () => ({ leads: Math.random() > 1 }) }));
  const { breakdown } = play(system);
  expect(breakdown.message).toContain('Use ctx.random');
  expect(breakdown.stack[0]).toMatch(OWN_LINE);
  expect(Math.random).toBe(random);
  expect(play(system, 'strict: false').breakdown).toBeNull();
});

test.each([
  ['Math.random', { onLeave: () => ({ leads: Math.random() > 1 }) }, 'no exception'],
  ['a wrong argument', { onLeave: (state, ctx) => ctx.send('peer-1', { kind: 'bye' }) ?? state }, 'valid effects'],
  ['a misspelt handler', { onLeaving: (state) => state }, 'known names'],
])('%s ends the run also in an action that is injected by hand', (_, handlers, rule) => {
  const system = defineElection(defineMachine({ ...talking, ...handlers }));
  const { plan } = loadText('system: election\nnodes: 3\nduration: 1m', { systems: new Map([['election', system]]) });
  const simulation = new Simulation(plan);
  simulation.inject(at(0, 'leave', 'peer-0').action, 'leave');
  expect(simulation.contractViolation?.rule).toBe(rule);
});

describe('world.alive', () => {
  const leading = (findLeader) => {
    const check = (world) => liveProcesses(world).filter((each) => world.alive(findLeader(each))).length < 2;
    const properties = { 'one leader': { description: '', check } };
    return defineSystem({ name: 'election', roles: { peer: defineMachine(talking) }, properties });
  };

  test.each([
    ['a process', (process) => process],
    ['a name', ({ name }) => name],
  ])('ends the run at its line if it gets %s, for which it would always be false', (_, findLeader) => {
    const { breakdown } = play(leading(findLeader));
    expect(breakdown.message).toMatch(/world.alive was called with .*, expected the address of a process/);
    expect(breakdown.stack[0]).toMatch(OWN_LINE);
    expect(play(leading(findLeader), 'strict: false').warnings.join()).toContain('world.alive was called with');
  });

  test.each([null, undefined, false, -1])('takes %s for no process', (none) => {
    expect(play(leading(() => none))).toMatchObject({ breakdown: null, warnings: [] });
  });
});

test('a Map in the boot value is locked, or it would survive a crash', () => {
  const peer = defineMachine({ start: ({ seen }) => ({ leads: seen.set(seen.size, true).size > 1 }) });
  const populate = () => [{ role: 'peer', name: null, host: null, boot: { seen: new Map() } }];
  const system = defineElection(peer);
  const { breakdown } = play({ ...system, membership: { ...system.membership, populate } });
  expect(breakdown?.rule).toBe('no mutation');
});
