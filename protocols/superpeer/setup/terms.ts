/** The settings of `variant: comparison`, and the terms that a run has. */
import type { Terms } from '../../../sim/protocol.ts';
import { choosePeriodUs, chooseProbeTimeoutUs, describeProbes, STRIKES, TIMEOUT_US } from '../../common/terms.ts';
import type { SuperpeerConfig, SuperpeerSettings } from './config.ts';

export const terms: Terms<SuperpeerSettings, SuperpeerConfig> = {
  chooseDefaults: ({ pingTimeout, keepAliveEvery, peerPingEvery, searchTimeout = TIMEOUT_US }) => ({
    pingEvery: choosePeriodUs(pingTimeout),
    keepAliveEvery: choosePeriodUs(pingTimeout),
    peerPingEvery: choosePeriodUs(pingTimeout),
    pingTimeout: chooseProbeTimeoutUs(keepAliveEvery, peerPingEvery),
    requestTimeout: TIMEOUT_US,
    searchTimeout,
    searchDeadline: Math.max(searchTimeout, TIMEOUT_US),
    strikes: STRIKES,
  }),
  describe: (config) =>
    describeProbes(
      [config.pingEveryUs, config.keepAliveEveryUs, config.peerPingEveryUs],
      [config.pingTimeoutUs, config.requestTimeoutUs, config.searchTimeoutUs],
      config.strikes,
    ),
};
