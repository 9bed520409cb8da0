import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { modelCheck } from '../../../../lib/index.ts';
import { defineMachine, defineSystem, liveProcesses } from '../../../../lib/protocol.ts';
import { findFirstFailures } from '../../../support/fuzz.ts';
import { assertThreeCopies, createCache } from '../../../support/systems/cache.ts';

class PublicLog {
  constructor(list = []) {
    this.list = list;
  }
}

class PrivateLog {
  name = 'log';
  #list;
  constructor(list = []) {
    this.#list = list;
  }
  get list() {
    return this.#list;
  }
}

/** Ways to keep a list: how to create it, append to it, and read it. */
const LOGS = {
  array: [() => [], (log, n) => [...log, n], (log) => log],
  set: [() => new Set(), (log, n) => new Set(log).add(n), (log) => [...log]],
  map: [() => ({ at: new Map() }), ({ at }, n) => ({ at: new Map(at).set(at.size, n) }), ({ at }) => [...at.values()]],
  instance: [() => new PublicLog(), ({ list }, n) => new PublicLog([...list, n]), ({ list }) => list],
  private: [() => new PrivateLog(), ({ list }, n) => new PrivateLog([...list, n]), ({ list }) => list],
  closure: [() => () => [], (log, n) => () => [...log(), n], (log) => log()],
  mutated: [() => new Set(), (log, n) => log.add(n), (log) => [...log]],
};

/** Two updates race, if a draw reaches the threshold. Only the judge remembers their order. */
function createRace({ log, forbidden, threshold = 0, drawsAtStart = true }) {
  const [init, append, read] = LOGS[log];
  const send = (ctx) => {
    if (ctx.random.int(100) >= threshold) for (const number of [1, 2]) ctx.send(1, { kind: 'update', number });
    return {};
  };
  const peer = defineMachine({
    start(_boot, _saved, ctx) {
      if (ctx.self === 0 && drawsAtStart) return send(ctx);
      if (ctx.self === 0) ctx.setTimer({ kind: 'send' }, 1);
      return {};
    },
    onTimer: (_state, _input, ctx) => send(ctx),
    onDatagram(state, { message }, ctx) {
      ctx.note(message);
      return state;
    },
  });
  return defineSystem({
    name: 'race',
    roles: { peer },
    judge: { init, observe: (all, seen) => (seen.kind === 'noted' ? append(all, seen.note.number) : all) },
    properties: { order: { description: 'Another order.', check: (_world, all) => String(read(all)) !== forbidden } },
  });
}

const check = (system) => modelCheck(system, { nodes: 2, expect: [{ order: 'always' }] });

test('check finds a violation in a small system if and only if fuzz does', () => {
  const races = fc.record({
    log: fc.constantFrom('array', 'set', 'map', 'instance'),
    forbidden: fc.constantFrom('1,2', '2,1', '2,1', '2,2'),
    threshold: fc.constantFrom(0, 30, 60),
    drawsAtStart: fc.boolean(),
  });
  const agrees = async (race) => {
    const system = createRace(race);
    const failures = findFirstFailures(system, { nodes: 2, latency: ['5ms', '50ms'], always: ['order'] }, 30);
    expect((await check(system)).result).toBe(failures.length > 0 ? 'failed' : 'passed');
  };
  return fc.assert(fc.property(races, agrees), { numRuns: 20 });
});

test.each(['private', 'closure', 'mutated'])('check is undecided if it cannot compare a judge: %s', async (log) => {
  const { result, gaveUp } = await check(createRace({ log, forbidden: '2,1' }));
  expect([result, gaveUp?.message]).toEqual(['undecided', expect.stringContaining('the judge')]);
});

test('check names a property that throws', async () => {
  const checked = modelCheck(createCache(1, assertThreeCopies), { nodes: 3, expect: [{ kept: 'always' }] });
  await expect(checked).rejects.toThrow('properties.kept.check threw: a copy is gone');
});

test.each([
  ['hasCopy', 'passed', undefined],
  ['hasCpoy', 'undecided', [expect.stringContaining('reads state.hasCpoy, which does not exist')]],
])('a property that reads the field %s leaves check %s', async (field, result, reasons) => {
  const hasNoGap = (world) => liveProcesses(world).every(({ state }) => state[field] !== false);
  const checked = await modelCheck(createCache(0, hasNoGap), { nodes: 3, expect: [{ kept: 'always' }] });
  expect([checked.result, checked.reasons]).toEqual([result, reasons]);
});

test('a property that passes a name to world.alive ends the check, as it ends a run', async () => {
  const hasNoGap = (world) => liveProcesses(world).every(({ name }) => !world.alive(name));
  const check = async () => modelCheck(createCache(0, hasNoGap), { nodes: 3, expect: [{ kept: 'always' }] });
  await expect(check).rejects.toThrow('world.alive was called with "peer-0"');
});
