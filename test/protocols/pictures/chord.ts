import { plainText } from '../../../player/wording/rich-text.ts';
import type { World } from '../../../sim/index.ts';
import { listLive, type Oracle } from './claims.ts';

export const chordOracle = (world: World): Oracle => ({
  check({ marks, callouts, card }, claim) {
    const members = listLive(world)
      .filter(({ state }) => state.phase === 'member')
      .sort((a, b) => a.boot.me.id - b.boot.me.id);
    const findOwner = (key: number) => members.find(({ boot }) => boot.me.id >= key) ?? members[0];
    for (const { process, keyCount } of marks.filter((node) => node.keyCount !== undefined)) {
      const owned = world.process(process).state.store.filter(({ key }) => findOwner(key).address === process);
      claim('number of keys', keyCount === owned.length);
    }
    for (const { address, boot, state } of members) {
      const isWrong = state.successors[0]?.address !== findOwner(boot.me.id + 1).address;
      const { kind, pointsTo } = callouts.find(({ process }) => process === address) ?? {};
      if (isWrong || kind === 'wrong') claim('wrong', isWrong && kind === 'wrong');
      if (pointsTo !== undefined) claim(kind, pointsTo === world.process(state.successors[0].address).name);
    }
    if (card === undefined) return;
    const [id, predecessor] = card.map(([, words]) => plainText(words));
    const right = members.findLast(({ boot }) => boot.me.id < Number(id)) ?? members.at(-1);
    const [name, flaw] = predecessor.split(' ');
    const isMember = members.some(({ boot }) => boot.me.id === Number(id));
    if (name !== '–') claim(isMember ? 'predecessor' : 'predecessor of no member', (name === right?.name) === !flaw);
  },
});
