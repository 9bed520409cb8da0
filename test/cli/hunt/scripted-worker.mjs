/** A worker whose results depend only on the seed. The seeds that are not named here pass. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const SEEDS = { fails: 1, dies: 2, diesOnce: 20, undecided: 30, endless: 40 };

export default function hunt(seed) {
  const mark = join(process.env.PEERSCOPE_TEST_FOLDER ?? '', `begun-${seed}`);
  if (seed === SEEDS.dies) process.exit(1);
  if ((seed === SEEDS.diesOnce || seed === SEEDS.endless) && !existsSync(mark)) {
    writeFileSync(mark, '');
    if (seed === SEEDS.diesOnce) process.exit(1);
  }
  while (seed === SEEDS.endless);
  const property = 'all are up';
  const failure = { property, key: property, message: 'one is missing', text: property, kind: 'safety' };
  const failures = seed === SEEDS.fails ? [{ ...failure, us: 1, event: 1, sinceUs: 1 }] : [];
  const undecided = seed === SEEDS.undecided ? [{ property, message: 'over 9 steps' }] : [];
  return { seed, failures, undecided, events: 10, cutShort: false, fingerprint: failures.length > 0 ? '' : 'another' };
}
