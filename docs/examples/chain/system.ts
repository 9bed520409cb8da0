import { defineSystem, linearizable, liveProcesses, type ProcessView, type World } from 'peerscope/protocol';
import { type ClientState, client } from './client.ts';
import { type MasterState, master } from './master.ts';
import { schemas } from './schemas.ts';
import { type ServerState, server } from './server.ts';
import type { ChainTypes } from './types.ts';

type Types = ChainTypes<ServerState | ClientState | MasterState>;

const issuable = ({ state }: ProcessView<Types>) => state.role === 'client' && state.call === null;

/** The failure model: the master does not crash, and one server keeps the data. */
const mayFail = (world: World<Types>, address: number) =>
  address !== world.config.master &&
  liveProcesses(world, 'server').some((other) => other.address !== address && other.state.readySince !== null);

export const chain = defineSystem<Types>()({
  ...schemas,
  name: 'chain',
  roles: { server, client, master },
  membership: { mayFail },
  operations: { read: { ...schemas.operations.read, issuable }, write: { ...schemas.operations.write, issuable } },
  properties: {
    linearizable: linearizable<number, Types['Operation'], Types['Outcome']>({
      initial: 0,
      step(value, operation, outcome) {
        if (operation.kind === 'write') return operation.value;
        return outcome?.kind === 'value' && outcome.value !== value ? null : value;
      },
      isUnknown: ({ kind }) => kind === 'timeout',
      key: String,
      part: ({ key }) => `key ${key}`,
      reads: ({ kind }) => kind === 'read',
    }),
  },
});
