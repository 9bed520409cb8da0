// Random cases are the same in each run of the tests, so that a failure is the change's own.
// `PEERSCOPE_SEED=random` draws new cases; a failure names its seed.

import * as fc from 'fast-check';

const seed = process.env.PEERSCOPE_SEED ?? '1';
if (!/^(random|-?\d+)$/.test(seed)) throw new Error('PEERSCOPE_SEED must be an integer or "random"');

/** Whether the cases are those of every ordinary run of the tests. */
export const hasDefaultSeed = seed === '1';

if (seed !== 'random') fc.configureGlobal({ seed: Number(seed) });
