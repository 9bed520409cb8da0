import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { runProgram } from '../../../cli/program.ts';
import { systems as shipped } from '../../../protocols/registry.ts';
import type { Recording, Submission } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { inShell, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { writeCourse } from '../../support/cli/small-course.ts';
import { root } from '../../support/repository.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, npm_lifecycle_event: 'sim' };
const read = await writeCourse(folder, {});
const sheetOf = (of: Recording, more: Partial<Submission> = {}) =>
  recordingText({ ...of, sheet: { name: 'Ana', notes: '', ...more } });

describe('a folder', () => {
  test('lets signals through during a long recording, and during a long submission', async () => {
    writeFiles(folder, { 'beats.yaml': 'system: greeters\nnodes: 10\nduration: 10m\n' });
    await sim(['beats.yaml', '--quiet', '--record', 'beats.recording'], { env });
    const beats = read('beats');
    writeFiles(folder, { 'recorded/a.recording': recordingText(beats), 'submitted/a.recording': sheetOf(beats) });
    for (const name of ['recorded', 'submitted']) {
      const turn = vi.fn(async () => {});
      await inShell((shell) => runProgram(['replay', name, '--against', 'beats.yaml'], { ...shell, turn }), { env });
      expect(turn.mock.calls.length, name).toBeGreaterThan(1);
    }
  });
});

describe('a folder of shipped runs', () => {
  const setting = { systems: shipped, env: { INIT_CWD: root } };

  test('a folder of recordings and pages gets a line for each', async () => {
    const folder = temporaryFolder();
    const at = (name: string) => join(folder, name);
    copyFileSync('scenarios/lessons/a-peer-joins.recording', at('ana.recording'));
    const args = ['chord-ring', '--until', '20s', '--quiet', '--record', at('bob.recording')];
    expect((await sim(args, setting)).code).toBeLessThan(2);
    await sim(['page', 'scenarios/lessons/chord-adjacent-crash.recording', '--out', at('carla.html')], setting);
    await sim(['page', 'chord-ring', '--out', at('dora.html')], setting);
    writeFileSync(at('emil.recording'), 'my homework');
    writeFileSync(at('notes.txt'), 'not looked at');

    const { code, out } = await sim(['replay', folder], setting);
    expect(out.split('\n')).toEqual([
      expect.stringMatching(/^ana\.recording: the same run, nothing changed; noted: /),
      'bob.recording: the same run, nothing changed',
      expect.stringMatching(/^carla\.html: the same run, .*; noted: A ring of eight, /),
      'dora.html: this page has no recording in it',
      expect.stringMatching(/^emil\.recording: /),
      '',
    ]);
    expect(code).toBe(2);
  });
});
