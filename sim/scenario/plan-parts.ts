import type { Participant } from '../contract/membership.ts';
import type { Traits } from '../contract/system.ts';
import type {
  ChurnPlan,
  Expectation,
  FaultRate,
  NetworkPlan,
  Plan,
  SupervisePlan,
  TimedAction,
  WorkloadPlan,
} from './plan.ts';

/** The fields of a plan that a program can set. */
export interface PlanParts {
  readonly variant?: string;
  /** Single traits that replace the variant's. */
  readonly traits?: Traits;
  /** As in a scenario's `config:` (`{ stabilize: '5s' }`). */
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly nodes?: number | null;
  readonly participants?: readonly Participant[];
  readonly seed?: string | number;
  /** Default: a minute. */
  readonly durationUs?: number;
  readonly network?: Partial<NetworkPlan>;
  readonly churn?: readonly Partial<ChurnPlan>[];
  readonly workload?: readonly (Pick<WorkloadPlan, 'operation' | 'arrivals'> & Partial<WorkloadPlan>)[];
  readonly actions?: readonly (Pick<TimedAction, 'action'> & Partial<TimedAction>)[];
  readonly faultRates?: readonly (Pick<FaultRate, 'action' | 'perSecond'> & Partial<FaultRate>)[];
  readonly processing?: Plan['processing'];
  readonly supervise?: readonly SupervisePlan[];
  readonly expect?: readonly Expectation[];
  readonly check?: Plan['check'];
  readonly strict?: boolean | undefined;
  readonly sampleUs?: number;
  readonly measureFromUs?: number;
  readonly measure?: Plan['measure'];
  readonly overdue?: Plan['overdue'];
  readonly errorBudget?: Plan['errorBudget'];
}
