import { expect, test } from 'vitest';
import { highlightText, listEventRows } from '../../../player/view/highlights.ts';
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
  ['join: 2', 'n8 and n9 joined'],
  ['leave: n4', 'n4 left'],
])('the list of events tells "%s" as "%s"', (fault, sentence) => {
  const { press, view } = openScenario(`{ system: chord, nodes: 8, duration: 2s,\n faults: { at: 1s, ${fault} } }`);
  press(...at('1s'));
  const row = listEventRows(view()).find(({ kind }) => kind === 'fault');
  expect(highlightText(row, view())).toMatch(typeof sentence === 'string' ? new RegExp(`^${sentence}$`) : sentence);
});
