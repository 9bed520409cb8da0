/** `participants:`: who takes part, by name. */
import { z } from 'zod';
import type { System } from '../../contract/system.ts';
import { expecting } from '../errors/expectation.ts';
import { MAX_NODES } from './bounds.ts';
import { expectingKind, withoutClashes } from './shapes.ts';
import { isName, NAME_EXPECTED, settings } from './units.ts';

/** The keys that all roles have. */
const shared = {
  host: z
    .string()
    .refine(isName, expecting(NAME_EXPECTED))
    .optional()
    .describe('Its host. Several participants can share one. Default: a host of its own.'),
  count: z
    .int()
    .min(1)
    .max(MAX_NODES)
    .optional()
    .describe('Makes a group: `peers: { count: 20 }` is peers-1, peers-2, … with the same keys.'),
};

/** One participant, or a group. The other keys are those of its role. */
export interface ParticipantSettings extends Readonly<Record<string, unknown>> {
  readonly role: string;
  readonly host?: string | undefined;
  readonly count?: number | undefined;
}

/** By name. */
export type ParticipantsSettings = Readonly<Record<string, ParticipantSettings>>;

/** The schema of `participants:`; null if the system's scenarios cannot name participants. */
export function participants(system: System): z.ZodType<ParticipantsSettings> | null {
  const roles = Object.entries(system.membership.participants ?? {});
  const [first, ...others] = roles.map(([role, own], index) => {
    const named = z.literal(role).describe(system.roles[role].description);
    return settings({
      role: index === 0 ? named.optional() : named,
      ...shared,
      ...withoutClashes(own.shape, ['role', ...Object.keys(shared)], `${system.name}: a ${role}`, 'a key'),
    });
  });
  if (first === undefined) return null;
  const names = roles.map(([role]) => role);
  const one = z.discriminatedUnion(
    'role',
    [first, ...others],
    expectingKind("a map with the participant's keys", names),
  );
  const empty = z.null().transform(() => ({}));
  const participant = z
    .union([one, empty.pipe(one)])
    .transform((given): ParticipantSettings => ({ ...given, role: (given.role as string | undefined) ?? names[0] }));
  return z
    .record(z.string(), participant)
    .refine((all) => Object.keys(all).length > 0, expecting('at least one participant'))
    .meta({
      id: `${system.name}-participants`,
      description:
        'Who takes part, by name, in place of `nodes`. If a role has no participant here, `config` decides about it.',
    });
}
