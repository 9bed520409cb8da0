/** The lessons in a folder, for a list: the command that starts one, and a line for each. */

import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { bookmarksOf } from '../../sim/recording/recording.ts';
import { capitalized } from '../../sim/report/format.ts';
import { headOf } from '../../sim/scenario/head.ts';
import { visible } from '../../sim/visible.ts';
import { loadRecording } from '../files/recording-file.ts';
import type { Palette } from '../shell/colour.ts';
import { fromUser } from '../shell/from-user.ts';
import type { Shell } from '../shell/shell.ts';
import { table } from '../text/layout.ts';

const ENDING = '.recording';

interface ListedLesson {
  readonly file: string;
  readonly shows: string;
}

/** @param dir has the folder `lessons`. */
export function lessonsIn(dir: string, env: Shell['env']): readonly ListedLesson[] {
  const folder = join(dir, 'lessons');
  return filesIn(fromUser(folder, env)).flatMap((name) => {
    const file = join(folder, name);
    const shows = lessonTitle(file, env);
    return shows === null ? [] : [{ file, shows }];
  });
}

export function lessonLines(
  lessons: readonly ListedLesson[],
  palette: Palette,
  width: number,
  program: string,
): readonly string[] {
  if (lessons.length === 0) return [];
  const rows = lessons.map(({ file, shows }) => [visible(basename(file, ENDING)), visible(shows)]);
  return [
    palette.heading('Lessons'),
    palette.dim(`  ${program} replay --lesson ${visible(lessons[0].file)}`),
    ...table(rows, ['left', 'left'], 2, width),
    '',
  ];
}

function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
      .filter((name) => name.endsWith(ENDING))
      .sort();
  } catch {
    return [];
  }
}

/** Null if the file is not a lesson. */
function lessonTitle(file: string, env: Shell['env']): string | null {
  try {
    const recording = loadRecording(file, env);
    if (bookmarksOf(recording).length === 0) return null;
    const shows = headOf(recording.scenario.text).shows ?? '';
    return capitalized(shows);
  } catch {
    return null;
  }
}
