/** The damage and the repair of the cluster in plain words, and which side of a partition can write. */
import type { Headlines, NetworkSide, Violation } from '../../../sim/protocol.ts';
import { canCommit } from '../judge/stalls.ts';
import type { JudgeState } from '../judge/state.ts';
import type { NewsTypes, NewsWorld } from '../types.ts';
import { countLostItems } from './database-box.ts';

export const headlines: Headlines<NewsTypes, JudgeState> = {
  properties: {
    'a primary is running': {
      describeRestored: (world, { primary }) => `${world.process(primary).name} is now the primary`,
    },
    'an agent is running': { restored: 'an agent runs again' },
    'every area is served': { restored: 'each area has a service again' },
    'every service responds': { restored: 'the services and the database respond again' },
    'routes up to date': { restored: 'all agents know the current routes' },
    'no replica overloaded': { restored: 'the replicas have caught up with their queues' },
    'no client keeps a dead agent': { restored: 'each client has a live agent again' },
    'no client is cut off': { restored: 'all clients reach their servers again' },
    'each publication stored once': { restored: 'the database has each item exactly once' },
    'no acknowledged publish is lost': {
      describeDamage: () => 'the database has lost an item that it had acknowledged',
    },
    'no publish appears twice': {},
    'only its author removes news': { describeDamage: () => 'a user has deleted the item of another' },
    'nothing outlives its area': { describeDamage: () => 'the database still has rows of a deleted area' },
    'clients read their writes': { describeDamage: () => 'a client has not seen its own change' },
    'area histories are linearizable': {
      describeDamage: () => 'no order of the requests explains the results that clients got',
    },
    'no unread news is delivered twice': { describeDamage: () => 'a user has received an item as unread twice' },
    'no unread news is lost': { describeDamage: () => 'an item counts as read, but its user has never received it' },
    'no area is served by two nodes': { describeDamage: () => 'two services have been given the same area' },
    'no assignment is overwritten': {},
    'areas fail over in time': {},
    'no operation fails needlessly': {
      describeDamage: () => 'a request has failed, although an agent, a service and a database were up',
    },
    'one database acknowledges': { describeDamage: describeSplitBrain },
  },
  describeSides,
};

function describeSplitBrain(_violation: Violation, _world: NewsWorld, { anomalies }: JudgeState): string {
  return anomalies.undone === undefined
    ? 'two databases act as the primary, and both commit'
    : 'the new primary lacks a committed transaction';
}

function describeSides(sides: readonly NetworkSide[], world: NewsWorld, judgeState: JudgeState): string {
  const primaries = sides.flatMap(({ name: side, members }) =>
    members.flatMap((address) => {
      const { name, status, state } = world.process(address);
      if (state.role !== 'database' || state.duty !== 'primary') return [];
      return { name, side, isUp: status === 'up', commits: canCommit(address, world) };
    }),
  );
  const writers = primaries.filter(({ commits }) => commits);
  if (primaries.length === 0) return 'no side has a primary database';
  if (writers.length > 1) return 'two databases act as the primary, and both commit';
  const data = countLostItems(judgeState) === 0 ? 'No acknowledged item is lost' : 'Acknowledged items are lost';
  if (writers.length === 1) return `only ${writers[0].name}, on ${writers[0].side}, can commit. ${data}`;
  // A primary that runs can only be waiting for its standby.
  const isWaiting = primaries.length === 1 && primaries[0].isUp;
  return `${isWaiting ? 'the primary cannot commit without its standby' : 'no database can commit'}. ${data}`;
}
