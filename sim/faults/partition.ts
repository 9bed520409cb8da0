import { z } from 'zod';
import { expecting } from '../scenario/errors/expectation.ts';
import { durationText } from '../scenario/language/quantities.ts';
import { settings, zSelectors } from '../scenario/language/units.ts';
import { hasRest, type Selector, selectorEntry, selectorText } from '../scenario/selector.ts';
import { defineFault } from './fault.ts';
import { answers, duration, FOR, forText, withoutDefaults } from './parts.ts';

const parts = {
  for: duration,
  'one-way': z.boolean().default(false).describe('Block only messages from the first side to the others.'),
  answers,
};
const defaults = settings(parts).parse({});
const long = settings({
  between: zSelectors.describe('The sides; `rest` means all nodes that no other side names.'),
  ...parts,
});

/** Processes on no side are not affected. */
export const partition = defineFault({
  schema: z
    .union(
      [zSelectors.transform((between) => ({ ...defaults, between })), long],
      expecting("the sides, such as ['0-9', rest], or a map with `between`"),
    )
    .refine(({ between }) => between.filter(hasRest).length <= 1, expecting('`rest` on one side only'))
    .transform(({ between, 'one-way': oneWay, answers, for: forUs }) => {
      const sides: readonly Selector[] = between;
      return { sides, oneWay, answers, forUs };
    })
    .meta({ id: 'partition', description: 'No message passes between the sides, except within a shared host.' }),
  label: ({ sides, oneWay, forUs }) =>
    `partition ${sides.map(selectorText).join(oneWay ? ' towards ' : ' from ')}${forText(forUs)}`,
  entry({ sides, oneWay, answers, forUs }) {
    const rest = withoutDefaults({
      for: forUs && durationText(forUs),
      answers: answers && 'unreachable',
      'one-way': oneWay,
    });
    const between = sides.map(selectorEntry);
    return Object.keys(rest).length === 0 ? between : { between, ...rest };
  },
  duration: FOR,
  endedBy: 'heal',
  outage: 'cut',
  inject({ sides: selectors, oneWay, answers, forUs }, run) {
    const sides = run.sides(selectors, true);
    const empty = sides.findIndex(({ addresses, newcomers }) => addresses.size === 0 && !newcomers);
    if (empty >= 0) run.impossible(`side ${empty + 1} of the partition matches no process`);
    return run.cut({ sides, oneWay, answers }, forUs, 'no message tried to cross it');
  },
  keeps: ['between', 'one-way'],
});
