/** No dead service is 100 % correct, and no answer is right by luck. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import type { Report } from '../../sim/report/report.ts';
import { sim } from '../support/cli/fake-shell.ts';

async function reportOn(...args: readonly string[]): Promise<Report> {
  const { out } = await sim([...args, '--json', '--quiet'], {
    systems,
    env: { INIT_CWD: join(import.meta.dirname, 'testdata') },
  });
  return JSON.parse(out);
}

/** `{ searches: { correct: 65, unserved: 210 } }`. */
function verdictsIn({ operations }: Report) {
  return Object.fromEntries(
    operations.map(({ plural, verdicts }) => [
      plural,
      Object.fromEntries(verdicts.map(({ verdict, count }) => [verdict, count])),
    ]),
  );
}

const SOME = expect.any(Number);

test('results are "unregistered", and not unserved, if the supernodes started too late to register a node', async () => {
  const report = await reportOn('supernodes-start-late.yaml');
  expect(verdictsIn(report)).toEqual({
    searches: { correct: SOME, unregistered: SOME },
    'alive queries': { unregistered: SOME },
  });
  expect(report.result).toBe('failed');
  expect(report.warnings).toEqual([
    expect.stringContaining('12 of 12 nodes'),
    expect.stringContaining('No alive queries succeeded'),
  ]);
});

describe('operations are unserved', () => {
  test('if their peers have given up, as 14 of 18 did', async () => {
    const report = await reportOn('peers-go-dark.yaml');
    const [{ begun, unserved }] = report.operations;
    // 4 peers answered for 18, and each of them asks as often.
    expect(unserved / begun).toBeCloseTo(14 / 4, 0);
    expect(report.result).toBe('failed');
  });

  test('if no peer could join, because no answer came in time', async () => {
    const report = await reportOn('ring-too-slow.yaml');
    expect(verdictsIn(report).lookups).toEqual({ correct: SOME, unserved: SOME });
    expect(report.warnings).toEqual([
      expect.stringContaining('7 of 8 peers'),
      expect.stringContaining('nextHop (500ms)'),
    ]);
  });
});

test.each([
  ['described', ['outdated']],
  ['hardened', []],
])('an answer that is older than gossip promises is not fresh: %s', async (variant, expected) => {
  const report = await reportOn('../../../scenarios/gossip-stale-names.yaml', '--set', `variant=${variant}`);
  expect(Object.keys(verdictsIn(report).queries).filter((verdict) => verdict === 'outdated')).toEqual(expected);
});

test.each(['described', 'hardened'])(
  'lists of members name no peer from old metadata, if that is promised: %s',
  async (variant) => {
    const report = await reportOn('members-cut-off.yaml', '--set', `variant=${variant}`);
    const { outdated = 0 } = verdictsIn(report)['member lists'];
    expect(outdated > 0).toBe(variant === 'described');
  },
);
