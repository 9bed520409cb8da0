import { defineMachine, defineSystem } from 'peerscope/protocol';
import { Limits } from './limits.ts';
import * as settings from './settings.json';

const peer = defineMachine({
  start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'tick' }, settings.periodUs ?? 1e6);
    return { count: 0 };
  },
  onTimer({ count }, { timer }, ctx) {
    ctx.setTimer(timer, Limits.periodUs ?? 1e6);
    return { count: count + 1 };
  },
});
export const own = defineSystem({ name: 'own', roles: { peer } });
