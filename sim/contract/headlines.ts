/** How a built-in system speaks in a headline: in plain sentences, without the names of its properties. */
import type { Address, ProtocolTypes } from './protocol-types.ts';
import type { Violation } from './violation.ts';
import type { World } from './world.ts';

/** @internal All texts are clauses, without a capital letter or a full stop. */
export interface Headlines<P extends ProtocolTypes = ProtocolTypes, J = unknown> {
  /** For each property. Those of `inOrder` also say what is restored. */
  readonly properties: Readonly<Record<string, PropertyClauses<P, J>>>;
  /** What the sides of a partition have become. Null if there is nothing to say. */
  describeSides?(sides: readonly NetworkSide[], world: World<P>, judgeState: J): string | null;
}

export interface PropertyClauses<P extends ProtocolTypes, J> {
  /** What is so once the property holds again. */
  readonly restored?: string;
  /** In place of `restored`, if that must name a process. */
  describeRestored?(world: World<P>, judgeState: J): string;
  /** What is wrong while it is false. Default: the message of its violation, which must then be a clause that dumps no state. */
  describeDamage?(violation: Violation, world: World<P>, judgeState: J): string;
}

/** @internal One side of a partition, as a headline speaks of it. */
export interface NetworkSide {
  /** Such as `side A`. */
  readonly name: string;
  /** Its processes that are up or paused. */
  readonly members: readonly Address[];
}
