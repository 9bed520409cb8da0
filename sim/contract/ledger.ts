/**
 * What the ledger and a system agree on. Each judge rates its system by what that system promises, so its
 * verdicts cannot compare systems. In a scenario with `publishFile`, one ledger therefore rates the
 * publications and the requests for these files; see `sim/engine/judge/ledger.ts`.
 */

import { mapValues, memoize } from '../base/collections.ts';
import type { MetricSpec } from './define-system.ts';
import type { Judge } from './judge.ts';
import { DEFAULT_OVERDUE_US } from './progress.ts';
import type { Address, OperationId, ProtocolTypes } from './protocol-types.ts';
import { isTested, markTested } from './strictness.ts';
import type { System } from './system.ts';
import type { OperationRecord, World } from './world.ts';

/** One version of a file. */
export interface Publication<P extends ProtocolTypes> {
  readonly id: OperationId;
  readonly publisher: Address;
  readonly startUs: number;
  /** When it was acknowledged, and with what. Null without an acknowledgement: it may take effect at any time. */
  readonly stored: { readonly us: number; readonly outcome: P['Outcome'] } | null;
}

/** What a client was told, whether or not that is true. */
export type Answer<P extends ProtocolTypes> =
  /** `incomplete`: the file was not found, and the system admits that it has not searched everywhere. */
  | { readonly kind: 'stored' | 'notFound' | 'incomplete' | 'error' }
  /** These peers have the file. */
  | { readonly kind: 'holders'; readonly holders: readonly Address[] }
  /** The file itself. */
  | { readonly kind: 'content'; isFrom(publication: Publication<P>): boolean };

/** How a system publishes files. */
export interface Publishing<P extends ProtocolTypes> {
  /** The operation that publishes a file. It takes the same argument as the common request. */
  readonly operation: string;
  /** Its further arguments, with which it accepts both a new name and a known one. */
  arguments?(config: P['Config']): Readonly<Record<string, unknown>>;
  /** The operations that remove a file. The ledger would not know of that. */
  readonly removals?: readonly string[];
  /** Translates the outcome of a publication or a request. */
  read(outcome: P['Outcome'], file: string, world: World<P>): Answer<P>;
}

type Verdicts = Judge<ProtocolTypes, unknown>['verdicts'];

export const LEDGER_VERDICTS = {
  correct: { good: true, description: 'The result was correct at some moment during the operation.' },
  denied: {
    good: false,
    description: '"No such file", although its publication was acknowledged before the request began.',
  },
  misdirected: {
    good: false,
    description: 'The result names only peers that are down, or that the client cannot reach.',
  },
  superseded: { good: false, description: 'The result leads to a version that was replaced before the request began.' },
  unpublished: { good: false, description: 'The result leads to something that was not published under this name.' },
  gone: {
    good: false,
    noResult: true,
    description: 'The file was not found while its publisher was down. Not all systems promise copies.',
  },
  inconclusive: {
    good: false,
    noResult: true,
    description: 'The file was not found, and the system admitted that its search was incomplete.',
  },
  error: { good: false, noResult: true, description: 'The system reported a failure, or refused the operation.' },
  late: { good: false, noResult: true, description: 'The response came after the `overdue` bound.' },
} as const satisfies Verdicts;

export type LedgerVerdict = keyof typeof LEDGER_VERDICTS;

/** The `why` of a correct "no such file". Such a result does not show that the system can serve files. */
export const NOT_STORED = 'no publication of the file had been acknowledged';

/** The names of the metrics that are the same in all systems, by the class of requests that each counts. */
export const LEDGER_METRICS = {
  correct: 'requests correct',
  wrong: 'requests wrong',
  noResult: 'requests without a result',
} as const;

export const isLedgerMetric = (name: string) => Object.values<string>(LEDGER_METRICS).includes(name);

/** The two operations that the ledger rates; none for a system that cannot publish files. */
export function listLedgerOperations<P extends ProtocolTypes>({
  commonNames,
  publishing,
}: Pick<System<P>, 'commonNames' | 'publishing'>): readonly string[] {
  return commonNames === undefined || publishing === undefined ? [] : [commonNames.request, publishing.operation];
}

/** For the `metrics` of a system. @param own the verdicts of its judge, which rates requests for other files. */
export function defineLedgerMetrics<P extends ProtocolTypes, J>(operations: readonly string[], own: Verdicts = {}) {
  const verdicts: Verdicts = { ...own, ...LEDGER_VERDICTS };
  const classify = ({ judgement }: OperationRecord) => {
    const definition = verdicts[judgement?.verdict ?? ''];
    if (definition?.good) return 'correct';
    return definition === undefined || definition.noResult ? 'noResult' : 'wrong';
  };
  const endings = { correct: 'a correct result', wrong: 'a wrong result', noResult: 'no result' };
  const entries = (['correct', 'wrong', 'noResult'] as const).map((name) => {
    const metric: MetricSpec<P, J> = {
      unit: 'ratio',
      description: `With \`publishFile\`: the share of the publications and requests for files that had ${endings[name]}.`,
      perRequest: {
        operations,
        unanswered: Number(name === 'noResult'),
        value: (record) => Number(classify(record) === name),
      },
    };
    return [LEDGER_METRICS[name], metric] as const;
  });
  return operations.length === 0 ? {} : Object.fromEntries(entries);
}

export const hasLedger = (system: Pick<System, 'withoutLedger'>) => system.withoutLedger !== undefined;

/**
 * The system as a plan with `publishFile` has it. It declares the verdicts of the ledger, and its clients
 * wait as long as those of all other systems. Its own code goes on seeing its own verdicts.
 */
export const withLedger = memoize((system: System): System => {
  const { judge, explain } = system;
  const { observeResult, allowsUnderLoss } = judge;
  const rated = listLedgerOperations(system);
  const isOwnFailure = (record: OperationRecord) => !judge.verdicts[toOwn(record).judgement?.verdict ?? '']?.good;
  const derived: System = {
    ...system,
    withoutLedger: system,
    operations: mapValues(system.operations, (spec, name) =>
      rated.includes(name) ? { ...spec, overdueUs: DEFAULT_OVERDUE_US } : spec,
    ),
    judge: {
      ...judge,
      verdicts: { ...LEDGER_VERDICTS, ...judge.verdicts },
      ...(observeResult && { observeResult: (state, record, world) => observeResult(state, toOwn(record), world) }),
      ...(allowsUnderLoss && {
        allowsUnderLoss: (state, record, world) => allowsUnderLoss(state, toOwn(record), world),
      }),
    },
    ...(explain && {
      explain: (record, world, state) => (isOwnFailure(record) ? explain(toOwn(record), world, state) : null),
    }),
  };
  return isTested(system) ? markTested(derived) : derived;
});

function toOwn(record: OperationRecord): OperationRecord {
  return record.judgement?.own === undefined ? record : { ...record, judgement: record.judgement.own };
}
