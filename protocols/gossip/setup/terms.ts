/**
 * The settings of `variant: comparison`, and the terms that a run has. Gossip sends no probes. It gives a
 * peer up when its list is too old: after a period and a timeout, the longest that the others take.
 */
import { formatDuration, SECOND, type Terms } from '../../../sim/protocol.ts';
import { PERIOD_US, TIMEOUT_US } from '../../common/terms.ts';
import type { GossipConfig, GossipSettings } from './config.ts';

/** Within so many rounds, push-pull brings a list to each of thousands of peers. */
const ROUNDS = 12;

export const terms: Terms<GossipSettings, GossipConfig> = {
  chooseDefaults({ t1 = SECOND, t2 = SECOND / 2, t3, strategy, topology = 'full', updates = 'periodic' }) {
    const isPushPull = strategy === undefined ? t3 === undefined : strategy === 'push-pull';
    // Otherwise the list of a live peer may be much older, so the plain limits stay.
    if (!isPushPull || topology !== 'full' || updates === 'once') return { t1, t2 };
    const silenceUs = Math.max(PERIOD_US + TIMEOUT_US, t1 + ROUNDS * t2);
    return { t1, t2, maxAge: silenceUs, suspicion: silenceUs };
  },
  describe({ t2Us, maxAgeUs, expiryUs, traits }) {
    const silenceUs = Math.min(traits.answersBoundAge ? maxAgeUs : Infinity, expiryUs ?? Infinity);
    const timeout = silenceUs < Infinity ? `timeout ${formatDuration(silenceUs)}` : 'no timeout';
    return `rounds every ${formatDuration(t2Us)}, ${timeout}`;
  },
};
