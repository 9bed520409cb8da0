import type { Address } from './protocol-types.ts';

/** The results of one check in a run, of the present moment. */
export interface LocalResults {
  findFirst(): Address | undefined;
  list(): readonly Address[];
}
