import { expect, test } from 'vitest';
import { Bursts } from '../../../../../sim/engine/network/path/bursts.ts';
import { Stream } from '../../../../../sim/random/stream.ts';

test('the first packet of each link meets the bursts in their steady state', () => {
  const [bursts, twin] = [new Bursts({ begin: 0.125, end: 0.375 }, new Stream(7)), new Stream(7)];
  const links = Array.from({ length: 100 }, (_, to) => to);
  // A quarter of the time the link is bad, and then it stays so for five of eight packets.
  const expected = links.map(() => (twin.chance(twin.chance(0.25) ? 0.625 : 0.125) ? 'lost' : 0));
  expect(links.map((to) => bursts.send(0, to))).toEqual(expected);
});
