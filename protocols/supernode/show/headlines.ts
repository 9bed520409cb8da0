/** The damage and the repair of the indexes in plain words. */
import type { Headlines } from '../../../sim/protocol.ts';
import { describeInaccuracy, describeSplitIndex, describeUnregistered } from '../../common/index-headlines.ts';
import type { JudgeState } from '../judge/state.ts';
import type { SupernodeTypes } from '../types.ts';

export const headlines: Headlines<SupernodeTypes, JudgeState> = {
  properties: {
    'a supernode is running': { restored: 'a supernode runs again' },
    'every live node registered': { restored: 'all nodes are registered again', describeDamage: describeUnregistered },
    'no node is stranded': {
      restored: 'each node has a supernode that responds',
      describeDamage: () => 'a node waits for a supernode that cannot respond',
    },
    'indexes accurate': { restored: 'the indexes are right again', describeDamage: describeInaccuracy },
    'no client is cut off': { restored: 'all nodes reach each other again' },
    'no false removal is due': { restored: 'no live node is about to be removed' },
  },
  describeSides: (sides, world) => describeSplitIndex('supernode', sides, world),
};
