/**
 * A system that does what it is told, such as `ask 1; timer wake 2`. A process remembers its last input, and the judge
 * all that it has seen.
 */
import { z } from 'zod';
import {
  type Context,
  defineSystem,
  type ProtocolTypes,
  SetupError,
  type System,
  settings,
} from '../../../../sim/index.ts';
import { inLine } from '../../../support/lines-of.ts';

interface StubTypes extends ProtocolTypes {
  State: { readonly last: string; readonly request?: number };
  Operation: { readonly kind: 'do'; readonly what: string };
}

function obey(command: string, request: number, ctx: Context<StubTypes>): void {
  const [verb, word, id = 0] = command.split(' ');
  const verbs: Record<string, () => unknown> = {
    send: () => ctx.send(Number(word), { kind: 'news' }),
    cast: () => ctx.multicast(word, { kind: 'news' }),
    join: () => ctx.joinGroup(word),
    part: () => ctx.leaveGroup(word),
    ask: () => ctx.request(Number(word), { kind: 'question' }, `to ${word}`, 1_000_000),
    reply: () => ctx.reply(word === undefined ? request : Number(word), { kind: 'answer' }),
    timer: () => ctx.setTimer({ kind: word }, 9_000_000, Number(id)),
    cancel: () => ctx.cancelTimer(word, Number(id)),
    save: () => ctx.save(word),
    end: () => ctx.complete(Number(word), { kind: 'done' }),
    note: () => ctx.note({ kind: word }),
    exit: () => ctx.exit(),
  };
  verbs[verb]?.();
}

const what = settings({ what: z.string().default('nothing').describe('Commands.') });
const told = (args: Readonly<Record<string, unknown>>) => ({ kind: 'do', what: String(args.what) }) as const;

export const stubs = defineSystem<StubTypes, readonly string[]>({
  name: 'stubs',
  roles: {
    stub: {
      start: (boot, saved, { nowUs }) => ({ last: `start ${inLine({ boot, saved, nowUs })}` }),
      handle(state, input, ctx) {
        if (input.kind !== 'operation')
          return { last: inLine(input), ...(input.kind === 'request' && { request: input.id }) };
        for (const command of input.operation.what.split('; ')) obey(command, state.request ?? -1, ctx);
        return input.operation.what === 'remember' ? { last: `operation ${input.id}` } : state;
      },
    },
  },
  selectors: { fresh: ({ state }) => state.last.startsWith('start') },
  membership: {
    joinArguments: settings({
      again: z.int().optional().describe('The address of a process that comes back.'),
      most: z.int().optional().describe('No process joins if there are that many.'),
      strict: z.boolean().optional().describe('A mistake if the first process is not there.'),
    }),
    join(world, { again, most, strict }) {
      if (strict && !world.alive(0)) throw new SetupError('the first one is missing');
      if (most === world.size) return null;
      if (again !== undefined) return { role: 'stub', name: null, host: null, boot: 'again', again: Number(again) };
      return { role: 'stub', name: most ? 'guest' : null, host: most ? 'inn' : null, boot: 'new' };
    },
    reboot: (_world, { incarnation }) => `after life ${incarnation}`,
    mayFail: (_world, address) => address > 0,
  },
  operations: {
    do: { description: 'Obeys.', arguments: what, make: told },
    poke: { description: 'Obeys, and is not judged.', arguments: what, make: told, step: true },
    idle: { description: 'Asks nothing.', arguments: what, make: () => null, issuable: ({ address }) => address > 0 },
    pick: { description: 'Draws.', arguments: what, make: (_, { index }) => told({ what: `save ${index(2)}` }) },
  },
  judge: {
    init: (world) => [`init ${world.size}`],
    observe: (judged, seen) => [
      ...judged,
      seen.kind === 'began'
        ? `began ${seen.record.id}`
        : inLine(seen.kind === 'changed' ? `changed ${seen.address}` : Object.values(seen)),
    ],
    watches: (_before, { last }) => last.startsWith('operation'),
    begins: ({ what }) => what !== 'quiet',
    verdict: (judged, atStart) => ({ verdict: 'correct', why: `saw ${atStart.length}, then ${judged.length}` }),
  },
  properties: { fine: { description: 'Always true.', check: () => null } },
}) as unknown as System;
