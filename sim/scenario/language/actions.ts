import { z } from 'zod';
import { mapValues } from '../../base/collections.ts';
import type { System } from '../../contract/system.ts';
import { FAULTS } from '../../faults/kinds.ts';
import { listClientOperations } from '../common-names.ts';
import { expecting } from '../errors/expectation.ts';
import { MAX_GROUP, MAX_JOINS } from './bounds.ts';
import { zNodes } from './selectors.ts';
import { expectingKind, withoutClashes } from './shapes.ts';
import { settings, zDuration, zPeriod, zRate } from './units.ts';

const scale = z
  .record(z.string(), z.int().min(0).max(MAX_GROUP))
  .refine((groups) => Object.keys(groups).length > 0, expecting('a group and its size, such as { commission1: 5 }'))
  .meta({ id: 'scale', description: 'Sets the size of groups of processes: { commission1: 5 }.' });

/** Actions at a time or with a rate: all faults, `join` and `scale`. */
function faultShape(system: System) {
  const own = withoutClashes(system.membership.joinArguments.shape, ['count'], `${system.name}: join`);
  const count = z.int().min(1).max(MAX_JOINS);
  const long = settings({ count: count.default(1).describe('The number of processes.'), ...own });
  const join = z
    .union([count, long], expecting(`the number of processes that join, at most ${MAX_JOINS}, or a map of arguments`))
    .meta({
      id: `${system.name}-join`,
      description: 'Processes join: their number, or a map with the arguments of the system.',
    });
  return { ...mapValues(FAULTS, ({ schema }) => schema), scale, join };
}

/** Operations in a script: `lookup: { node: 8, key: 54 }`. */
function operationShape(system: System): Record<string, z.ZodType> {
  const client = listClientOperations(system);
  return Object.fromEntries(
    client.map(([name, spec]) => {
      const own = withoutClashes(spec.arguments.shape, ['node'], `${system.name}: ${name}`);
      const node = zNodes.prefault('any').describe('The process that runs the operation; default: any.');
      return [name, settings({ node, ...own }).describe(spec.description)];
    }),
  );
}

const STEP = 'One step of the protocol at one node. The judge ignores it.';
const stepper = zNodes.describe('The process that takes the step.');

/**
 * `step: { node: 8, do: stabilize }`: `do` names an operation that is a single step. Instead, a
 * system may have one such operation called `step`, with its own arguments.
 */
function stepSchema(system: System): z.ZodType | null {
  const { step, ...others } = system.operations;
  const steps = Object.entries(others).filter(([, spec]) => spec.step === true);
  const names = steps.map(([name]) => name);
  if (step !== undefined) {
    if (names.length > 0)
      throw new Error(`${system.name} has the operation "step", so ${names.join(', ')} cannot be steps too`);
    const own = withoutClashes(step.arguments.shape, ['node'], `${system.name}: step`);
    return settings({ node: stepper, ...own }).describe(STEP);
  }
  const [first, ...more] = steps.map(([name, spec]) => {
    const own = withoutClashes(spec.arguments.shape, ['node', 'do'], `${system.name}: ${name}`);
    return settings({ do: z.literal(name).describe(spec.description), node: stepper, ...own });
  });
  if (first === undefined) return null;
  return z
    .discriminatedUnion('do', [first, ...more], expectingKind('a map with `node` and `do`', names))
    .describe(STEP);
}

const whenShape = {
  at: zDuration.optional().describe('The virtual time, from the start of the run.'),
  'after-event': z
    .int()
    .min(1)
    .optional()
    .describe('Right after event number n of the run; with `at`, not before that time. Saved injections use it.'),
  'keep-time': z
    .boolean()
    .optional()
    .describe('With `after-event` and `at`: it happens at that time, even if the events have other numbers.'),
};

const rateShape = {
  rate: zRate.optional().describe('At random times (Poisson) with this rate, in place of `at`.'),
  every: zPeriod
    .optional()
    .describe('Regularly with this period, in place of `at`: first at `from`, or after one period.'),
  from: zDuration.optional().describe('When `rate` or `every` begins; default: the start of the run.'),
  until: zDuration.optional().describe('When `rate` or `every` ends; default: the end of the run.'),
};

/** The keys of an entry that set the time, not the action. */
export const WHEN_KEYS: readonly string[] = [...Object.keys(whenShape), ...Object.keys(rateShape)];

/** Entries of `faults:` (with a time or rate), of `script:` (with a time), and of `play.buttons`. */
export function timetableEntries(system: System) {
  const faults = faultShape(system);
  const step = stepSchema(system);
  const operations = operationShape(system);
  // Only faults repeat, so an operation may be called `every`.
  const timeKeys = WHEN_KEYS.filter((key) => key !== 'every');
  withoutClashes(operations, [...Object.keys(faults), ...timeKeys, 'step'], system.name, 'an operation');
  const actions = { ...faults, ...(step && { step }), ...operations };
  return {
    fault: entrySchema(`${system.name}-fault`, { ...whenShape, ...rateShape }, faults),
    action: entrySchema(`${system.name}-action`, whenShape, actions),
    button: entrySchema(`${system.name}-button`, {}, actions),
  };
}

/**
 * An entry with exactly one action, and keys for its time. It is no union of the actions, which would
 * only tell the user that no form matched.
 */
function entrySchema(
  id: string,
  when: Readonly<Record<string, z.ZodType>>,
  actions: Readonly<Record<string, z.ZodType>>,
) {
  const names = Object.keys(actions);
  return settings({ ...when, ...mapValues(actions, (schema) => schema.optional()) })
    .refine(
      (entry) => names.filter((name) => Object.hasOwn(entry, name)).length === 1,
      expecting(`exactly one of: ${names.join(', ')}`),
    )
    .meta({ id, oneOf: names.map((name) => ({ required: [name] })) });
}
