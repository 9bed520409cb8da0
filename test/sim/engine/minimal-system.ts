import {
  defineSystem,
  type Machine,
  type ProcessSpec,
  type ProtocolTypes,
  type System,
  settings,
  type World,
} from '../../../sim/protocol.ts';

/** What a small system of a test is made of: roles, who is there, and what can be asked; the rest is nothing special. */
export interface Parts<P extends ProtocolTypes> {
  readonly name: string;
  // biome-ignore lint/suspicious/noExplicitAny: roles have different types, as in the contract
  readonly roles: Readonly<Record<string, Machine<any>>>;
  readonly config: P['Config'];
  readonly processes: readonly ProcessSpec<P>[];
  readonly operations?: Readonly<Record<string, P['Operation']>>;
  readonly judge?: Partial<System<P, readonly unknown[]>['judge']>;
}

/** A system of which a test wants one run; its judge keeps the notes, with their times and processes. */
export function systemOf<P extends ProtocolTypes>(parts: Parts<P>): System<P, readonly unknown[]> {
  return defineSystem<P, readonly unknown[], unknown, unknown>({
    name: parts.name,
    configure: () => parts.config,
    roles: parts.roles,
    membership: { populate: () => parts.processes, joinArguments: settings({}), join: () => null },
    operations: Object.fromEntries(
      Object.entries(parts.operations ?? {}).map(([name, operation]) => [
        name,
        { description: name, arguments: settings({}), make: () => operation },
      ]),
    ),
    judge: {
      init: () => [],
      observe: (judged, seen, world: World<P>) =>
        seen.kind === 'noted'
          ? [...judged, { atUs: world.nowUs, address: seen.address, note: seen.note } satisfies Noted<P>]
          : judged,
      ...parts.judge,
    },
  });
}

export interface Noted<P extends ProtocolTypes> {
  readonly atUs: number;
  readonly address: number;
  readonly note: P['Note'];
}

/** A process of that role on a host of its own. */
export function one<P extends ProtocolTypes>(role: string, boot: P['Boot']): ProcessSpec<P> {
  return { role, name: null, host: null, boot };
}
