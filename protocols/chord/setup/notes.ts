/** Which defaults of Chord follow from other settings, and which settings a run does not use. */
import type { SettingNotes } from '../../../sim/protocol.ts';
import { explainUnused } from '../../common/setting-notes.ts';
import { type ChordConfig, DEFAULT_REPLICAS } from './config.ts';

export function explainSettings(config: ChordConfig): SettingNotes {
  const { traits, replicas, recursive } = config;
  const hasLateJoins =
    config.start === 'staggered' || Object.values(config.participants).some(({ via }) => via !== null);
  const ofReplicas = {
    key: 'replicas',
    value: replicas,
    from: replicas < DEFAULT_REPLICAS ? 'config.successors' : null,
  };
  return {
    defaults: [...(traits.replicates ? [ofReplicas] : []), explainTransferTimeout(config)],
    unused: {
      ...explainUnused('not in this variant', {
        successors: !traits.keepsSuccessorList,
        replicas: !traits.replicates,
        repair: !traits.replicates,
        stabilize: !traits.stabilizes,
        fixFingers: !traits.stabilizes,
        refresh: !traits.stabilizes,
        checkPredecessor: !traits.stabilizes || traits.rectifies,
        ping: !traits.pingsSuccessor,
        reunite: !traits.rejoinsWhenIsolated && !traits.delaysQueries,
      }),
      ...explainUnused('only with routing: recursive', {
        answerFrom: !recursive,
        lookupTimeout: !recursive,
        lookupRetries: !recursive,
      }),
      ...explainUnused('only with start: staggered, or via', { joinEvery: !hasLateJoins }),
    },
  };
}

function explainTransferTimeout(config: ChordConfig) {
  const setting = { key: 'transferTimeout', value: config.transferTimeoutUs, isDuration: true };
  if (config.expectsSlowLinks || config.bandwidth !== null) return { ...setting, from: 'the bandwidth' };
  return { ...setting, value: config.rpcTimeoutUs, from: null };
}
