import fs, { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { dashboardFiles, reportRecorded } from '../../../cli/dashboard/files.ts';
import { Outputs } from '../../../cli/files/outputs.ts';
import { resolveTarget } from '../../../cli/files/target.ts';
import { noteInput, withInputs } from '../../../loader/inputs.ts';
import { InputError } from '../../../loader/process/errors.ts';
import { Simulation } from '../../../sim/index.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { Recorder } from '../../../sim/recording/recorder.ts';
import { inShell, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace, withShell, writeFiles } from '../../support/cli/outside.ts';
import { GOSSIP, originOf, planFrom } from '../../support/sim/recordings.ts';

const env = { INIT_CWD: temporaryFolder() };
const at = (name: string) => join(env.INIT_CWD, name);
writeFiles(env.INIT_CWD, {});

describe('a recording', () => {
  test('of the dashboard may replace a file, and is listed if it is incomplete', async () => {
    writeFiles(env.INIT_CWD, { 'old.recording': '' });
    const recording = new Recorder(new Simulation(planFrom(GOSSIP)), originOf(GOSSIP)).recording('stopped');
    await withShell(
      (shell) => {
        const filesFor = (record?: string) =>
          dashboardFiles(
            originOf(GOSSIP),
            record ? resolveTarget(record, env) : null,
            null,
            new Outputs({}, shell),
            shell,
          );
        expect([filesFor().recordings.record, filesFor('mine').recordings.record]).toEqual([null, 'mine']);
        const { recordings, incomplete } = filesFor();
        const file = recordings.open('old.recording', true);
        file?.write(recording, true);
        expect(readRecording(readFileSync(at('old.recording')), '').ended).toEqual(recording.ended);
        replace(fs, 'writeFileSync', () => failing('ENOSPC'));
        (file as unknown as { attempt(again: typeof recording): void }).attempt(recording);
        expect(incomplete()).toMatchObject([{ file: 'old.recording', why: 'no space left on the device' }]);
      },
      { env },
    );
  });
});

describe('saving', () => {
  const folder = temporaryFolder();
  const at = (name: string) => join(folder, name);

  test('the dashboard replaces files only if the user agrees', async () => {
    const recorder = new Recorder(new Simulation(planFrom(GOSSIP)), originOf(GOSSIP));
    await inShell(async (shell) => {
      const { scenario, seed, overrides } = originOf(GOSSIP);
      writeFiles(folder, { 'a.yaml': '' });
      const outputs = withInputs(() => {
        noteInput(at('a.yaml'));
        return new Outputs({}, shell);
      });
      const files = dashboardFiles({ scenario, seed, overrides }, null, null, outputs, shell);
      expect(files.save(at('branch.yaml'), 'one', false)).toBe(true);
      expect(files.save(at('branch.yaml'), 'two', false)).toBe(false);
      expect(readFileSync(at('branch.yaml'), 'utf8')).toBe('one');
      expect(files.save(at('branch.yaml'), 'two', true)).toBe(true);
      expect(() => files.save(at('a.yaml'), '', true)).toThrow(`${at('a.yaml')} is an input of this command`);
      expect(() => files.save(at('none/a.yaml'), '', true)).toThrow(`${at('none/a.yaml')}: there is no such directory`);
      const { exists, open } = files.recordings;
      expect([exists(at('branch.yaml')), exists(at('new.recording'))]).toEqual([true, false]);
      expect(open(at('branch.yaml'), false)).toBeNull();
      open(at('new.recording'), false)?.write(recorder.recording('stopped'), true);
      expect(existsSync(at('new.recording'))).toBe(true);
      expect(files.incomplete()).toEqual([]);
      expect(() => files.save(at('new.recording'), '', true)).toThrow('is the recording of this run');
      const recorded = { path: 'new.recording', timeline: 'trunk', recording: recorder.recording('stopped') };
      expect(() => reportRecorded({ recorded, recordingError: new Error('oh') } as never, shell)).toThrow('oh');
      reportRecorded({ recorded: null, recordingError: new InputError('in the report') } as never, shell);
      reportRecorded({ recorded, omitted: [], recordingError: null } as never, shell);
      return 0;
    }).then(({ out }) =>
      expect(out).toMatch(
        /^\nRecorded the trunk in new\.recording: 6 events to 0us, 0 injections, 0 bookmarks, fingerprint \w+\n {2}npm run sim -- replay new\.recording\n$/,
      ),
    );
  });
});
