import { expect, test } from 'vitest';
import { highlightText, listEventRows } from '../../../player/view-model/highlights.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

test.each([
  ['crash: n1', 'n1 crashed'],
  ['crash: [n1, n3]', 'n1 and n3 crashed'],
  ['crash: 0-4', '5 nodes crashed'],
  ['crash: { nodes: any 1, restart: after 9s }', /^n\d crashed$/],
  ['crashHost: n2', 'n2 crashed with its host'],
  ['pause: [n1, n2, n3]', 'n1, n2 and n3 were paused'],
  ['isolate: any 1', /^n\d was isolated$/],
  ['partition: [any 50%, rest]', 'the network was partitioned'],
  ['crash: { nodes: n1, when: unsaved }', /^crash n1/],
  ['dropMessage: { message: ping }', /^drop the next "ping"/],
  ['join: 2', 'n8 and n9 joined'],
  ['leave: n4', 'n4 left'],
])('the list of events tells "%s" as "%s"', (fault, sentence) => {
  const { press, view } = openScenario(`{ system: chord, nodes: 8, duration: 2s,\n faults: { at: 1s, ${fault} } }`);
  press(...at('1s'));
  const row = listEventRows(view()).find(({ kind }) => kind === 'fault');
  expect(highlightText(row, view())).toMatch(typeof sentence === 'string' ? new RegExp(`^${sentence}$`) : sentence);
});

test.each([
  ['dropMessage: { from: a, to: b }', 'The metadata message from a to b was dropped'],
  ['delayMessage: { from: b, to: a, by: 1m }', 'The metadata message from b to a was delayed'],
  ['duplicateMessage: { from: a, to: b, by: 1m }', 'The metadata message from a to b was duplicated'],
])('the headline tells "%s" once it has met its message', (fault, sentence) => {
  const { press, view, stepUntil } = openScenario(`{ system: gossip, participants: { a: {}, b: {} }, duration: 2m,
    config: { t1: 1s, t2: 1s, t3: 1s }, faults: { at: 5s, ${fault} } }`);
  press(...at('5s'));
  expect(view().story).toBeNull();
  stepUntil(() => view().story !== null);
  expect(view().sentence).toMatch(new RegExp(`^${sentence} just now\\.`));
});
