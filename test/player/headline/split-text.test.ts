import { expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

const RING =
  'system: chord, config: { idBits: 6, ids: [2, 9, 16, 23, 36, 45, 52, 61], successors: 7, stabilize: 1s, reunite: off }';
const NEWS = 'system: news, variant: hardened, nodes: 2, config: { standby: true, services: 1, replicas: 1 }';
const GOSSIP = 'system: gossip, participants: { a: {}, b: {}, c: {} }, config: { t1: 1s, t2: 1s, t3: 1s, expiry: 10s }';
const indexed = (system: string) => `system: ${system}, participants: { s: { role: ${system} }, t: { role: ${system} },
  a: { ${system === 'supernode' ? system : 'via'}: s, files: [x, y] }, b: { ${system === 'supernode' ? system : 'via'}: t, files: [z] } }`;

test.each([
  [RING, '[[2, 9, 16, 23], rest]', '5.001s', /^2 peers still point across the cut\.$/],
  [RING, '[[2, 9, 16, 23], rest]', '30s', /^The ring has split in two: key \d+ has two owners\.$/],
  [RING, '[[2, 9, 16], [23, 36, 45], rest]', '30s', /^The ring has split in three: key \d+ has three owners\.$/],
  [RING, '[[2, 9, 16, 23], rest]', '45s', /^Two rings remain: key \d+ has two owners\.$/],
  [RING, '[[2], [9], [16], [23], rest]', '30s', /^The network has 5 sides\.$/],
  [NEWS, '[[user1], rest]', '30s', /^Only database, on side B, can commit\. No acknowledged item is lost\.$/],
  [
    NEWS,
    '[[database], rest]',
    '5.001s',
    /^The primary cannot commit without its standby\. No acknowledged item is lost\.$/,
  ],
  [NEWS, '[[database], rest]', '30s', /^Only standby, on side B, can commit\. No acknowledged item is lost\.$/],
  [GOSSIP, '[[a], rest]', '5.001s', /^The peers still trust their lists from another side\.$/],
  [GOSSIP, '[[a], rest]', '30s', /^The files beyond the cut exist, but are forgotten: searches for those go wrong\.$/],
  [
    indexed('supernode'),
    '[[s, a], rest]',
    '6s',
    /^The index is split: side A lists 2 of 3 files, and side B lists 1\.$/,
  ],
  [
    indexed('superpeer'),
    '[[s, a], rest]',
    '6s',
    /^The index is split: side A lists 2 of 3 files, and side B lists 1\.$/,
  ],
  [indexed('supernode'), '[[a], rest]', '6s', /^Side A has no supernode\.$/],
])('%#: the headline says what the sides have become', (system, sides, time, sentence) => {
  const fault = `{ at: 5s, partition: { between: ${sides}, for: 30s } }`;
  const { press, view } = openScenario(`{ ${system}, duration: 1m,\n faults: ${fault} }`);
  press(...at(time));
  expect(view().story.sentences.map(plainText).slice(1)).toEqual([expect.stringMatching(sentence)]);
});
