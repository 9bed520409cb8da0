/** Which defaults of the supernodes follow from other settings, and which settings a run does not use. */
import type { ConfigureSetup, SettingNotes } from '../../../sim/protocol.ts';
import { filterByRole } from '../../common/participants.ts';
import { explainCopies, explainUnused } from '../../common/setting-notes.ts';
import type { SupernodeConfig, SupernodeSettings } from './config.ts';
import { MIN_SUPERNODES } from './participants.ts';

export function explainSettings(
  config: SupernodeConfig,
  chosen: SupernodeSettings,
  setup: ConfigureSetup,
): SettingNotes {
  const { traits, supernodes, nodes, filesPerNode } = config;
  const isNamed = (role: string) => filterByRole(setup.participants, role).length > 0;
  const from = supernodes.length > MIN_SUPERNODES ? 'the number of nodes' : null;
  return {
    defaults: isNamed('supernode') ? [] : [{ key: 'supernodes', value: supernodes.length, from }],
    unused: {
      ...explainUnused('not in this variant', {
        retries: !traits.retriesQueries,
        forgottenAfter: !traits.reregisters,
        retryEvery: !traits.reregisters && !traits.failsOver,
        locationTries: !traits.verifiesLocations,
      }),
      ...explainUnused('the participants decide', {
        supernodesPerHost: isNamed('supernode'),
        nodesPerHost: isNamed('node'),
      }),
      ...explainUnused(`lowered to ${filesPerNode}, the number of generated files`, {
        filesPerNode: filesPerNode < chosen.filesPerNode,
      }),
      ...explainCopies(chosen, nodes.length),
    },
  };
}
