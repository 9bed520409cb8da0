/** The settings of `variant: comparison`, and the terms that a run has. */
import type { Terms } from '../../../sim/protocol.ts';
import { choosePeriodUs, chooseProbeTimeoutUs, describeProbes, STRIKES, TIMEOUT_US } from '../../common/terms.ts';
import type { SupernodeConfig, SupernodeSettings } from './config.ts';

export const terms: Terms<SupernodeSettings, SupernodeConfig> = {
  // `searchTimeout` gives no process up: it is the time between the tries of a query.
  chooseDefaults: ({ healthTimeout, healthEvery = choosePeriodUs(healthTimeout) }) => ({
    healthEvery,
    healthTimeout: chooseProbeTimeoutUs(healthEvery),
    forgottenAfter: 3 * Math.max(healthEvery, choosePeriodUs()),
    requestTimeout: TIMEOUT_US,
    strikes: STRIKES,
  }),
  describe: ({ healthEveryUs, healthTimeoutUs, requestTimeoutUs, strikes }) =>
    describeProbes([healthEveryUs], [healthTimeoutUs, requestTimeoutUs], strikes),
};
