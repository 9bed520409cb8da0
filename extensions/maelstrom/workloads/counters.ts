/** Eventually consistent counters. Only final reads are checked, since others may be stale. */
import { z } from 'zod';
import type { Random } from '../../../sim/protocol.ts';
import { anomalyOf, type Checker, historyRule, isFinalRead, isSettled, nodeOf, okBody, type Rule } from '../history.ts';
import type { ServiceState } from '../services/service.ts';
import type { Config } from '../settings.ts';
import { FINAL_READ, INTEGER, plainRead, type Workload } from './workload.ts';

/** Maelstrom drops the negative adds of the pn-counter, so a third of the requests are adds. */
export const gCounter = counterWorkload('An eventually consistent counter that only grows.', 1 / 3, (random) =>
  random.int(5),
);

export const pnCounter = counterWorkload(
  'An eventually consistent counter that goes up and down.',
  1 / 2,
  (random) => random.int(10) - 5,
);

function counterWorkload(description: string, addShare: number, drawDelta: (random: Random) => number): Workload {
  return {
    description,
    operations: {
      add: {
        description: 'Adds to the counter.',
        share: addShare,
        fields: { delta: z.int().min(-1000).max(1000).describe('The amount.') },
        response: {},
        draw: ({ random }) => ({ delta: drawDelta(random) }),
      },
      read: plainRead({ value: INTEGER }, 1 - addShare),
    },
    finalReads: FINAL_READ,
    rules: {
      'correct sum': withStalenessHint(
        historyRule(
          'The final read of each node is the sum of all acknowledged adds, and of any whose result is unknown.',
          findWrongSum,
        ),
      ),
    },
  };
}

const STALENESS_HINT = 'hint: seq-kv may answer from an old version, unless the request changes a value';

/** A stale read of seq-kv is the usual cause of a wrong sum. */
function withStalenessHint(rule: Rule): Rule {
  return {
    ...rule,
    check(world, judged) {
      const violation = rule.check(world, judged);
      if (violation === null) return null;
      const store = world.named('seq-kv')?.state as unknown as ServiceState;
      return store.requests === 0 ? violation : { ...violation, message: `${violation.message}\n${STALENESS_HINT}` };
    },
  };
}

function findWrongSum(config: Config): Checker {
  let certain = 0;
  /** The deltas that may or may not count, by the id of their request. */
  const optional = new Map<number, number>();
  return {
    begin({ id, operation }) {
      if (operation.kind === 'add') optional.set(id, operation.delta as number);
    },
    end(request) {
      const { id, outcome } = request;
      if (isSettled(request, config)) certain += optional.get(id) ?? 0;
      if (isSettled(request, config) || outcome?.kind === 'refused') optional.delete(id);
      const value = okBody(request, 'read')?.value as number | undefined;
      if (!isFinalRead(request) || value === undefined) return null;
      const sums = [...possibleSums(certain, optional.values())].sort((a, b) => a - b);
      if (sums.includes(value)) return null;
      const unknown = sums.length === 1 ? '' : ` (${sums[0]} to ${sums.at(-1)} with adds whose result is unknown)`;
      const message = `the final read of ${nodeOf(request)} is not the sum of the adds (found ${value}, expected ${certain})${unknown}`;
      return anomalyOf(message, request);
    },
  };
}

function possibleSums(certain: number, deltas: Iterable<number>): ReadonlySet<number> {
  const sums = new Set([certain]);
  for (const delta of deltas) for (const sum of [...sums]) sums.add(sum + delta);
  return sums;
}
