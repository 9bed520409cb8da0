/** The schema of study files. `factors.ts` reads the content of `vary:`. */
import { z } from 'zod';
import { expecting } from '../../sim/scenario/errors/expectation.ts';
import { measure } from '../../sim/scenario/language/measures.ts';
import { settings, zDuration, zProbability } from '../../sim/scenario/language/units.ts';

const count = (min: number) => z.int().min(min).max(100_000);
const names = z
  .union([z.string(), z.array(z.string()).min(1)])
  .transform((metrics): z.output<typeof measure> => ({ metrics }));
const axisScale = z.enum(['linear', 'log'], expecting('linear or log'));
const edits = z.record(z.string(), z.unknown(), expecting('settings of the scenario, such as { nodes: 64 }'));

const file = z.string().min(1);
const editedFile = settings({
  file: file.describe('A path from this file, or a name.'),
  set: edits.prefault({}).describe('Overrides of this scenario only.'),
});
const SCENARIOS_ERROR = expecting('a scenario, a list of them, or a map from labels to scenarios');
const scenarios = z.union(
  [
    file,
    z.array(file).min(1),
    z
      .record(z.string(), z.union([file, editedFile], expecting('a scenario, or { file, set }')))
      .refine((all) => Object.keys(all).length > 0, SCENARIOS_ERROR),
  ],
  SCENARIOS_ERROR,
);

const REPEAT_EXPECTED = 'a number of runs, or { until: 5%, at least: 10, at most: 50 }';

const repeat = z
  .union(
    [
      count(1),
      settings({
        until: zProbability.describe('The half-width of each 95 % confidence interval, as a share of the mean.'),
        'at least': count(2).default(10).describe('The minimum number of runs of each cell.'),
        'at most': count(2).default(50).describe('The maximum number of runs of each cell.'),
      }).refine(
        (bounds) => bounds['at least'] <= bounds['at most'],
        expecting('`at least` not greater than `at most`'),
      ),
    ],
    expecting(REPEAT_EXPECTED),
  )
  .transform((value) =>
    typeof value === 'number'
      ? { atLeast: value, atMost: value, within: null }
      : { atLeast: value['at least'], atMost: value['at most'], within: value.until },
  );

const DESIGN_EXPECTED = 'grid, { random: 50 } or { latin hypercube: 50 }';

const design = z
  .union(
    [
      z.literal('grid').transform(() => ({ kind: 'grid' }) as const),
      settings({ random: count(1) }).transform(({ random }) => ({ kind: 'random', cells: random }) as const),
      settings({ 'latin hypercube': count(1) }).transform(
        (cells) => ({ kind: 'latin hypercube', cells: cells['latin hypercube'] }) as const,
      ),
    ],
    expecting(DESIGN_EXPECTED),
  )
  .describe('The experimental design: full factorial (grid), or this many random or Latin hypercube samples.');

export type Design = z.output<typeof design>;

const published = z
  .array(z.array(z.unknown(), expecting('a row of the table, as a list')).min(1), expecting('the rows of a table'))
  .min(2);

export const studySchema = settings({
  study: z.string().min(1).describe('The research question.'),
  source: z.string().min(1).optional().describe('Where the published values come from.'),
  published: published.default([[]]).describe('Published values to compare with, as a table.'),
  scenario: scenarios.describe('The scenario: a path from this file, or a name. Several are one more factor.'),
  set: edits.prefault({}).describe('Overrides of the scenario, for all runs.'),
  vary: z
    .record(z.string(), z.unknown(), expecting('a map from a factor to its levels'))
    .prefault({})
    .describe('The factors and their levels. Each combination is a cell; default: none, so there is one cell.'),
  design: design.prefault('grid'),
  repeat: repeat.prefault(10).describe('The number of runs of each cell, with the seeds 1, 2, 3, …'),
  'warm-up': zDuration
    .optional()
    .describe("The warm-up, which is not measured; default: the scenario's `measure: { from }`."),
  measure: z
    .union([names, measure], expecting('a measure, a list of them, or { metrics, from, until, every }'))
    .prefault({})
    .describe('Metrics of the report; default: latency and correct results of the workload.'),
  plot: settings({
    x: z.string().optional().describe('The factor on the horizontal axis; default: the first.'),
    y: z.string().optional().describe('The measure on the vertical axis; default: the first.'),
    lines: z.string().optional().describe('The factor with a line for each level; default: the second.'),
    scale: z
      .union(
        [
          axisScale.transform((y) => ({ x: 'linear' as const, y })),
          settings({
            x: axisScale.default('linear').describe('The scale of the horizontal axes.'),
            y: axisScale.default('linear').describe('The scale of the vertical axes.'),
          }),
        ],
        expecting('linear, log, or a scale for each axis, such as { x: log, y: linear }'),
      )
      .prefault('linear')
      .describe('The scale of the vertical axes, or of each axis.'),
  }).prefault({}),
});

export type StudySettings = z.output<typeof studySchema>;
