/** The settings of `variant: comparison`, and the terms that a run has. */
import type { Terms } from '../../../sim/protocol.ts';
import { describeProbes, TIMEOUT_US } from '../../common/terms.ts';
import type { ChordConfig, ChordSettings } from './config.ts';

export const terms: Terms<ChordSettings, ChordConfig> = {
  // Its periods are the common one by default, and it knows no second strike.
  chooseDefaults: ({ rpcTimeout = TIMEOUT_US, routing }) => ({
    rpcTimeout,
    ...(routing === 'recursive' && { lookupTimeout: 2 * Math.max(rpcTimeout, TIMEOUT_US) }),
  }),
  describe({ stabilize, checkPredecessor, ping, maintenanceUntilUs, rpcTimeoutUs }) {
    const periods = maintenanceUntilUs === 0 ? [] : [stabilize, checkPredecessor, ping].filter((each) => each !== null);
    const periodsUs = periods.flatMap((period) => (period.kind === 'constant' ? period.us : []));
    return describeProbes(periodsUs.length === periods.length ? periodsUs : null, [rpcTimeoutUs]);
  },
};
