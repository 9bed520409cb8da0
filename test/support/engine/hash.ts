import { createHash } from 'node:crypto';

/** Eight digits for a result that is too long to pin in full. NaN, Infinity and null differ. */
export function hashed(result: unknown): string {
  const text = JSON.stringify(result, (_, value) =>
    typeof value === 'number' && !Number.isFinite(value) ? String(value) : value,
  );
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
