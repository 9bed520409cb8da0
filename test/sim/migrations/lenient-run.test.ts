import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND } from '../../../lib/protocol.ts';
import { THIS_RELEASE } from '../../../sim/migrations/releases.ts';
import { loadStoredScenario } from '../../../sim/migrations/stored-scenario.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';

const mutating = (state) => Object.assign(state, { ticks: 1 });
const copying = () => ({ ticks: 1 });

test.each([
  ['an earlier release', mutating, '0.20.0', ['strict=false']],
  ['an earlier release', copying, '0.20.0', []],
  ['this release', mutating, THIS_RELEASE, []],
])('a recording of %s with the handler %o gets the overrides of its run', async (_, onTimer, engine, overrides) => {
  function start(_boot, _saved, ctx) {
    ctx.setTimer({ kind: 'tick' }, SECOND);
    return { ticks: 0 };
  }
  const systems = new Map([
    ['clock', defineSystem({ name: 'clock', roles: { peer: defineMachine({ start, onTimer }) } })],
  ]);
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'a.yaml'), '{ system: clock, nodes: 2, duration: 3s }');
  await sim(['a.yaml', '--set', 'strict=false', '--record', 'a.recording'], { systems, env: { INIT_CWD: folder } });
  const recording = readRecording(readFileSync(join(folder, 'a.recording')), 'a.recording');

  const { stored, loaded } = loadStoredScenario({ ...recording, engine, overrides: [] }, { file: 'a.yaml', systems });
  expect(stored.overrides).toEqual(overrides);
  expect(loaded.plan.strict).toBe(overrides.length > 0 ? false : undefined);
});
