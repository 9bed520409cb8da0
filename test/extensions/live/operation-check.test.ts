import { expect, test } from 'vitest';
import { z } from 'zod';
import { ping } from '../../../docs/examples/ping.ts';
import { parseOperation } from '../../../extensions/live/operation-check.ts';
import { defineOperations, zDuration } from '../../../lib/protocol.ts';
import { systems } from '../../../protocols/registry.ts';
import { Simulation } from '../../../sim/index.ts';
import { planOf } from '../../../sim/scenario/plan-of.ts';
import { allOperations, planFrom } from '../../support/protocols/scenarios.ts';

const FIVE = ['supernode', 'chord', 'superpeer', 'news', 'gossip'];
const check = (system, operation) => parseOperation(operation, system, planOf(system, { nodes: 3 }).config);

test.each(FIVE)('each operation that a scenario of %s makes is valid', (name) => {
  const system = systems.get(name);
  const config = name === 'gossip' ? 'config: { pushSum: { every: 1s } }, ' : '';
  const plan = planFrom(system, `duration: 20s, nodes: 4, ${config}${allOperations(system, '1/s')}`);
  const simulation = new Simulation(plan);
  simulation.run();
  expect(simulation.history.length).toBeGreaterThan(50);
  for (const { operation } of simulation.history)
    expect(parseOperation(operation, system, plan.config)).toEqual(operation);
});

test.each([
  ['chord', null, 'an object with a `kind`'],
  ['chord', { kind: 'uplaod' }, 'there is no operation "uplaod"'],
  ['chord', { kind: 'upload', file: 'a.txt' }, 'upload: file: '],
  ['chord', { kind: 'upload', file: { key: 2 ** 53 - 1, name: 'a', bytes: 1 } }, 'upload: file.key: '],
  ['supernode', { kind: 'addResource', file: { name: 'a/b', content: '' } }, 'addResource: file.name: '],
  ['superpeer', { kind: 'upload', resource: 'a' }, 'upload: name: '],
  ['news', { kind: 'publish', area: 'sport' }, 'publish: text: '],
  ['news', { kind: 'addArea', area: 'a|b' }, 'addArea: area: '],
  ['gossip', { kind: 'publish', quorum: 'all' }, 'publish: quorum: '],
])('%s refuses %j', (name, operation, problem) => {
  expect(() => check(systems.get(name), operation)).toThrow(problem);
});

test.each([
  ['news', { kind: 'read', area: 'sport' }, { unread: false }],
  ['news', { kind: 'publish', area: 'sport', text: 'x'.repeat(3_000) }, {}],
  ['news', { kind: 'addArea', area: 'x'.repeat(50) }, {}],
  ['news', { kind: 'deleteNews', area: 'sport', id: 1 }, { text: null }],
  ['gossip', { kind: 'filesOf', origin: 0 }, { quorum: 1 }],
  ['gossip', { kind: 'publish', quorum: 4 }, {}],
  ['gossip', { kind: 'step', activity: 'look' }, { to: null, about: null }],
  ['chord', { kind: 'upload', file: { key: 7, name: 'a' } }, { file: { key: 7, name: 'a', bytes: 0 } }],
  ['supernode', { kind: 'find', id: 'abc' }, { name: '' }],
])('%s accepts an unusual operation, and fills in its defaults (%#)', (name, operation, defaults) => {
  expect(check(systems.get(name), operation)).toEqual({ ...operation, ...defaults });
});

test('declared operations are validated by their arguments, as a handler gets them', () => {
  expect(check(ping, { kind: 'check', peer: 1 })).toEqual({ kind: 'check', peer: 1 });
  expect(check(ping, { kind: 'undeclared' })).toEqual({ kind: 'undeclared' });
  expect(() => check(ping, { kind: 'check' })).toThrow('check: peer: ');
  const declared = { for: zDuration, words: z.string().transform((text) => text.split(' ')), note: z.int().default(7) };
  const operations = defineOperations({ wait: { description: '', arguments: declared } });
  expect(check({ ...ping, operations }, { kind: 'wait', for: 5, words: ['a'] })).toEqual({
    kind: 'wait',
    for: 5,
    words: ['a'],
    note: 7,
  });
});
