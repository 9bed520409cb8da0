/** A worker for hunts whose results are known: seed 1 fails, seed 2 ends its thread, and the others pass. */
export default function hunt(seed: number) {
  if (seed === 2) process.exit(1);
  const property = 'all are up';
  const failure = { property, key: property, message: 'one is missing', text: property, kind: 'safety' };
  const failures = seed === 1 ? [{ ...failure, us: 1, event: 1, sinceUs: 1 }] : [];
  return { seed, failures, events: 10, cutShort: false, fingerprint: seed === 1 ? '' : 'another' };
}
