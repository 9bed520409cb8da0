/** Which defaults of gossip follow from other settings, and which settings a run does not use. */
import type { ConfigureSetup, SettingNotes } from '../../../sim/protocol.ts';
import { explainCopies, explainUnused } from '../../common/setting-notes.ts';
import type { GossipConfig, GossipSettings } from './config.ts';

export function explainSettings(config: GossipConfig, chosen: GossipSettings, setup: ConfigureSetup): SettingNotes {
  const { strategy, traits, publishers, maxPublishers } = config;
  const from = strategy === 'described' ? 'config.t3' : 'the variant';
  const isOnce = config.t1Us === null;
  const hasFewerPeers = maxPublishers !== null && maxPublishers > publishers && (config.hasFixedList || !setup.mayGrow);
  return {
    defaults: [{ key: 'strategy', value: strategy, from: traits.exchangesDigests ? from : null }],
    unused: {
      ...explainUnused('not in this variant', { certificateFor: !traits.deathCertificates }),
      ...explainUnused('only with strategy: described', { t3: strategy !== 'described' }),
      ...explainUnused('only with strategy: rumor', { rumor: strategy !== 'rumor' }),
      ...explainUnused('only with pushSum.every', { 'pushSum.stop': config.pushSum.everyUs === null }),
      ...explainUnused('nothing expires', { t4: config.expiryUs === null }),
      ...explainUnused('not with updates: once', {
        t1: isOnce,
        expiry: isOnce && chosen.expiry !== null,
        suspicion: isOnce && chosen.suspicion !== null,
      }),
      ...explainUnused(`lowered to ${publishers}, the number of peers`, { publishers: hasFewerPeers }),
      ...explainCopies(chosen, Math.min(publishers, config.started)),
    },
  };
}
