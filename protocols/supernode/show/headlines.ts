/** The damage and the repair of the indexes in plain words. */
import type { Headlines } from '../../../sim/protocol.ts';
import {
  describeFalseNegative,
  describeInaccuracy,
  describeSplitIndex,
  describeUnregistered,
} from '../../common/index-headlines.ts';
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
    'no location of a removed node': { describeDamage: () => 'an index disagrees with its list of registered nodes' },
    'no wrong location': { describeDamage: () => 'a search has named a node that never had the file' },
    'no false negative': { describeDamage: describeFalseNegative },
    'crashed nodes removed in time': { describeDamage: describeInaccuracy },
    'live nodes kept': { describeDamage: () => 'a supernode has removed a live node as dead' },
    'removed only after strikes': { describeDamage: () => 'a supernode has removed a node too early' },
    'found through the group': {},
    'files survive restarts': {},
  },
  describeSides: (sides, world) => describeSplitIndex('supernode', sides, world),
};
