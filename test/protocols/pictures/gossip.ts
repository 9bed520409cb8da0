import { plainText } from '../../../player/wording/rich-text.ts';
import { versionText } from '../../../protocols/gossip/metadata.ts';
import { filesOf } from '../../../protocols/gossip/queries.ts';
import { formatTime } from '../../../protocols/gossip/show/steps.ts';
import { type Scene, SECOND, type World } from '../../../sim/index.ts';
import { type Claim, listAll, listLive, type Oracle, readFacts } from './claims.ts';

export const [SUSPICION_S, EXPIRY_S] = [5, 8];

const findIn = (table, origin: number) => table.find((each) => each.origin === origin);

export function gossipOracle(world: World): Oracle {
  /** Each time that a peer got a version. The sender is unknown if the message had to wait for a paused peer. */
  const receipts = [];
  /** By origin: its versions, and the last time at which a live peer held one. */
  const versions = listAll(world).map(() => []);
  const heldUntilUs = [];
  let [stores, arriving] = [[], undefined];
  const listHolders = (origin: number) => listLive(world).filter(({ state }) => findIn(state.store, origin));
  const listReceipts = ({ address, startedAtUs }, origin: number) =>
    receipts.filter((each) => each.to === address && each.origin === origin && each.atUs >= startedAtUs);

  function findStage(peer, origin: number): string {
    if (!findIn(peer.state.store, origin)) return listReceipts(peer, origin).length > 0 ? 'forgot it' : 'lacks it';
    if (!findIn(peer.state.suspects, origin)) return 'trusts it';
    const { source } = filesOf(peer.state, origin, {
      self: peer.address,
      nowUs: world.localUs(peer.address),
      config: world.config,
    });
    return source === null ? 'suspects it' : 'suspects it, but uses its list';
  }

  function checkForgetting(scene: Scene, origin: number, claim: Claim): void {
    const stages = listLive(world).map((peer) => findStage(peer, origin));
    for (const [index, { address, state }] of listLive(world).entries()) {
      const { word, timer } = scene.marks[address];
      if (word === 'should have expired') {
        const { madeAtUs } = versions[origin].find((each) => each.metadata === findIn(state.store, origin).metadata);
        claim(word, world.nowUs - madeAtUs > EXPIRY_S * SECOND);
      } else claim(word, word === stages[index]);
      if (word !== 'trusts it') continue;
      const silentUs = world.localUs(address) - findIn(state.store, origin).adoptedAtUs;
      claim(
        'time left',
        world.nowUs - timer.startUs === silentUs &&
          timer.endUs - world.nowUs <= Math.max(0, SUSPICION_S * SECOND - silentUs),
      );
    }
    for (const [stem, count] of readFacts(scene, /(trust|suspect|forgot)\w+ by (\S+)/))
      claim('counts', Number(count) === stages.filter((stage) => stage.startsWith(stem)).length);
    for (const { counts } of scene.curves.series)
      claim(
        'curves',
        counts.every((count) => count >= 0 && count < world.size),
      );
  }

  function checkTree({ tree, steps }: Scene, claim: Claim): void {
    const { result } = steps.find((step) => step.result?.startsWith('new version'));
    const made = versions[tree.process];
    const shown = made.findIndex(({ metadata, madeAtUs }) =>
      result.endsWith(`v${versionText(metadata)} (${formatTime(madeAtUs)})`),
    );
    const news = receipts.filter(({ metadata }) => made.slice(shown).some((each) => each.metadata === metadata));
    const visit = ({ process: parent, children }) => {
      for (const child of children) {
        claim('told', [parent, undefined].includes(news.find(({ to }) => to === child.process).from));
        visit(child);
      }
    };
    visit(tree);
  }

  return {
    watch() {
      const { nowUs: atUs } = world;
      for (const { origin } of stores.flat()) heldUntilUs[origin] = atUs;
      for (const { address: to, state } of listLive(world)) {
        if (versions[to].at(-1)?.metadata !== state.own) versions[to].push({ metadata: state.own, madeAtUs: atUs });
        const from = arriving?.to === to && arriving.arrivesAtUs === atUs ? arriving.from : undefined;
        for (const { origin, metadata } of state.store === stores[to] ? [] : state.store)
          if (findIn(stores[to] ?? [], origin)?.metadata !== metadata)
            receipts.push({ from, to, origin, metadata, atUs });
      }
      stores = listAll(world).map(({ address, state }) => (world.alive(address) ? state.store : []));
      [arriving] = world.inFlight();
    },
    check(scene, claim) {
      for (const [name] of readFacts(scene, /^(\S+) stopped/)) {
        const { address, status } = world.named(name);
        claim('stopped', status === 'down' && plainText(scene.now).startsWith(`${listHolders(address).length} of`));
        checkForgetting(scene, address, claim);
      }
      for (const [name, count] of readFacts(scene, /(\S+) still known to (\d+)/)) {
        const { address, status } = world.named(name);
        claim('still known', status === 'down' && listHolders(address).length === Number(count));
      }
      for (const [name, time] of readFacts(scene, /(\S+) forgotten after (.*)/)) {
        const { address, stoppedAtUs } = world.named(name);
        claim(
          'forgotten',
          listHolders(address).length === 0 && time === formatTime(heldUntilUs[address] - stoppedAtUs),
        );
      }
      if (scene.tree !== undefined) checkTree(scene, claim);
      if (world.config.strategy !== 'rumor') return;
      const origin = scene.marks.find(({ isNamed }) => isNamed)?.process;
      for (const { process, word } of origin === undefined ? [] : scene.marks) {
        const latest = versions[origin].findLast(({ metadata }) => metadata.version >= 0).metadata;
        const hasHeard = listReceipts(world.process(process), origin).some(({ metadata }) => metadata === latest);
        if (word === 'susceptible') claim(word, !hasHeard);
      }
    },
  };
}
