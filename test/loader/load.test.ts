import { realpathSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadSource, parseUntil, type Source } from '../../loader/load.ts';
import { toRawScenario } from '../../loader/raw-scenario.ts';
import { loadRecording } from '../../loader/read-recording.ts';
import { loadPlayableRecording } from '../../loader/recording.ts';
import { loadRun } from '../../loader/run.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { messageOf, withShell, writeFiles } from '../support/cli/outside.ts';

const folder = realpathSync(temporaryFolder());
const envIn = (path: string) => ({ INIT_CWD: path, PEERSCOPE_COMMAND: 'ps' });
const env = envIn(folder);
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nseed: 5\n';
writeFiles(folder, {
  'package.json': '{}',
  'few.yaml': FEW,
  'damaged/package.json': '{',
});

describe('a run in a file', () => {
  test('may stop at any time from the first microsecond to its end', () => {
    expect([undefined, '1us', '3s'].map((until) => parseUntil(until, 3e6))).toEqual([3e6, 1, 3e6]);
    expect(messageOf(() => parseUntil('3000001us', 3e6))).toMatch(/^--until: found 3000001us, expected at most/);
    expect(messageOf(() => parseUntil('0s', 3e6))).toMatch(/^--until: found "0s", expected a duration greater than 0/);
  });

  test('is named with all its edits', async () => {
    const edits = { set: ['nodes=3', 'duration=4s'], seed: '9', until: '1s' };
    const { result } = await withShell((shell) => loadRun('few.yaml', edits, shell), { env });
    expect(result).toMatchObject({
      name: 'few.yaml --set nodes=3 --set duration=4s --seed 9',
      seed: '9',
      limitUs: 1e6,
    });
  });

  test('has the seed of its recording, or without one that of the scenario in it', async () => {
    await sim(['few.yaml', '--quiet', '--seed', '8', '--record', 'few.recording'], { env });
    await withShell(
      async (shell) => {
        const found = await loadRun('few.recording', { until: '2s' }, shell);
        expect(found).toMatchObject({ name: 'few.recording', seed: '8', limitUs: 2e6 });
        const recording = { ...loadRecording('few.recording', env), seed: null };
        const { plan, scenario } = await loadPlayableRecording('few.recording', shell, recording);
        expect(plan.seed).toBe('5');
        expect(scenario.file).toBe('few.yaml');
      },
      { env },
    );
  });

  test('is plain data with its edits, and without its controls', async () => {
    const { result } = await withShell((shell) => loadSource('few.yaml', { set: ['nodes=3'] }, shell), { env });
    expect(toRawScenario({ ...result, text: `${FEW}play: {}\n` })).toEqual({
      system: 'greeters',
      nodes: 3,
      duration: '3s',
      seed: 5,
    });
    const damaged: Source = { ...result, text: 'nodes: [' };
    expect(messageOf(() => toRawScenario(damaged))).toMatch(/^few\.yaml:1:\d+: /);
  });
});

test.each([
  ['1..5', true],
  ['1,2,3', true],
  ['15', false],
  ['run-1', false],
])('the seed %s runs, with a warning if it looks like several: %s', async (seed, warns) => {
  const { code, err } = await sim(['few.yaml', '--json', '--seed', seed], { env });
  expect([code, err.includes('--repeat')]).toEqual([0, warns]);
});
