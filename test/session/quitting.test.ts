import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readRecording } from '../../sim/recording/read.ts';
import { sit } from '../support/ui/dashboard.ts';
import { teaching } from '../support/ui/memory-disk.ts';
import { planFromText } from '../tui/support/scenarios.ts';

test('a jump is checked against the recording, also if the session ends before its frame', () => {
  const recording = readRecording(readFileSync('scenarios/lessons/chord-adjacent-crash.recording'), 'a.recording');
  const { plan, scenario } = planFromText(recording.scenario.text, recording.scenario.file);
  const { session } = sit(plan, { scenario, recordings: teaching(recording, scenario) });
  session.act({ kind: 'goToEvent', event: 500 });
  session.player.finishSeek();
  expect(session.finish('stopped').replay?.simulation.events).toBe(500);
});
