/** The verdict on an edit is honest: only a change of the protocol that survives other seeds is a fix. */
import { expect, test } from 'vitest';
import { judgeEdit } from '../../../../../../extensions/web/browser/worker/editor/verdict.ts';
import { systems } from '../../../../../../protocols/registry.ts';

const NAME = 'no publish appears twice';
const BROKEN = `system: news
variant: described
seed: 1
duration: 30s
config: { users: 1, services: 1, replicas: 1, areas: 1 }
network: { latency: 10ms }
faults: { at: 5s, degrade: { between: [gateway, client], latency: 1s, for: 10s } }
script: { at: 7s, publish: { node: user1, text: hello } }
expect: { ${NAME}: always }
`;
const FIX = 'traits.idempotencyKeys=true';

const runWith = (overrides: readonly string[]) => ({
  engine: '9.0.0',
  scenario: { file: 'a.yaml', text: BROKEN },
  seed: null,
  overrides,
  recording: null,
  event: null,
  fingerprint: null,
});

const judge = (before: readonly string[] | null, now: readonly string[]) =>
  judgeEdit({ before: before && runWith(before), run: runWith(now) }, { systems });

test.each([
  ['the first run', null, [], null, 'violated'],
  ['the fix', [], [FIX], 'violated', 'holds'],
  ['a change that does not help', [], ['config.areas=2'], 'violated', 'violated'],
  ['a new bug', [FIX], [], 'holds', 'violated'],
  ['an expectation that is deleted', [], ['expect='], 'violated', null],
  ['a run in which nothing can go wrong', [], ['script='], 'violated', 'undecided'],
])('%s', (_, before, now, was, is) => {
  expect(judge(before, now).checks).toMatchObject([{ name: NAME, before: was, now: is }]);
});

test('a symptom that the fix removes is gone, also with other seeds', () => {
  const symptom = 'expect={ publications duplicate: { at least: 1% } }';
  expect(judge([symptom], [symptom, FIX])).toMatchObject({
    checks: [{ before: 'symptom', now: 'no symptom' }],
    seeds: { violating: null },
  });
});

test('a fix holds with other seeds', () => {
  expect(judge([], [FIX])).toMatchObject({ otherChanges: [], seeds: { violating: null } });
});

test('a milder fault is named, because it only hides the bug', () => {
  expect(judge([], ['faults.degrade.latency=20ms'])).toMatchObject({
    checks: [{ now: 'holds' }],
    otherChanges: ['faults'],
  });
});

test('a lucky seed is found out', () => {
  const random = ['faults.degrade.latency={ exponential: 700ms }'];
  const seeds = Array.from({ length: 12 }, (_, index) => [...random, `seed=${index + 1}`]);
  const withResult = (status: string) => seeds.find((edits) => judge(null, edits).checks[0].now === status) ?? [];
  expect(judge(withResult('violated'), withResult('holds'))).toMatchObject({
    otherChanges: ['seed'],
    seeds: { violating: expect.any(String) },
  });
});
