import { describe, expect, test } from 'vitest';
import { modify } from '../../../lib/index.ts';
import { supernode } from '../../../lib/systems.ts';
import { runAttemptToEnd } from '../../../player/lesson/exercise-runs.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import { systems } from '../../../protocols/registry.ts';
import { isFormerDefault, withFormerDefaults } from '../../../sim/migrations/former-defaults.ts';
import { THIS_RELEASE } from '../../../sim/migrations/releases.ts';
import { loadStoredScenario } from '../../../sim/migrations/stored-scenario.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { plainDraft, recordDraft, toBytes } from '../../support/sim/drafts.ts';

const TOGETHER = 'config.phase=together';

const originOf = (engine: string, text: string, overrides: readonly string[] = []) => ({
  engine,
  scenario: { file: 'a.yaml', text },
  seed: null,
  overrides,
});

test.each([
  ['0.20.0', 'system: news', ['nodes=3'], [TOGETHER, 'nodes=3']],
  ['0.4.0', 'system: Superpeer', [], [TOGETHER]],
  ['0.20.0', 'system: chord', ['system=supernode'], [TOGETHER, 'system=supernode']],
  ['0.20.0', 'system: news', ['config={ users: 2 }'], ['config={ users: 2 }', TOGETHER]],
  ['0.20.0', 'system: news\nconfig: { phase: random }', ['config.phase='], ['config.phase=', TOGETHER]],
  ['0.20.0', 'system: news\nconfig: { phase: random }', [], []],
  ['0.20.0', 'system: news', ['config.phase=random'], ['config.phase=random']],
  ['0.20.0', 'system: gossip', [], []],
  ['0.20.0', 'system: chord', [], []],
  ['0.20.0', 'system: chord', ['network.loss=5%'], ['config.rpcTimeout=500ms', 'network.loss=5%']],
  ['0.20.0', 'system: chord\nvariant: described', ['network.loss=5%'], ['network.loss=5%']],
  ['0.20.0', 'system: [', [], []],
  [THIS_RELEASE, 'system: news', [], []],
  ['', 'system: news', [], []],
])('a run of release %j with %j and the overrides %j gets %j, also the second time', (engine, text, given, wanted) => {
  const once = withFormerDefaults(originOf(engine, text, given));
  expect(once.overrides).toEqual(wanted);
  expect(withFormerDefaults(once)).toEqual(once);
});

describe('on a slow network', () => {
  const configOf = (engine: string, text: string) =>
    loadStoredScenario(originOf(engine, text), { file: 'a.yaml', systems }).loaded.plan.config;

  test.each([
    'system: chord, config: { routing: recursive }',
    'system: news, variant: hardened, config: { standby: true }',
    'system: supernode, variant: hardened',
    'system: superpeer, variant: hardened',
  ])('an earlier run of %s has the settings that it has on a fast one', (lines) => {
    const textWith = (network: string) => `{ ${lines}, duration: 1s, network: { ${network} } }`;
    const durations = (engine: string, network: string) =>
      Object.entries(configOf(engine, textWith(network))).filter(([key]) => key.endsWith('Us'));
    const usual = durations(THIS_RELEASE, 'latency: 1ms');
    expect(durations(THIS_RELEASE, 'latency: 5s')).not.toEqual(usual);
    expect(durations('0.20.0', 'latency: 5s')).toEqual(usual);
    expect(durations('0.20.0', 'plane: { side: 5s }')).toEqual(usual);
  });

  test('only the former default is taken for the work of the migration', () => {
    const origin = originOf('0.20.0', 'system: chord\nnetwork: { latency: 1s }');
    const overrides = ['config.rpcTimeout=500ms', 'config.rpcTimeout=2s'];
    expect(overrides.map((each) => isFormerDefault(each, origin))).toEqual([true, false]);
  });
});

test.each(['supernode', 'mine'])('an earlier link to a run of %s keeps its phase', (name) => {
  const known = new Map([...systems, ['mine', modify(supernode, { name: 'mine' })]]);
  const link = originOf('0.20.0', `system: ${name}\nduration: 1s`);
  expect(loadStoredScenario(link, { file: 'a.yaml', systems: known }).loaded.plan.config.randomPhase).toBe(false);
});

test('an earlier lesson keeps its id, and the results of its exercise and its typed question', () => {
  // With checks at 5 s and 10 s, a node that crashes at 1 s is removed 9 s later.
  const scenario = (crashS: string) => `system: supernode
nodes: 2
duration: 15s
network: { latency: 0ms }
faults: { at: ${crashS}s, crash: node-1 }
expect: { detection time mean: 9s }`;
  const answer = {
    kind: 'number',
    draw: { s: { min: 1, max: 1 } },
    scenario: scenario('{s}'),
    metric: 'detection time mean',
  };
  const exercise = { task: 'Try.', change: [{ key: 'nodes', values: [2, 3] }] };
  const moments = JSON.stringify([{ bookmark: 'A', ask: 'When?', answer }]);
  const today = recordDraft(plainDraft(scenario('1'), `lesson: ${JSON.stringify({ exercise })}`, moments), systems);
  const earlier = readRecording(toBytes(recordingText({ ...today, engine: '0.20.0' })), 'a');
  const rewritten = readRecording(toBytes(recordingText({ ...earlier, engine: THIS_RELEASE })), 'a');
  const resultsOf = (recording) => {
    const { id, exercise, instanceAt } = createLesson(recording, '', supernode);
    const passed = runAttemptToEnd(exercise, { nodes: 2 }, supernode).runs.every(({ passed }) => passed);
    return { id, passed, right: instanceAt(0, '1').right };
  };
  const { id, passed } = resultsOf(today);
  expect(passed).toBe(false);
  expect([earlier, rewritten].map(resultsOf)).toEqual(Array(2).fill({ id, passed: true, right: [9_000_000] }));
  expect(withFormerDefaults(earlier)).toEqual(earlier);
});
