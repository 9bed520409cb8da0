/**
 * The simulator's API for the command, the dashboard, tests and benchmarks. Protocols import
 * `protocol.ts` instead. Import `scenario/load.ts`, `report/report.ts` and `trace/writer.ts`
 * directly: each loads packages that not every user needs.
 */

export { passOn, type Step, startOf, stepOf } from './contract/context.ts';
export type { FaultTally } from './engine/actions.ts';
export {
  CONTRACT_RULES,
  type ContractRule,
  type ContractViolation,
  formatContractViolation,
} from './engine/breakdown.ts';
export type { Checkpoint } from './engine/checkpoint.ts';
export { DROP_REASONS, type DropReason } from './engine/counters.ts';
export type { SimulationOptions } from './engine/engine.ts';
export type { Interval, ObservedViolation, PropertyMonitor } from './engine/monitors.ts';
export type { ObservedDrop, ObservedEvent, Observer } from './engine/observer.ts';
export type { Series } from './engine/series.ts';
export { Simulation, SimulationError } from './engine/simulation.ts';
export * from './protocol.ts';
export type * from './scenario/plan.ts';
export { type PlanParts, planOf } from './scenario/plan-of.ts';
