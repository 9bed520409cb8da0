// Generates churn, packet loss and partitions as entries of a scenario. fast-check shrinks a failing case to
// a few lines, which you can paste under `faults:` in a scenario file.

import fc from 'fast-check';

/** The system starts without faults. They begin after 5 s, and the last one has ended at this time. */
export const FAULTS_END_S = 30;

export interface Targets {
  /** The processes that may leave, or crash for good. */
  readonly members: readonly string[];
  /** The processes that restart after a crash. */
  readonly servers: readonly string[];
}

const start = fc.integer({ min: 5, max: 18 });
const length = fc.integer({ min: 1, max: 12 });
/** For fast-check, which otherwise prefers small and extreme values in its first runs. */
const some = (fault: fc.Arbitrary<string>, maxLength: number) =>
  fc.noBias(fc.array(fault, { minLength: 1, maxLength }));

/** Each case has all four kinds: churn, crashes of servers, packet loss and partitions. */
export function faultsFor({ members, servers }: Targets): fc.Arbitrary<string[]> {
  const member = fc.constantFrom(...members);
  const all = [...servers, ...members];
  const change = fc.oneof(
    fc.constant('join: 1'),
    member.map((name) => `leave: ${name}`),
    member.map((name) => `crash: ${name}`),
  );
  const churn = fc
    .tuple(fc.integer({ min: 5, max: FAULTS_END_S }), change)
    .map(([at, what]) => `{ at: ${at}s, ${what} }`);
  const crash = fc
    .tuple(start, length, fc.constantFrom(...servers))
    .map(([at, down, name]) => `{ at: ${at}s, crash: { nodes: ${name}, restart: after ${down}s } }`);
  const loss = fc
    .tuple(start, length, fc.integer({ min: 5, max: 50 }))
    .map(([at, seconds, percent]) => `{ at: ${at}s, degrade: { loss: ${percent}%, for: ${seconds}s } }`);
  const partition = fc
    .tuple(start, length, fc.subarray(all, { minLength: 1, maxLength: all.length - 1 }))
    .map(
      ([at, seconds, side]) => `{ at: ${at}s, partition: { between: [[${side.join(', ')}], rest], for: ${seconds}s } }`,
    );
  return fc.tuple(some(churn, 4), some(crash, 2), some(loss, 2), some(partition, 2)).map((kinds) => kinds.flat());
}
