/** Everything in `sim/` that protocols may import: the contract and some pure helpers. */
export * from './check/linearizability.ts';
export * from './check/linearizable.ts';
export type * from './check/model.ts';
export * from './contract/define-system.ts';
export type * from './contract/effect.ts';
export type * from './contract/input.ts';
export * from './contract/machine.ts';
export * from './contract/messages.ts';
export * from './contract/protocol-types.ts';
export * from './contract/scene.ts';
export * from './contract/system.ts';
export type { Finding, Violation } from './contract/violation.ts';
export type * from './contract/world.ts';
export type { Distribution } from './random/distributions.ts';
export type { Random } from './random/random.ts';
export { counted, formatNumber } from './report/format.ts';
export * from './scenario/units.ts';
export * from './time.ts';
