/** One step in the model: what it shares with the state before, and who is blamed if it throws. */

import { describe, expect, test } from 'vitest';
import { guardForPlan } from '../../../../sim/contract/planned-code.ts';
import type { Plan, System } from '../../../../sim/index.ts';
import { ScriptedRandom } from '../../../../sim/tools/model-check/choices.ts';
import { compareTimers, StateBuilder } from '../../../../sim/tools/model-check/machine.ts';
import { enabledMoves, successorStates } from '../../../../sim/tools/model-check/moves.ts';
import { buildModel } from '../../../../sim/tools/model-check/start.ts';
import { loadText } from '../../../support/load-text.ts';
import { stubs } from './stubs.ts';

const { stub } = stubs.roles;

function modelWith(keys = '', changes: Partial<System> = {}) {
  const { plan } = loadText(`{ system: stubs, duration: 9s, nodes: 2, ${keys} }`, {
    systems: new Map([['stubs', stubs]]),
  });
  const changed: Plan = { ...plan, system: guardForPlan({ ...stubs, ...changes }) };
  return buildModel(changed, { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 });
}

function draftWith(changes: Partial<System> = {}): StateBuilder {
  const {
    model,
    starts: [start],
  } = modelWith('', changes);
  return new StateBuilder(start, model, new ScriptedRandom([]));
}

const tell = (draft: StateBuilder, what: string, address = 1) =>
  draft.deliverInput(address, { kind: 'operation', id: -1, operation: { kind: 'do', what } as never });

const withMachine = (parts: object) => ({ roles: { stub: { ...stub, machine: { ...stub.machine, ...parts } } } });

function fail(): never {
  throw new Error('no way');
}

function errorOf(work: () => unknown): string {
  try {
    work();
    return 'nothing';
  } catch (error) {
    return `${(error as Error).name}: ${(error as Error).message.split('\n')[0]}`;
  }
}

test('an error names the process or the judge', () => {
  expect([
    errorOf(() => tell(draftWith(withMachine({ handle: fail })), 'nothing')),
    errorOf(() => tell(draftWith(withMachine({ handle: async () => null })), 'nothing')),
    errorOf(() => draftWith(withMachine({ start: fail }))),
    errorOf(() => tell(draftWith({ judge: { ...stubs.judge, observe: fail } }), 'note x')),
  ]).toMatchInlineSnapshot(`
    [
      "Error: stub-1 threw on operation: no way",
      "Error: stub-1 returned a promise on operation: a handler cannot be async; to wait, set a timer or send a request",
      "Error: stub-0 threw on start: no way",
      "Error: judge.observe threw: no way",
    ]
  `);
});

test.each([
  ['has a Set', () => ({ seen: new Set([1]) }), 'state.seen is a Set'],
  ['is missing', () => undefined, 'returned no state'],
  ['is mutated', (state) => Object.assign(state, { last: '' }), 'read only'],
])('a state that %s ends the search', (_, handle, message) => {
  expect(() => tell(draftWith(withMachine({ handle })), 'nothing')).toThrow(message);
});

describe('a step', () => {
  test.each(['nothing', 'cancel b', 'cancel a 2'])('that does "%s" keeps the list of processes', (what) => {
    const draft = draftWith();
    tell(draft, 'timer a 1');
    const { processes } = draft.state;
    tell(draft, what);
    expect(draft.state.processes).toBe(processes);
  });

  test('of a process that has ended does nothing, and it does not end twice', () => {
    const draft = draftWith();
    draft.end(1, 'down');
    const before = { ...draft.state };
    tell(draft, 'send 0');
    draft.end(1, 'gone');
    expect(draft.state).toEqual(before);
  });

  test('of the protocol has a negative number, so that it cannot end an operation', () => {
    const {
      model,
      starts: [start],
    } = modelWith(
      'script: [ { at: 1s, step: { do: poke, node: 0, what: remember } }, { at: 1s, step: { do: poke, node: 0, what: remember } } ]',
    );
    const states = enabledMoves(start, model).map(
      (move) => successorStates(start, move, model).results[0].processes[0].state,
    );
    expect(states).toEqual([{ last: 'operation -1' }, { last: 'operation -2' }]);
  });
});

test('a new process is down and has nothing until it starts', () => {
  const draft = draftWith();
  const address = draft.spawn({ role: 'stub', name: null, host: null, boot: 'new' });
  expect(draft.state.processes[address]).toEqual({
    ...{ address: 2, name: 'stub-2', role: 'stub', host: 'stub-2', boot: 'new', status: 'down' },
    ...{ startedAtUs: 0, stoppedAtUs: null, isLeaving: false },
    ...{ incarnation: 0, state: null, durable: null, timers: [], countdowns: [], fired: {}, requestCount: 0 },
  });
});

test('a process that comes back while it is up ends first', () => {
  const draft = draftWith();
  tell(draft, 'timer a');
  expect(draft.spawn({ role: 'stub', name: null, host: null, boot: 'again', again: 1 })).toBe(1);
  expect(draft.state.processes[1]).toMatchObject({ status: 'gone', boot: 'again', timers: [] });
});

test('timers are in order of kind, then of number, whichever of two comes first', () => {
  const timers = ['a2', 'a3', 'b1'].map(([kind, id]) => ({ timer: { kind }, id: Number(id) }));
  expect(timers.map((one) => timers.map((other) => Math.sign(compareTimers(one, other))))).toEqual([
    [0, -1, -1],
    [1, 0, -1],
    [1, 1, 0],
  ]);
});

test('the judge sees the effects of the starts at time 0', () => {
  const start = (boot, saved, ctx) => ctx.note({ kind: 'hello' }) ?? stub.machine.start(boot, saved, ctx);
  const judge = {
    ...stubs.judge,
    init: () => [],
    observe: (seen, { kind, address }) => [...seen, `${kind} ${address}`],
    observeEffect: (seen, address, { kind }) => (kind === 'note' ? [...seen, `${kind} ${address}`] : seen),
  };
  expect(draftWith({ ...withMachine({ start }), judge }).state.judged).toEqual([
    'note 0',
    'noted 0',
    'note 1',
    'noted 1',
  ]);
});

test('a process has the public fields that it has in a run', () => {
  const draft = draftWith(withMachine({ handle: (state) => state }));
  draft.askToLeave(1);
  expect(draft.world.process(1)).toMatchObject({ status: 'up', isLeaving: true, isSaving: false, stoppedAtUs: null });
  draft.crash(1, true);
  expect(draft.world.process(1)).toMatchObject({ status: 'down', stoppedAtUs: 0 });
  draft.start(1);
  expect(draft.world.process(1)).toMatchObject({ status: 'up', isLeaving: false, incarnation: 2, stoppedAtUs: 0 });
});
