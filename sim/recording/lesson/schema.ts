/** The schemas for the lesson parts of a recording. `sim/recording/schema.ts` has the rest. */
import { z } from 'zod';
import { didYouMean } from '../../scenario/errors/problem.ts';
import { type Choices, HIDDEN_PARTS, LETTERS } from '../recording.ts';
import type { LessonDetails } from './course.ts';
import { zName, zTime } from './figures.ts';
import { ANSWER_KINDS, type TypedAnswer } from './typed-answer.ts';

/** YAML reads `52` as a number, and people do not expect that. */
const text = z.union([z.string().min(1), z.number().transform(String)], { error: 'expected a text' });
const positive = z.int().min(1);
const overrides = z.array(z.string());

/** What is wrong with the choices of a question. An issue of `zChoices` has it in `params.rule`. */
export type ChoiceRule = 'text' | 'reason' | 'one right' | 'different';

const violates = (rule: ChoiceRule, error: string) => ({ error, params: { rule } });

const peerChoices = z
  .strictObject({ peers: z.array(zName).min(2).max(LETTERS.length), right: zName })
  .refine(({ peers, right }) => peers.includes(right), violates('one right', 'expected `right` to be one of `peers`'));

const choice = z
  .strictObject({
    text: text.optional(),
    peer: text.optional(),
    right: z.boolean().optional(),
    because: text.optional(),
  })
  .refine(
    ({ text, peer }) => (text === undefined) !== (peer === undefined),
    violates('text', 'expected either `text`, or `peer` with the name of a process'),
  )
  .refine(
    ({ right, because }) => right === true || because !== undefined,
    violates('reason', 'expected `because`, the reason why this choice is wrong, or `right: true`'),
  );

const isUnique = (list: readonly unknown[]) => new Set(list).size === list.length;

const choiceList = z
  .array(choice)
  .min(2, { error: 'expected at least two choices' })
  .max(LETTERS.length, { error: `expected at most ${LETTERS.length} choices` })
  .refine(
    (all) => all.filter(({ right }) => right).length === 1,
    violates('one right', 'expected exactly one choice with `right: true`'),
  )
  .refine(
    (all) => isUnique(all.map(({ text, peer }) => text ?? peer)),
    violates('different', 'expected different choices'),
  );

/** Not a union, whose issues would not say what is wrong with the intended form. */
export const zChoices = z.unknown().transform((given, context): Choices => {
  const parsed = (Array.isArray(given) ? choiceList : peerChoices).safeParse(given, ISSUE_TEXTS);
  if (parsed.success) return parsed.data;
  for (const issue of parsed.error.issues) context.addIssue({ code: 'custom', ...forwardIssue(issue) });
  return z.NEVER;
});

/** For `safeParse`. As in a scenario, an unknown key gets the nearest known one. Zod's own text lists all unknown keys. */
export const ISSUE_TEXTS: z.core.ParseContext<z.core.$ZodIssue> = {
  error(issue) {
    if (issue.code === 'invalid_type' && issue.expected === 'string' && issue.input === null)
      return 'it is empty; write its text after the colon';
    if (issue.code !== 'unrecognized_keys' || !(issue.inst instanceof z.ZodObject)) return undefined;
    const [[key], known] = [issue.keys, Object.keys(issue.inst.shape)];
    return `unknown key "${key}"; ${didYouMean(key, known) ?? `expected one of: ${known.join(', ')}`}`;
  },
};

/**
 * Forwards an issue to an outer schema. `params` keeps an unknown key, so that the error can point
 * at it.
 */
export function forwardIssue(issue: z.core.$ZodIssue) {
  const given = issue.code === 'custom' ? issue.params?.key : undefined;
  const key: unknown = issue.code === 'unrecognized_keys' ? issue.keys[0] : given;
  return { message: issue.message, path: issue.path, params: { ...(issue.code === 'custom' && issue.params), key } };
}

const MAX_DRAWN = 64;

const range = z
  .strictObject({ min: z.int().min(0), max: z.int(), count: positive.max(MAX_DRAWN).optional() })
  .refine(({ min, max, count = 1 }) => max - min + 1 >= count, { error: 'expected a range with enough numbers' });

const draws = z
  .record(
    z.string().regex(/^[a-z]\w*$/i),
    z.union([range, z.strictObject({ among: z.string() })], { error: 'expected { min, max, count } or { among }' }),
  )
  .superRefine((all, context) => {
    const names = Object.keys(all);
    for (const [index, draw] of Object.values(all).entries())
      if ('among' in draw && !names.slice(0, index).includes(draw.among))
        context.addIssue({ code: 'custom', path: [names[index]], message: 'expected the name of an earlier draw' });
  });

export const zAnswer: z.ZodType<TypedAnswer> = z
  .strictObject({
    kind: z.enum(ANSWER_KINDS),
    draw: draws.default({}),
    scenario: z.string().min(1, { error: 'expected the text of a scenario' }),
    result: z.union([z.string().transform((path) => [path]), z.array(z.string())]).optional(),
    metric: z.string().optional(),
    because: text.optional(),
    set: overrides.optional(),
  })
  .refine(({ result, metric }) => (result === undefined) !== (metric === undefined), {
    error: 'expected either `result` or `metric`',
  });

export const zHide = z.array(z.enum(HIDDEN_PARTS));

const value = z.union([z.string(), z.number(), z.boolean()], { error: 'expected a string, a number, true or false' });

const setting = z
  .strictObject({
    key: z.string().regex(/^[^=]+$/, { error: 'expected a path in the scenario, such as config.stabilize' }),
    label: text.optional(),
    values: z
      .array(value)
      .min(2, { error: 'expected at least two values' })
      .refine(isUnique, { error: 'expected different values' }),
    given: value.optional(),
  })
  .refine(({ values, given }) => given === undefined || values.includes(given), {
    error: 'expected one of `values`',
    path: ['given'],
  });

const MAX_SEEDS = 20;

const exercise = z.strictObject({
  task: text,
  change: z
    .array(setting)
    .min(1, { error: 'expected at least one key' })
    .max(LETTERS.length, { error: `expected at most ${LETTERS.length} keys` })
    .refine((all) => isUnique(all.map(({ key }) => key)), { error: 'expected different keys' }),
  atMost: positive.optional(),
  seeds: z.array(z.int().min(0)).min(1).max(MAX_SEEDS).default([1, 2, 3, 4, 5]),
  hint: text.optional(),
  solved: text.optional(),
  scenario: z.string().optional(),
  at: zTime.optional(),
  set: overrides.optional(),
});

const name = z.string().regex(/^[\p{L}\p{N}_][\p{L}\p{N}_ .-]*$/u, {
  error: 'expected the name of a lesson in the same folder, without ".recording"',
});

export const zDetails: z.ZodType<LessonDetails> = z.strictObject({
  title: text.optional(),
  topic: text.optional(),
  number: positive.optional(),
  part: positive.optional(),
  minutes: positive.optional(),
  autoplay: z.boolean().optional(),
  next: z.strictObject({ name, title: text }).optional(),
  exercise: exercise.optional(),
});
