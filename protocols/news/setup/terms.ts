/** The settings of `variant: comparison`, and the terms that a run has. */
import type { Terms } from '../../../sim/protocol.ts';
import { choosePeriodUs, chooseProbeTimeoutUs, describeProbes, TIMEOUT_US } from '../../common/terms.ts';
import type { NewsConfig, NewsSettings } from './config.ts';

export const terms: Terms<NewsSettings, NewsConfig> = {
  // An agent knows no second strike.
  chooseDefaults: ({ healthTimeout, healthEvery = choosePeriodUs(healthTimeout) }) => ({
    healthEvery,
    healthTimeout: chooseProbeTimeoutUs(healthEvery),
    clientTimeout: TIMEOUT_US,
    gatewayTimeout: TIMEOUT_US,
    databaseTimeout: TIMEOUT_US,
  }),
  describe: ({ healthEveryUs, healthTimeoutUs, clientTimeoutUs, gatewayTimeoutUs, databaseTimeoutUs }) =>
    describeProbes([healthEveryUs], [healthTimeoutUs, clientTimeoutUs, gatewayTimeoutUs, databaseTimeoutUs]),
};
