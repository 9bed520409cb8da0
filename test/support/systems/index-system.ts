/**
 * A small system with named participants: peers tell a hub which files they have, and the hub keeps an index. Its flaw:
 * two peers may have the same file.
 */
import { z } from 'zod';
import { filterByRole, findReferencedIndex, zFiles } from '../../../protocols/common/participants.ts';
import {
  type Address,
  defineMachine,
  defineSystem,
  eachLive,
  type Participant,
  type ProtocolTypes,
  SECOND,
  SetupError,
  type System,
  settings,
} from '../../../sim/protocol.ts';

interface IndexTypes extends ProtocolTypes {
  Config: { readonly participants: readonly Participant[] };
  /** A peer knows its files and its hub. */
  Boot: { readonly files: readonly string[]; readonly hub: Address };
  State: { readonly files: readonly string[] };
  Message: { readonly kind: 'offer'; readonly files: readonly string[] };
  Timer: { readonly kind: 'offer' };
}

const peer = defineMachine<IndexTypes>({
  start({ files, hub }, _saved, ctx) {
    ctx.setTimer({ kind: 'offer' }, SECOND * (1 + ctx.self));
    return { files, hub } as IndexTypes['State'];
  },
  onTimer(state, _timer, ctx) {
    const { files, hub } = state as IndexTypes['Boot'];
    ctx.send(hub, { kind: 'offer', files });
    return state;
  },
});

const hub = defineMachine<IndexTypes>({
  start: () => ({ files: [] }),
  onDatagram: ({ files }, { message }) => ({ files: [...files, ...message.files] }),
});

export const indexSystem = defineSystem<IndexTypes>({
  name: 'index',
  roles: {
    peer: { description: 'Has files.', machine: peer },
    hub: { description: 'Knows who has what.', machine: hub },
  },
  margins: ['slots'],
  configure(_settings, _traits, { participants }) {
    const hubs = filterByRole(participants, 'hub').map(({ name }) => name);
    for (const one of filterByRole(participants, 'peer'))
      if ('via' in one.settings) findReferencedIndex(one, 'via', hubs);
    if (participants.length > 0 && hubs.length === 0) throw new SetupError('participants: a peer needs a hub');
    return { participants };
  },
  membership: {
    participants: {
      peer: settings({
        files: zFiles.optional().describe('Its files.'),
        via: z.string().optional().describe('Its hub; default: the first one.'),
      }),
      hub: settings({ slots: z.int().min(1).optional().describe('How many peers it takes.') }),
    },
    populate: (_config, { participants }) =>
      participants.map(({ role, name, host, settings: { files = [], via } }) => {
        const hub = participants.findIndex((other) => other.role === 'hub' && (via ?? other.name) === other.name);
        return { role, name, host, boot: { files: files as readonly string[], hub } };
      }),
  },
  properties: {
    'one owner': {
      description: 'No file is in an index twice.',
      check: (world) =>
        eachLive(world, ({ role, state: { files } }) =>
          role === 'peer' || new Set(files).size === files.length ? null : 'has a file twice',
        ),
    },
  },
});

export const systems: ReadonlyMap<string, System> = new Map([['index', indexSystem as unknown as System]]);
