/** `play:`, the buttons, controls and challenges that the UIs offer. It has no effect on the run. */
import { z } from 'zod';
import type { System } from '../../contract/system.ts';
import { expecting } from '../errors/expectation.ts';
import type { expectEntry } from './expect.ts';
import { oneOrMore } from './shapes.ts';
import { settings } from './units.ts';

const scalar = z.union([z.string(), z.number(), z.boolean()], expecting('a string, a number, true or false'));

const labelled = settings({
  label: scalar.describe('What the reader sees.'),
  set: z
    .record(z.string(), z.unknown())
    .describe('Paths as in `--set`, each with its value: { config.replicas: 3, config.successors: 2 }.'),
});

const control = settings({
  set: oneOrMore(z.string(), 'a path such as config.stabilize')
    .optional()
    .describe('The settings that get the value, as paths of `--set`.'),
  values: z
    .array(z.union([scalar, labelled], expecting('a value, or a map with `label` and `set`')))
    .min(2, expecting('at least two values'))
    .describe('The positions of the control, from left to right.'),
}).meta({ id: 'control', description: 'A control that changes one or more settings.' });

const positions = z.record(z.string(), scalar);

/**
 * @param expectation the schema of an entry of `expect:`.
 * @param button the schema of an entry of `script:` without its time.
 */
export function play({ name }: System, expectation: ReturnType<typeof expectEntry>, button: z.ZodType) {
  const challenge = settings({
    task: z.string().min(1).describe('What the reader should do, in a sentence or two.'),
    start: positions.default({}).describe('Controls that begin at another value than in the scenario.'),
    move: oneOrMore(z.string(), 'the name of a control')
      .optional()
      .describe('The controls that the reader may move; default: all.'),
    goal: oneOrMore(expectation, 'a property or metric with its expectation').describe(
      'Expectations, as in `expect`. The challenge is solved if all of them hold.',
    ),
    solution: positions.describe('The controls to move from the start, each with its value.'),
  });
  return settings({
    buttons: z
      .record(z.string(), button)
      .default({})
      .describe('Buttons, by their labels. Each injects an action now, written as in `script` without a time.'),
    menu: z
      .record(z.string(), z.string())
      .default({})
      .describe('Names of operations, by their labels. A click on a process offers them, beside its faults.'),
    controls: z
      .record(z.string(), control)
      .refine((controls) => Object.keys(controls).length > 0, expecting('at least one control'))
      .optional()
      .describe('The controls, by the names that the reader sees.'),
    show: z
      .array(z.string())
      .default([])
      .describe('Metrics to show beside the share of correct results, with the names that studies use.'),
    challenges: z
      .record(z.string(), challenge)
      .default({})
      .describe('Tasks that the reader solves with the controls, by their titles.'),
  }).meta({
    id: `${name}-play`,
    description: 'Buttons, controls and challenges for the UIs. They do not change the run.',
  });
}

export type PlaySettings = z.output<ReturnType<typeof play>>;
