/** A branch as a scenario: its text gives the run that was on the screen. */
import { describe, expect, it } from 'vitest';
import { branchScenario } from '../../../player/recording/branch-scenario.ts';
import { type Injection, TRUNK } from '../../../player/timeline/timeline.ts';
import { systems } from '../../../protocols/registry.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { loadText, runText } from '../../support/load-text.ts';
import { isLong } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { crashOf, open } from '../open.ts';

const TEXT = `# Shows: pairs of links with the same latency.
system: gossip
duration: 30s
nodes: 4
`;

/** What the run depends on, without where it was written. */
function planOf(text: string, overrides: readonly string[] = []): unknown {
  const loaded = loadScenario(text, { file: 'test.yaml', systems, overrides });
  if (!loaded.ok) throw new Error(loaded.problems.map(({ expected }) => expected).join('\n'));
  const { system: _, overrides: __, ...plan } = loaded.plan;
  return JSON.parse(JSON.stringify(plan, (key, value) => (key === 'place' ? undefined : value)));
}

test.each([
  ['a value that others repeat', 'network.links.0.latency=5ms'],
  ['a value that repeats another', 'network.links.1.latency=5ms'],
  ['inside a map that others repeat', 'workload.0.whoHas.rate=3/s'],
  ['inside a map that repeats another', 'workload.1.whoIsThere.rate=3/s'],
  ['a new key in a map that others repeat', 'workload.0.whoHas.until=20s'],
  ['nothing in the file', 'config.t2=1s'],
  ['a key that goes', 'workload='],
])('an edit of %s changes only that', (_, override) => {
  const text = `${TEXT}network:
  links:
    - { between: [ n0, n1 ], latency: &far 300ms, loss: 1% } # far
    - { between: [ n2, n3 ], latency: *far }
workload:
  - whoHas: &load { rate: 1/s }
  - whoIsThere: *load
`;
  const edits = { overrides: [override], seed: undefined };
  const saved = branchScenario(text, { injections: [] } as never, edits);
  expect(planOf(saved)).toEqual(planOf(text, [override]));
  expect(saved).toContain('# far');
});

const RING = `system: chord
nodes: 4 # few
duration: 6s
network:
workload: { lookup: { rate: 1/s } }
faults:
  - { at: 4s, crash: n3 } # first
  - { at: 5s, crash: n2 } # second
`;

/** These overrides are valid in any order. */
const OVERRIDES = [
  'script=[{ at: 1s, crash: n3 }]',
  'script={ at: 2s, heal: }',
  'script.0={ at: 3s, crash: n2 }',
  'script=',
  'workload.0.lookup.rate=5/s',
  'workload.1.lookup.rate=2/s',
  'faults.0=',
  'faults.0.at=500ms',
  'network.loss=5%',
  'network={ latency: 30ms }',
  'config={ successors: 2 }',
  'config.stabilize=500ms',
  'config.fixFingers=',
  'nodes=0x5',
  'seed="007"',
  'version= 0.10',
];

test.prop(
  {
    overrides: fc.shuffledSubarray(OVERRIDES, { maxLength: 6 }),
    seed: fc.constantFrom(undefined, 7, '07'),
    crashesUs: fc.array(fc.integer({ min: 0, max: 5_900_000 }), { maxLength: 2 }),
  },
  { numRuns: isLong ? 25 : 6 },
)('the saved file has the fingerprint of the run on the screen', ({ overrides, seed, crashesUs }) => {
  const edits = { overrides, seed };
  const { plan, scenario } = loadText(RING, edits);
  const files: string[] = [];
  const { act, goTo } = open(RING, { plan, scenario, edits, save: (_, text) => files.push(text) > 0 });
  for (const [index, timeUs] of crashesUs.entries())
    act({ kind: 'goTo', timeUs }, { kind: 'whatIf', action: crashOf(`n${index}`) });
  const { view } = goTo(Infinity);
  act({ kind: 'save', path: 'saved.yaml', mayReplace: false });
  expect(view.timeline.injections.length > 0).toBe(crashesUs.length > 0);
  expect(runText(files[0]).fingerprint).toBe(view.fingerprint);
});

test('a comment stays with its value, also after a removal above it', () => {
  const saved = branchScenario(RING, TRUNK, { overrides: ['nodes=5', 'faults.0=', 'faults.0.at=1s'], seed: undefined });
  expect(saved.match(/.*#.*/g)).toEqual(['nodes: 5 # few', '  - { at: 1s, crash: n2 } # second']);
});

const CRASH: Injection = {
  afterEvent: 8,
  action: crashOf('greeter-1'),
  label: 'crash it',
  entry: { crash: 'greeter-1' },
};

describe('a saved branch', () => {
  const HEAD = 'system: greeters\n';
  const saved = (text: string, injections = [CRASH], overrides: string[] = [], seed?: number) =>
    branchScenario(HEAD + text, { ...TRUNK, injections }, { overrides, seed }).slice(HEAD.length);
  const ADDED = '  - { after-event: 8, crash: greeter-1 }\n';

  it.each([
    ['no script', '', `script:\n${ADDED}`],
    ['a list', 'script:\n  - { at: 1s, heal: true }\n', `script:\n  - { at: 1s, heal: true }\n${ADDED}`],
    ['one entry', 'script: { at: 1s, heal: true }\n', `script:\n  - { at: 1s, heal: true }\n${ADDED}`],
  ])('of a file with %s has a line for each change', (_, text, expected) => {
    expect(saved(text)).toBe(expected);
  });

  it('has the seed and the edits, and no anchors', () => {
    expect(saved('a: &one 1\nb: *one\nc: { 1: x }\nd: [ x, y ]\ne: 5\n', [], [' d . 1 =z', 'c.n=a=b', 'e='], 7)).toBe(
      'a: 1\nb: 1\nc: { 1: x, n: a=b }\nd: [ x, z ]\nseed: 7\n',
    );
  });

  it('keeps a long line whole', () => {
    const title = `title: ${'word '.repeat(40)}end\n`;
    expect([saved(title, []), saved(title)]).toEqual([title, `${title}script:\n${ADDED}`]);
  });

  it('has the exact time of a change between two events', () => {
    expect(saved('', [{ ...CRASH, atUs: 1_500_001 }])).toContain(
      '{ after-event: 8, at: 1.500001s, keep-time: true, crash: greeter-1 }',
    );
  });
});
