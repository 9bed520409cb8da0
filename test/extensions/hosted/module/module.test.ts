// What a module can do through its host, in a real realm.

import { inspect } from 'node:util';
import { describe, expect, test } from 'vitest';
import { hosted } from '../../../../lib/hosted.ts';
import { defineSystem, settings, z } from '../../../../lib/protocol.ts';
import { Simulation } from '../../../../sim/index.ts';
import { findFailures } from '../../../../sim/tools/runs/failure.ts';
import { planFromRaw } from '../../../../sim/tools/runs/run.ts';
import { collectWarnings } from '../../../support/sim/warnings.ts';

const system = defineSystem({
  name: 'script',
  roles: { n: hosted(new URL('./testdata/script.ts', import.meta.url)) },
  settings: settings({ setup: z.string().default('') }),
  operations: {
    run: { description: '', arguments: settings({ code: z.string() }), make: ({ code }) => ({ kind: 'run', code }) },
  },
});

/** Code at `n-0`, or a fault. */
type Entry = readonly [at: string, what: string | object];

/** Two nodes. @param setup the code that each runs at its start. */
function play(setup: string, entries: readonly Entry[], more = {}) {
  const script = entries.map(([at, what]) => ({
    at,
    ...(typeof what === 'string' ? { run: { node: 0, code: what } } : what),
  }));
  const scenario = { system: 'script', nodes: 2, duration: '5s', strict: true, config: { setup }, script, ...more };
  const simulation = new Simulation(planFromRaw(scenario, new Map([['script', system]])));
  simulation.runUntil(Infinity);
  const results = simulation.history.map(({ outcome }) => outcome?.value);
  return { simulation, results, node: (address: number) => simulation.world.process(address) };
}

const resultOf = (code: string, setup = '') => play(setup, [['1s', code]]).results[0];
const restart = { crash: { nodes: 0, restart: 'after 100ms' } };

test('a module knows its name, its peers and the configuration', () => {
  expect(resultOf('return [host.name, host.peers, host.nodes, host.config.nodes]')).toEqual([
    ...['n-0', ['n-1'], ['n-0', 'n-1'], 2],
  ]);
});

test('the report names an API whose refusal the module has caught, once for all nodes and restarts', () => {
  const { simulation } = play("try { fetch('/') } catch {}", [['1s', restart]]);
  expect(collectWarnings(simulation)).toEqual([expect.stringMatching(/^fetch is not available/)]);
  expect(collectWarnings(play('', []).simulation)).toEqual([]);
});

describe('values', () => {
  const echo = 'host.onRequest((request) => request)';

  test.each([
    ...['undefined', 'null', '0', "'text'", '[1, [2]]', "{ kind: 'vote', term: 3 }", "{ type: 'vote' }", '{ kind: 5 }'],
    ...['Uint8Array.of(0, 15, 255)', "{ kind: 'update', parts: [new Uint8Array(0), Uint8Array.of(1)] }"],
  ])('%s arrives as it was sent', (value) => {
    const describeValue = '(v) => JSON.stringify([v], (_, x) => (x instanceof Uint8Array ? x.join() : x ?? String(x)))';
    const [sent, received] = resultOf(
      `return [${value}, await host.request('n-1', ${value})].map(${describeValue})`,
      echo,
    );
    expect(received).toBe(sent);
  });

  test('a Buffer arrives as bytes', () => {
    expect(resultOf("return [...(await host.request('n-1', Buffer.from('ab')))]", echo)).toEqual([97, 98]);
  });

  test.each([
    ['new Map()', 'an instance of Map'],
    ['new Float64Array(1)', 'an instance of Float64Array'],
    ['NaN', 'NaN'],
    ['1n', 'a bigint'],
  ])('%s is refused by name', (value, name) => {
    expect(resultOf(`try { host.send('n-1', { part: ${value} }) } catch (e) { return e.message }`)).toContain(
      `found ${name} in "part"`,
    );
  });
});

test('a message that arrives before its handler waits for it', () => {
  const setup = `if (host.name === 'n-0') host.send('n-1', 'early');
    await new Promise((wake) => setTimeout(wake, 2000));
    host.onMessage((message, from) => seen.push([message, from]))`;
  expect(play(setup, []).node(1).state.view.seen).toEqual([['early', 'n-0']]);
});

test.each([
  ['timeout', []],
  ['refused', [['500ms', { crash: 1 }]]],
  ['reset', [['1200ms', { crash: 1 }]]],
] as const)('a request can fail with the reason %s', (reason, faults) => {
  const code = "return host.request('n-1', 1, { timeoutMs: 900 }).catch((error) => [error.name, error.reason])";
  const { results } = play('host.onRequest(() => new Promise(() => {}))', [...faults, ['1s', code]]);
  expect(results).toEqual([['RequestError', reason]]);
});

