import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { plainText } from '../../../player/picture/legend.ts';
import { systems } from '../../../protocols/registry.ts';
import { loadText } from '../../support/load-text.ts';
import { eachNth } from '../../support/long.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

test.each([...systems])('%s has plain words for each property of a repair', (_, { inOrder, headlines }) => {
  expect(Object.keys(headlines.properties).sort()).toEqual(inOrder.toSorted());
});

const SERVERS = { chord: 'n2', gossip: 'n1', news: 'database', supernode: 'supernode-1', superpeer: 'superpeer-1' };
const FAULTS = [
  'crash: { nodes: @, restart: after 6s }',
  'crashHost: @',
  'pause: { nodes: @, for: 6s }',
  'isolate: { nodes: @, for: 6s }',
  'partition: { between: [any 50%, rest], for: 6s }',
  'degrade: { nodes: @, loss: 100%, for: 6s }',
  'skew: { nodes: @, by: 1m }',
];
const cases = Object.entries(SERVERS).flatMap(([system, server]) =>
  FAULTS.map((fault) => ({ system, fault: fault.replace('@', server) })),
);

test.each(eachNth(4, cases))(
  'in $system, the story of $fault quotes no property and dumps no state',
  ({ system, fault }) => {
    const overrides = [`faults={ at: 3s, ${fault} }`, 'workload=', 'script=', 'expect=', 'measure=', 'duration=20s'];
    const { press, view } = openScenario(
      loadText(readFileSync(`scenarios/start/${system}.yaml`, 'utf8'), { overrides }),
    );
    const told = ['3.1s', '8s', '9.1s', '12s', '19s'].flatMap((time) => {
      press(...at(time));
      return view().story?.sentences.map(plainText) ?? [];
    });
    expect(told).not.toEqual([]);
    expect(told.filter((sentence) => /["[{]|is false|holds? again/.test(sentence))).toEqual([]);
  },
);

test.each([
  ['b', '1 peer lacks the right successor'],
  ['[b, d]', '2 peers lack the right successor'],
])('a ring that has not repaired the crash of %s ends with "%s"', (victims, damage) => {
  const { press, view } =
    openScenario(`{ system: chord, duration: 3s, config: { idBits: 6, stabilize: 1h, fixFingers: 1h },
    participants: { a: { id: 1 }, b: { id: 9 }, c: { id: 20 }, d: { id: 30 }, e: { id: 40 } }, faults: { at: 1s, crash: ${victims} } }`);
  press('G');
  expect(view().sentence).toBe(`Not repaired: ${damage}.`);
});
