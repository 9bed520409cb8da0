/** In no system does packet loss excuse the answer to another question. */
import { expect, test } from 'vitest';
import { modify, Simulation } from '../../../lib/index.ts';
import { systems } from '../../../protocols/registry.ts';
import { loadText } from '../../support/load-text.ts';

const PEERS = 'participants: { ana: {}, ben: { files: [a.txt] }, eva: { files: [b.txt] } }';
const GOSSIP = `${PEERS}, config: { t1: 2s, t2: 500ms }`;
const NEWS =
  'participants: { ana: { subscriptions: [art] } }, config: { areas: [art, sport] }, workload: { publish: { every: 1s, until: 9s } }';

test.each([
  ['chord', 'peer', 'lookup', 'key: 1', 'key: 150', `${PEERS}, config: { idBits: 8 }, faults: { at: 29s, crash: ben }`],
  ['supernode', 'node', 'find', 'resource: a.txt', 'resource: b.txt', PEERS],
  ['superpeer', 'peer', 'search', 'resource: a.txt', 'resource: b.txt', PEERS],
  ['news', 'client', 'read', 'area: art', 'area: sport', NEWS],
  ['gossip', 'peer', 'whoHas', 'file: a.txt', 'file: b.txt', GOSSIP],
  ['gossip', 'peer', 'filesOf', 'peer: ben', 'peer: eva', GOSSIP],
])('%s: a %s that repeats its first %s fails on a lossy network', (name, role, kind, first, second, setup) => {
  const repeat = (state, input, ctx, original) => {
    const operation = state.firstOperation ?? input.operation;
    return original({ ...state, firstOperation: operation }, { ...input, operation }, ctx);
  };
  const changes = { name: 'parrot', state: { firstOperation: null }, operations: { [role]: { [kind]: repeat } } };
  const text = `{ system: parrot, duration: 50s, network: { loss: 1% }, ${setup}, expect: { correct results: stable by 10s },
    script: [{ at: 20s, ${kind}: { node: ana, ${first} } }, { at: 29.1s, ${kind}: { node: ana, ${second} } }] }`;
  const known = new Map([['parrot', modify(systems.get(name), changes)]]);
  const forbidden = [true, false].map((isModified) => {
    const run = new Simulation(loadText(text, { systems: known, overrides: [`traits.modified=${isModified}`] }).plan);
    run.run();
    return run.forbiddenResultUs;
  });
  expect(forbidden).toEqual([29_100_000, null]);
});
