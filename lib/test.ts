/**
 * `peerscope/test`: runs a system inside your tests, with Vitest or with Node's own test runner.
 * `simulate` gives one run to inspect. `fuzz` is a property-based test: it tries many runs with
 * random faults, and shrinks the first counterexample.
 *
 * @module
 */
export type { MemoryObservation } from '../sim/contract/world.ts';
export type { Check, Checks, CheckWithMemory } from './test/checks.ts';
export { type FuzzInput, type FuzzOptions, fuzz } from './test/fuzz.ts';
export type { Named, Names } from './test/names.ts';
export type {
  Duration,
  FaultEntry,
  Network,
  Scenario,
  ScenarioInput,
  ScriptEntry,
  SettingsOf,
} from './test/scenario.ts';
export { Run, simulate } from './test/simulate.ts';
export type { Load, Variations } from './test/variations.ts';
