/** Which defaults of the superpeers follow from other settings, and which settings a run does not use. */
import type { ConfigureSetup, SettingNotes } from '../../../sim/protocol.ts';
import { filterByRole } from '../../common/participants.ts';
import { explainCopies, explainUnused } from '../../common/setting-notes.ts';
import { DEFAULT_FILES, DEFAULT_SUPERPEERS, type SuperpeerConfig, type SuperpeerSettings } from './config.ts';

export function explainSettings(
  config: SuperpeerConfig,
  chosen: SuperpeerSettings,
  setup: ConfigureSetup,
): SettingNotes {
  const { traits, superpeers, numFiles, shape } = config;
  const isNamed = filterByRole(setup.participants, 'superpeer').length > 0;
  const from = superpeers > DEFAULT_SUPERPEERS ? 'config.topology' : null;
  return {
    defaults: [
      ...(isNamed ? [] : [{ key: 'superpeers', value: superpeers, from }]),
      { key: 'numFiles', value: numFiles, from: numFiles < DEFAULT_FILES ? 'config.catalogue' : null },
    ],
    unused: {
      ...explainUnused('not in this variant', {
        peerPingEvery: !traits.pingsPeers,
        searchDeadline: !traits.keepsDeadline,
      }),
      ...explainUnused('only with a balancer', { balance: config.balancer === null }),
      ...explainUnused('only in a random topology, or in a tree without children', {
        degree: shape !== 'random' && (shape !== 'tree' || config.children !== null),
      }),
      ...explainCopies(chosen, config.peers),
    },
  };
}