describe('storage', () => {
  const read: Entry = ['3s', "return host.storage.get('k')"];

  test('calls take effect in order', () => {
    const calls =
      "s.set('b', 1), s.get('b'), s.set('__proto__', 2), s.keys(), s.delete('b'), s.get('b'), s.get('toString')";
    expect(resultOf(`const s = host.storage; return Promise.all([${calls}])`)).toEqual([
      ...[null, 1, null, ['__proto__', 'b'], null, null, null],
    ]);
  });

  test.each([
    ['after it has finished', '1010ms', 7],
    ['before it has finished', '1000100us', null],
  ])('a write and a crash %s', (_, at, found) => {
    expect(play('', [['1s', "host.storage.set('k', 7)"], [at, restart], read]).results.at(-1)).toBe(found);
  });

  test('a write waits for a slow disk', () => {
    const code = "const from = Date.now(); await host.storage.set('k', 7); return Date.now() - from";
    const slow = { disk: { nodes: 0, latency: '400ms' } };
    expect(
      play('', [
        ['500ms', slow],
        ['1s', code],
      ]).results[0],
    ).toBeGreaterThanOrEqual(400);
  });

  test('a full disk refuses a write', () => {
    const write = "return host.storage.set('k', 7).catch((error) => error.code)";
    const full = { disk: { nodes: 0, writes: 'refused' } };
    expect(play('', [['500ms', full], ['1s', write], read]).results).toEqual(['ENOSPC', null]);
  });

  test('reads at the start take no time', () => {
    const { node } = play("await host.storage.keys(); await host.storage.get('k'); seen.push(performance.now())", []);
    expect(node(0).state.view.seen[0]).toBeLessThan(1);
  });
});

test('a node that leaves first finishes its handler', () => {
  const setup = `host.onMessage((message) => seen.push(message));
    host.onLeave(async () => { await host.storage.keys(); host.send('n-1', 'bye') })`;
  const { node } = play(setup, [['1s', { leave: 0 }]]);
  expect([node(0).status, node(1).state.view.seen]).toEqual(['gone', ['bye']]);
});

test.each([
  ['waits for its handler', 3000, ['bye']],
  ['does not wait for ever', 60_000, []],
])('a leave during the start %s', (_, startMs, seen) => {
  const setup = `host.onMessage((message) => seen.push(message));
    if (host.name === 'n-0') await new Promise((resolve) => setTimeout(resolve, ${startMs}));
    host.onLeave(() => host.send('n-1', 'bye'))`;
  const { node } = play(setup, [['1s', { leave: 0 }]], { duration: '12s' });
  expect([node(0).status, node(1).state.view.seen]).toEqual(['gone', seen]);
});

test.each([true, false])('a large storage can be cloned and printed, also after a restart (strict: %s)', (strict) => {
  const write = "for (let i = 0; i < 120; i++) await host.storage.set('k' + i, i)";
  const expected = Object.fromEntries(Array.from({ length: 120 }, (_, i) => [`k${i}`, i]));
  for (const faults of [[], [['2s', restart]]]) {
    const { state } = play('', [['1s', write], ...faults], { strict }).node(0);
    expect(inspect(state.stored)).toBe(inspect(expected));
    expect(structuredClone(state).stored).toEqual(expected);
  }
});

describe('an uncaught error', () => {
  test.each([
    ['in a timer', "setTimeout(() => { throw new Error('boom') })", /n-0 crashed: .*boom/],
    ['in a handler', "throw new Error('boom')", /n-0 crashed: .*boom.*script\.ts:\d+/s],
    ['of a request', "host.onRequest(() => new Promise(() => {})); await host.request('n-0', 1)", /failed: timeout/],
    ['for a missing handler', "host.send('n-0', 1)", /call host.onMessage/],
    ['in the view', 'seen.push(new Set())', /an instance of Set/],
  ])('%s crashes only that node, and fails the run', (_, code, message) => {
    const { simulation, node } = play('', [['1s', code]]);
    expect([node(0).status, node(1).status, simulation.finished]).toEqual(['down', 'up', true]);
    expect(findFailures(simulation)).toMatchObject([
      { property: 'no uncaught error', message: expect.stringMatching(message) },
    ]);
  });

  test('at the start fails the run', () => {
    expect(findFailures(play("throw new Error('boom')", []).simulation)).toMatchObject([
      { property: 'no uncaught error' },
    ]);
  });

  test('is followed by a restart under a supervisor, and a scenario can allow it', () => {
    const more = { supervise: { nodes: 'all', after: '1s' }, expect: { 'no uncaught error': 'stable by 4s' } };
    const { simulation, node } = play('', [['1s', "throw new Error('boom')"]], more);
    expect([node(0).status, node(0).incarnation, findFailures(simulation)]).toEqual(['up', 2, []]);
  });
});

test('a message to an unknown name ends the run', () => {
  expect(play('', [['1s', "host.send('n-9', 1)"]]).simulation.contractViolation?.message).toBe(
    'n-0 sent to "n-9", but no node has this name',
  );
});

test('a path that is not absolute is refused', () => {
  expect(() => hosted('./node.ts')).toThrow("new URL('./node.ts', import.meta.url)");
});

const FULL_DISK = [['0.5s', { disk: { nodes: 0, writes: 'refused' } }]] as const;

test.each([
  ['does not wait for its write', "void host.storage.set('k', 1)", [], 2],
  ['waits for its write', "await host.storage.set('k', 1)", [], 1],
  ['does not wait for a read', "void host.storage.get('k')", [], 1],
  ['ignores a refused write', "await host.storage.set('k', 1).catch(() => {})", FULL_DISK, 2],
])('a crash at the moment `unsaved`, and a module that %s', (_, code, faults, incarnation) => {
  const aimed = { crash: { ...restart.crash, when: 'unsaved' } };
  expect(play('', [['0.5s', aimed], ...faults, ['1s', code]]).node(0).incarnation).toBe(incarnation);
});
