import { defineMachine, defineSystem, liveProcesses, SECOND } from '../../../lib/protocol.ts';

/** Each peer has a copy from `fromUs` on. The bug: the first `droppers` drop theirs after five seconds. */
export function createCache(droppers: number, check = hasThreeCopies, fromUs = 0) {
  const peer = defineMachine({
    start(_boot, _saved, ctx) {
      if (fromUs > 0) ctx.setTimer({ kind: 'fetch' }, fromUs);
      if (ctx.self < droppers) ctx.setTimer({ kind: 'drop' }, 5 * SECOND);
      return { hasCopy: fromUs === 0 };
    },
    onTimer: (_state, { timer }) => ({ hasCopy: timer.kind === 'fetch' }),
  });
  return defineSystem({
    name: 'cache',
    roles: { peer },
    properties: { kept: { description: 'Enough copies.', check } },
  });
}

export const hasThreeCopies = (world) => liveProcesses(world).filter(({ state }) => state.hasCopy).length >= 3;

export function assertThreeCopies(world) {
  if (!hasThreeCopies(world)) throw new Error('a copy is gone');
}
