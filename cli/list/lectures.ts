/** Lists the recorded lectures in a folder, each with the command that replays it. */

import { orNull } from '../../loader/process/errors.ts';
import { portableJoin } from '../../loader/process/paths.ts';
import { type Env, resolveUserPath } from '../../loader/process/user.ts';
import { listFolder } from '../../loader/read.ts';
import { loadRecording } from '../../loader/read-recording.ts';
import { escapeLine, shellQuote } from '../../sim/base/escape.ts';
import { capitalize } from '../../sim/base/format.ts';
import { isLecture } from '../../sim/recording/lecture.ts';
import { parseHeader } from '../../sim/scenario/syntax/header.ts';
import { type Layout, paragraph } from '../text/layout.ts';

interface ListedLecture {
  readonly file: string;
  readonly shows: string;
}

/** Looks in the folder itself, and in its folders `lectures` and `lessons`. */
export function listLectures(dir: string, env: Env): readonly ListedLecture[] {
  return [dir, portableJoin(dir, 'lectures'), portableJoin(dir, 'lessons')]
    .flatMap((folder) =>
      listFolder(resolveUserPath(folder, env), /\.recording$/).map((name) => portableJoin(folder, name)),
    )
    .flatMap((file) => {
      const recording = orNull(() => loadRecording(file, env));
      if (recording === null || !isLecture(recording)) return [];
      return { file, shows: capitalize(parseHeader(recording.scenario.text).shows ?? '') };
    });
}

export function lectureLines(
  lectures: readonly ListedLecture[],
  { palette, width }: Layout,
  program: string,
): readonly string[] {
  const lines = lectures.flatMap(({ file, shows }) => [
    palette.dim(`  ${program} replay ${escapeLine(shellQuote(file))}`),
    ...paragraph(escapeLine(shows), 4, width),
  ]);
  return lines.length === 0 ? [] : [palette.heading('Lectures'), ...lines, ''];
}
