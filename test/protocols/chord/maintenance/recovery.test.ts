import { expect, test } from 'vitest';
import {
  ALONE,
  asked,
  conversations,
  fire,
  type Given,
  LOST,
  meanwhile,
  NEWCOMER,
  nextIs,
  ownerIs,
  p,
  REFUSED,
  SILENCE,
  timer,
} from '../conversation.ts';

const join = (attempt = 0) => timer({ kind: 'join', attempt });

test('a peer gets back to a ring that it has lost', async () => {
  const last: Given = { list: [32], fingers: [32, 32, 32, 32, 32, 32], via: [1, 8, 9] };
  const lost: Given = { ...LOST, via: [1, 8] };
  const dies = [asked({ kind: 'update' }), REFUSED];
  const reunite = (attempt = 0) => timer({ kind: 'reunite', silent: p(26), attempt });
  const text = conversations({
    'it joins again when its last successor dies': [last, ...dies],
    'not without bootstrap peers': [{ ...last, via: [] }, ...dies, join()],
    'not while it leaves': [{ ...last, phase: 'leaving' }, ...dies],
    'not without the trait': [{ ...last, traits: { rejoinsWhenIsolated: false } }, ...dies],
    'a ring of one keeps asking, until it has a predecessor or another successor': [
      { ...ALONE, via: [1] },
      join(),
      meanwhile({ before: 8 }),
      join(),
      meanwhile({ before: null, list: [21, 32] }),
      join(),
    ],
    'it takes the owner of its identifier': [lost, join(), ownerIs(32, [32, 38])],
    'if that is the peer itself, it takes those behind it': [lost, join(1), ownerIs(21, [21, 32, -33])],
    'in every second round, the peer before it': [lost, join(2), ownerIs(21, [21, 32])],
    'and then those behind it again': [lost, join(4), ownerIs(21, [21, 32])],
    'if none is behind it, the peer before it': [lost, join(), nextIs(14), ownerIs(21)],
    'without an answer, the bootstrap peer': [lost, join(3), REFUSED],
    'after four rounds without any other peer, it is a ring of its own': [
      { ...LOST, before: null, via: [21, 21] },
      join(6),
      nextIs(null),
      fire('join'),
      nextIs(null),
      fire('join'),
      nextIs(null),
    ],
    'it asks a silent peer eight times, with pauses that double': [
      {},
      reunite(),
      SILENCE,
      ownerIs(32),
      reunite(6),
      REFUSED,
      ownerIs(32),
      fire('reunite'),
      REFUSED,
      ownerIs(32),
    ],
    'also after a lookup that fails': [
      { ...LOST, settings: { routing: 'recursive', lookupRetries: 0 } },
      reunite(),
      fire('lookupTimeout'),
    ],
    'not with reunite: off': [{ settings: { reunite: 'off' } }, asked({ kind: 'update' }), SILENCE],
    'only a member asks': [NEWCOMER, reunite()],
    'the same ring needs nothing': [{}, reunite(), ownerIs(21), reunite(), ownerIs(32)],
    'another ring is notified, and a nearer successor is taken': [{}, reunite(), ownerIs(35), reunite(), ownerIs(26)],
    'any successor is nearer than none': [LOST, reunite(), ownerIs(35)],
  });
  await expect(text).toMatchFileSnapshot('testdata/recovery.txt');
});
