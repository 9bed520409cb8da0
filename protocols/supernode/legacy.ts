/** The bugs of earlier versions. Only runs of those versions use them. */
import { before } from '../common/versioned.ts';

/** Every search began with the oldest location, and a few dead locations hid all others. */
export const usesAllLocations = before('searchesUseAllLocations', () => false);
