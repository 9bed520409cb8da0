/** The damage and the repair of the network in plain words. */
import { counted, type Headlines } from '../../../sim/protocol.ts';
import { describeInaccuracy, describeSplitIndex, describeUnregistered } from '../../common/index-headlines.ts';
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
  },
  describeSides: (sides, world) => describeSplitIndex('superpeer', sides, world),
};
