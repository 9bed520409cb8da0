/** Selectors in a scenario, with checks for `rest`. */
import type { z } from 'zod';
import { expecting, refuse } from '../errors/expectation.ts';
import { ALL, hasRest, type Selector } from '../selector.ts';
import { zSelector, zSelectors } from './units.ts';

export const WITHOUT_REST = 'a selector without `rest`, which needs other sides';

/** Refuses `rest` if there are no other sides. */
export function refuseRest(selector: Selector | undefined, ctx: z.RefinementCtx, path: readonly string[] = []): void {
  if (selector === undefined || !hasRest(selector)) return;
  refuse(ctx, WITHOUT_REST, path, 'write all');
}

/** A selector without `rest`. */
export const zNodes = zSelector.transform((selector, ctx) => {
  refuseRest(selector, ctx);
  return selector;
});

/** The two ends of links, as keys of a map. */
export const ends = {
  between: zSelectors.max(2, expecting('two ends')).optional().describe('The two ends, for both directions.'),
  from: zSelector.optional().describe('The senders, for one direction only.'),
  to: zSelector.optional().describe('The receivers.'),
};

/** `between`, or `from` and `to`; one of these may be missing and is then `all`. */
export function resolveEnds({ between, from, to }: z.output<z.ZodObject<typeof ends>>, ctx: z.RefinementCtx) {
  if (between !== undefined && (from !== undefined || to !== undefined))
    refuse(ctx, '`between` (both ways), or `from` and `to` (one way)');
  else if (between === undefined && from === undefined && to === undefined)
    refuse(ctx, 'the ends of the links: `between`, or `from` and `to`');
  if (to === undefined) refuseRest(from, ctx, ['from']);
  if (from === undefined) refuseRest(to, ctx, ['to']);
  const [one, other] = between ?? [from ?? ALL, to ?? ALL];
  if (hasRest(one) && hasRest(other)) refuse(ctx, '`rest` at one end only');
  return { from: one, to: other, bothWays: between !== undefined };
}
