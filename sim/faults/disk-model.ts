/** The effect of a disk fault on `ctx.save`. A process sees the damage only after a restart. */
import { isObject } from '../base/collections.ts';

export interface DiskFault {
  /** `refused`: the disk is full, and `ctx.save` says so. The others are not noticed. */
  readonly writes: 'lost' | 'torn' | 'refused' | null;
  /** How long each write takes. */
  readonly latencyUs: number | null;
}

/** A refused write cannot be lost, and a lost write cannot tear. */
const PRECEDENCE = ['refused', 'lost', 'torn'] as const;

/** The effect of overlapping faults: latencies add up. Null for a disk that works. */
export function combineDiskFaults(faults: readonly DiskFault[]): DiskFault | null {
  if (faults.length === 0) return null;
  const writes = PRECEDENCE.find((kind) => faults.some((fault) => fault.writes === kind)) ?? null;
  const latencyUs = faults.reduce((sum, fault) => sum + (fault.latencyUs ?? 0), 0);
  return { writes, latencyUs: latencyUs === 0 ? null : latencyUs };
}

/** What the disk holds after a write. */
export function afterWrite(fault: DiskFault | null, held: unknown, written: unknown): unknown {
  if (fault?.writes === 'lost') return held;
  return fault?.writes === 'torn' ? tearWrite(held, written) : written;
}

/**
 * A torn write stores the first half of the changed fields. A write of a single field cannot tear.
 */
function tearWrite(held: unknown, written: unknown): unknown {
  if (!isObject(held) || !isObject(written)) return written;
  const changed = Object.keys(written).filter((key) => JSON.stringify(written[key]) !== JSON.stringify(held[key]));
  if (changed.length < 2) return written;
  const mixed = (Array.isArray(held) ? [...held] : { ...held }) as Record<string, unknown>;
  for (const key of changed.slice(0, Math.ceil(changed.length / 2))) mixed[key] = written[key];
  return mixed;
}
