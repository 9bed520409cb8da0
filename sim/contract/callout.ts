import type { Address } from './protocol-types.ts';

/** What has just happened to a process of a ring, or its part in the followed request. */
export interface SceneCallout {
  readonly process: Address;
  readonly at: number;
  /** `misled`: a lookup has wrongly returned this process. `missed`: it should have returned this one. */
  readonly kind: 'route' | 'misled' | 'missed' | 'wrong' | 'fixed' | 'joined' | 'crashed' | 'left' | 'paused' | 'apart';
  /** The name of the process to which its wrong pointer leads. */
  readonly pointsTo?: string;
  /** What follows its name, from long to short. */
  readonly words: readonly string[];
}
