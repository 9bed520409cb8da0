import { expect, test } from 'vitest';
import { ALONE, conversations, type Given, LOST, meanwhile, neighbours, SILENCE, timer } from '../conversation.ts';

const round = (cursor: number) => timer({ kind: 'stabilize', cursor });
/** Its rounds ask no successor while it is busy, so only the other entry is seen. */
const ONE: Given = { settings: { refresh: 'one' }, traits: { delaysQueries: true }, busy: true };

test('refresh: one goes through the list and the fingers', async () => {
  const text = conversations({
    'two entries, two fingers, and again': [ONE, ...[0, 1, 2, 3, 4].map(round)],
    'a short list has fewer entries to ask': [{ ...ONE, list: [32] }, round(0), round(1)],
    'nothing to refresh': [{ ...ONE, list: [56], settings: { refresh: 'one', successors: 1 } }, round(3)],
    'a peer that is alone has one entry, and no finger to refresh': [{ ...ONE, ...ALONE }, round(3)],
    'only one entry': [{ ...ONE, list: [56] }, round(3)],
    'no successor': [{ ...ONE, ...LOST }, round(3), meanwhile({ list: [-33, 38] }), round(3)],
    'neither the peer itself nor padding is asked': [
      { ...ONE, list: [32, 21] },
      round(1),
      meanwhile({ list: [32, -33] }),
      round(1),
    ],
    'a newcomer gets its place in the list': [ONE, round(0), neighbours(21, 35), round(1), neighbours(32, 36)],
    'entries that were skipped go': [ONE, round(0), neighbours(21, 42)],
    'the list ends with the peer itself, and never goes past it': [
      ONE,
      round(0),
      neighbours(21, 26),
      round(0),
      neighbours(21),
      round(0),
      neighbours(21, 21),
    ],
    'an entry that has left the list meanwhile': [ONE, round(1), meanwhile({ list: [32, 42] }), neighbours(32, 40)],
    'an entry that has become the last one': [ONE, round(1), meanwhile({ list: [26, 32, 38] }), neighbours(32, 40)],
    'a silent entry is dropped': [ONE, round(1), SILENCE],
  });
  await expect(text).toMatchFileSnapshot('testdata/refresh-one.txt');
});
