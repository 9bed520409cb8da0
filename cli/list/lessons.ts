/** The lessons in a folder, for a list: the command that starts one, and a line for each. */

import { basename, join } from 'node:path';
import { bookmarksOf } from '../../sim/recording/recording.ts';
import { capitalized } from '../../sim/report/format.ts';
import { headOf } from '../../sim/scenario/head.ts';
import { visible } from '../../sim/visible.ts';
import { namesIn } from '../files/read.ts';
import { loadRecording } from '../files/recording-file.ts';
import { orNull } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import { fromUser } from '../shell/user.ts';
import { type Layout, table } from '../text/layout.ts';

interface ListedLesson {
  readonly file: string;
  readonly shows: string;
}

/** @param dir has the folder `lessons`. */
export function lessonsIn(dir: string, env: Shell['env']): readonly ListedLesson[] {
  const folder = join(dir, 'lessons');
  return namesIn(fromUser(folder, env), /\.recording$/).flatMap((name) => {
    const file = join(folder, name);
    const recording = orNull(() => loadRecording(file, env));
    if (recording === null || bookmarksOf(recording).length === 0) return [];
    return [{ file, shows: capitalized(headOf(recording.scenario.text).shows ?? '') }];
  });
}

export function lessonLines(
  lessons: readonly ListedLesson[],
  { palette, width }: Layout,
  program: string,
): readonly string[] {
  if (lessons.length === 0) return [];
  const rows = lessons.map(({ file, shows }) => [visible(basename(file, '.recording')), visible(shows)]);
  return [
    palette.heading('Lessons'),
    palette.dim(`  ${program} replay --lesson ${visible(lessons[0].file)}`),
    ...table(rows, ['left', 'left'], 2, width),
    '',
  ];
}
