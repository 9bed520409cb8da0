import type { Address } from './protocol-types.ts';
import type { ProcessStatus } from './world.ts';

/** Where the files of a ring are. */
export interface SceneFiles {
  /** The number of files that were ever stored, and of those that an owner or a replica lacks. */
  readonly count: number;
  readonly damaged: number;
  /** Some of the files, the most important first: the followed one, the lost ones, the damaged ones. */
  readonly rows: readonly SceneFile[];
}

export interface SceneFile {
  readonly name: string;
  readonly key: number;
  /** `lost`: no live member has its latest version. `not stored`: no upload of it has been acknowledged. */
  readonly state: 'stored' | 'lost' | 'not stored';
  /** The latest version, if the file has had several. */
  readonly version?: string | undefined;
  readonly isFollowed: boolean;
  /** The first one is that of the true owner, if the ring has a member. */
  readonly copies: readonly SceneCopy[];
}

/** A process that holds a file, or should hold it. */
export interface SceneCopy {
  readonly process: Address;
  /** The owner and the replicas should hold it. An `extra` holder need not, and a `former` one has crashed. */
  readonly role: 'owner' | 'replica' | 'extra' | 'former';
  /** `stale`: a later upload has replaced this version. */
  readonly state: 'current' | 'stale' | 'missing';
  readonly status: ProcessStatus;
  /** Only if the file has had several. */
  readonly version?: string | undefined;
}
