/** The damage and the repair of the network in plain words. */
import { counted, type Headlines } from '../../../sim/protocol.ts';
import {
  describeFalseNegative,
  describeInaccuracy,
  describeSplitIndex,
  describeUnregistered,
} from '../../common/index-headlines.ts';
import type { JudgeState } from '../judge/state.ts';
import type { SuperpeerTypes } from '../types.ts';

export const headlines: Headlines<SuperpeerTypes, JudgeState> = {
  properties: {
    'a superpeer is running': { restored: 'a superpeer runs again' },
    'no peer is shut down': {
      restored: 'the peers that had shut down run again',
      describeDamage: ({ processes }) => `${counted(processes.length, 'peer has', 'peers have')} shut down`,
    },
    'every live peer registered': { restored: 'all peers are registered again', describeDamage: describeUnregistered },
    'no peer is stranded': {
      restored: 'each peer has a superpeer that responds',
      describeDamage: () => 'a peer waits for a superpeer that cannot respond',
    },
    'superpeers know each other': { restored: 'the superpeers know which of them are alive' },
    'indexes accurate': { restored: 'the indexes are right again', describeDamage: describeInaccuracy },
    'no peer keeps a dead superpeer': { restored: 'no peer uses a dead superpeer' },
    'superpeers reach each other': { restored: 'searches reach all superpeers again' },
    'partners share their index': { restored: 'partners have the same index again' },
    'no client is cut off': { restored: 'all peers reach each other again' },
    'registered once': {},
    'no false negative': { describeDamage: describeFalseNegative },
    'no wrong peer': { describeDamage: () => 'a search has named a peer that never had the file' },
    'no peer goes dark': { describeDamage: () => 'a peer has shut down, because it had lost its superpeer' },
    're-homed in time': { describeDamage: () => 'a peer has not found a new superpeer in time' },
    'hands out evenly': { describeDamage: () => 'the balancer has assigned the peers unevenly' },
    'found elsewhere': {},
    'files survive restarts': {},
  },
  describeSides: (sides, world) => describeSplitIndex('superpeer', sides, world),
};
