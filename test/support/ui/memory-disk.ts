/** Recordings in memory, for sessions without a terminal: what is written is read again, as a file is. */

import { createLesson, type Lesson } from '../../../player/lesson/lesson.ts';
import type { RecordingFiles } from '../../../player/session/recording-session.ts';
import type { System } from '../../../sim/index.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import type { Scenario } from '../../../sim/scenario/load.ts';
import { RELAY_SCENARIO } from './panel-props.ts';

export interface TestDisk extends RecordingFiles {
  /** What is in the files, by name. */
  readonly files: Map<string, string>;
  /** Says why nothing can be written from now on; null lets it be written again. */
  refuse(why: string | null): void;
  /** The recording in a file. @throws RecordingError where it is none. */
  read(path: string): Recording;
}

export function diskWith(
  changes: Partial<RecordingFiles> & { readonly scenario?: Scenario; readonly seed?: string | null } = {},
): TestDisk {
  const { scenario = RELAY_SCENARIO, seed = null, ...rest } = changes;
  const files = new Map<string, string>();
  let refusal: string | null = null;
  return {
    origin: { engine: '9.0.0-test', scenario: { file: scenario.file, text: scenario.text }, seed, overrides: [] },
    open: (path, mayReplace) =>
      files.has(path) && !mayReplace
        ? null
        : {
            write(recording) {
              if (refusal !== null) throw new Error(`${path}: ${refusal}`);
              files.set(path, recordingText(recording));
            },
          },
    exists: (path) => files.has(path),
    record: null,
    replay: null,
    ...rest,
    files,
    refuse(why) {
      refusal = why;
    },
    read: (path) => readRecording(new TextEncoder().encode(files.get(path) ?? ''), path),
  };
}

/** For a session that plays that recording. */
export function playing(
  recording: Recording,
  scenario: Scenario = RELAY_SCENARIO,
  lesson: Lesson | null = null,
): TestDisk {
  return diskWith({ scenario, replay: { file: 'a.recording', recording, lesson } });
}

/** For a session that goes through it as a lesson. */
export function teaching(recording: Recording, scenario: Scenario, system?: System): TestDisk {
  return playing(recording, scenario, createLesson(recording, scenario.title, system));
}
