import { expect, test } from 'vitest';
import { runPlan } from '../../../../sim/tools/runs/run.ts';
import { explain } from '../../../../sim/tools/why/explain.ts';
import { failureQuestion, runToCompletion } from '../../../../sim/tools/why/question.ts';
import { loadText } from '../../../support/load-text.ts';

function listDetails(keys: string): readonly string[] {
  const { plan } = loadText(`{ ${keys}, expect: { correct results: always } }`);
  const question = failureQuestion(runPlan(plan, {}).failures[0]);
  return runToCompletion(explain(plan, question, () => true)).steps.flatMap(({ details }) => details);
}

const SUPERNODES = `system: supernode, duration: 1m, participants: { hub: { role: supernode }, far: { role: supernode },
  ana: { supernode: hub, files: [a.txt] }, leo: { supernode: far } }`;
const FIND = '{ at: 55s, find: { node: leo, resource: a.txt } }';
const ISOLATE = '{ at: 12s, isolate: { nodes: ana, for: 15s } }';

test.each([
  ['hub: removes ana from its index', `${SUPERNODES}, script: [ ${ISOLATE}, ${FIND} ]`],
  [
    'a: makes c its successor',
    `system: chord, variant: described, duration: 32s, config: { idBits: 6 },
      participants: { a: { id: 5 }, b: { id: 20 }, c: { id: 35 }, d: { id: 50 } },
      script: [ { at: 5s, pause: { nodes: b, for: 15s } }, { at: 30s, lookup: { node: d, key: 15 } } ]`,
  ],
  [
    's: drops t from the mesh',
    `system: superpeer, duration: 6s,
      participants: { s: { role: superpeer }, t: { role: superpeer }, a: { via: s }, b: { via: t, files: [b.txt] } },
      script: [ { at: 3s, isolate: { nodes: t, for: 1800ms } }, { at: 4800ms, search: { node: a, resource: b.txt } } ]`,
  ],
])('a counterexample has the reaction that decided the result: %s', (reaction, keys) => {
  expect(listDetails(keys)).toContain(reaction);
});

test('an eviction that was undone, and a restart that empties the index, are no such reactions', () => {
  const later = '{ at: 30s, register: { node: ana } }, { at: 50s, crash: { nodes: hub, restart: 1s } }';
  const details = listDetails(`${SUPERNODES}, script: [ ${ISOLATE}, ${later}, ${FIND} ]`);
  expect(details).not.toContain('hub: removes ana from its index');
});
