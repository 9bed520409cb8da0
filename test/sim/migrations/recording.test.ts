import { expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { isFromMigration, migrateRecording, withoutFormerKeys } from '../../../sim/migrations/recording.ts';

const recordingOf = (engine: string, text: string, more = {}) => ({
  engine,
  scenario: { file: 'a.yaml', text },
  overrides: [],
  moments: [],
  ...more,
});

const HARDENED = 'system: superpeer\nvariant: hardened\nconfig: { phase: random }';
const NEWS = 'system: news\nconfig: { phase: random }';

const DESCRIBED = 'config.strategy=described';

test.each([
  [
    '0.1.0',
    'system: supernode\nnodes: 1\nconfig: { files: { ana: [a.txt] } }',
    [],
    ['config.files=', 'nodes=', 'participants={"ana":{"files":["a.txt"]}}', 'config.phase=together'],
  ],
  ['0.6.0', HARDENED, ['nodes=3'], ['traits.spreadsTransfers=false', 'nodes=3']],
  ['0.6.0', HARDENED, ['variant=described'], ['variant=described']],
  ['0.8.0', HARDENED, [], []],
  ['0.20.0', 'system: gossip', ['version=0.13.0', 'nodes=3'], [DESCRIBED, 'nodes=3']],
  ['0.20.0', 'system: gossip\nnodes: 8\nfaults: { at: 1s, join: 4 }', [], [DESCRIBED, 'config.listed=8']],
  ['0.20.0', 'system: gossip\nchurn: [{ joins: 1/s }]', ['nodes=3'], [DESCRIBED, 'config.listed=3', 'nodes=3']],
  ['0.20.0', 'system: gossip\nconfig: { listed: 9 }\nfaults: { at: 1s, join: 4 }', [], [DESCRIBED]],
  ['0.20.0', 'system: Gossip\nnodes: 8', ['churn.joins=1/s'], [DESCRIBED, 'config.listed=8', 'churn.joins=1/s']],
  ['0.20.0', 'system: gossip\nchurn: { joins: 1/s }', ['config={}'], ['config={}', DESCRIBED, 'config.listed=16']],
  ['0.20.0', NEWS, ['config.commissions=1'], ['config.services=1']],
  ['0.20.0', 'system: shop', ['config.commissions=1'], ['config.commissions=1']],
])(
  'a recording of %s with %j and the overrides %j gets %j, also the second time',
  (engine, text, overrides, wanted) => {
    const once = migrateRecording(recordingOf(engine, text, { overrides }));
    expect(once.overrides).toEqual(wanted);
    expect(migrateRecording(once)).toEqual(once);
  },
);

test.each(['0.20.0', ''])('the entries of release %j get today’s panels and joins, in each branch', (engine) => {
  const branch = (panel: string, key: string) => ({
    moments: [
      { kind: 'bookmark', panel },
      { kind: 'injection', action: { kind: 'join', arguments: { [key]: 'a' } } },
    ],
  });
  const whole = (each: object) =>
    recordingOf(engine, NEWS, {
      ...each,
      lecture: { earlier: [each], later: [each] },
      sheet: { branch: each },
    });
  expect(migrateRecording(whole(branch('answers', 'commission')))).toEqual(whole(branch('requests', 'service')));
});

test.each(['0.1.0', '0.20.0'])('a recording of %s may use an alias many times, or one without an anchor', (engine) => {
  const faults = `faults: [&crash { rate: 1/min, crash: any }${', *crash'.repeat(200)}]`;
  for (const text of [faults, 'faults: *crash'])
    expect(migrateRecording(recordingOf(engine, `system: chord\n${text}`)).overrides).toEqual([]);
});

test('a recording of this release stays as it is', () => {
  const recording = recordingOf(packageJson.version, HARDENED, { overrides: ['version=0.6.0'] });
  expect(migrateRecording(recording)).toBe(recording);
});

test.each([
  ['0.20.0', 'config.listed=8', true],
  ['0.20.0', 'config.listed=20', false],
  ['0.20.0', 'config.fanout=2', false],
  [packageJson.version, 'config.listed=8', false],
])('in a recording of %s, the override %s is from a migration: %s', (engine, override, expected) => {
  const recording = recordingOf(engine, 'system: gossip\nnodes: 8\nfaults: { at: 1s, join: 4 }', {
    overrides: [override],
  });
  expect(isFromMigration(override, recording)).toBe(expected);
});

test('a lesson loses only the key `replaces`', () => {
  const content = { seed: 1, lesson: { title: 'A', replaces: 'b' } };
  expect(withoutFormerKeys(content)).toEqual({ seed: 1, lesson: { title: 'A' } });
});
