// Raft's State Machine Safety (Ongaro and Ousterhout 2014, figure 3), for the servers of `server.ts`.
import { hosted, type SystemTypes } from 'peerscope/hosted';
import { defineSystem, liveProcesses, settings } from 'peerscope/protocol';
import type { ServerTypes } from './server.ts';

export const liferaft = defineSystem<SystemTypes<ServerTypes>>()({
  name: 'liferaft',
  roles: { server: hosted(new URL('./server.ts', import.meta.url)) },
  selectors: { leader: ({ state }) => state.view.isLeader },
  operations: {
    write: { description: 'Append a command to the log.', arguments: settings({}), make: () => ({ kind: 'write' }) },
  },
  properties: {
    'state machine safety': {
      description: 'No two servers commit different commands at one index.',
      check(world) {
        const first = new Map<string, { name: string; address: number; command: string }>();
        for (const { name, address, state } of liveProcesses(world)) {
          for (const [index, command] of Object.entries(state.view.committed)) {
            const other = first.get(index) ?? { name, address, command };
            first.set(index, other);
            if (other.command === command) continue;
            const message = `at index ${index}, ${other.name} committed "${other.command}" and ${name} "${command}"`;
            return { message, processes: [other.address, address] };
          }
        }
        return null;
      },
    },
  },
});
