/** `--rewrite` replaces the draft, so it must not lose the time that an author has written. */
import type { Document } from 'yaml';
import { formatDuration } from '../base/time.ts';
import { parseYaml } from '../scenario/syntax/document.ts';
import type { Recording, RunPosition } from './recording.ts';
import type { RecordingProblem } from './source-location.ts';

/**
 * The first bookmark or injection that was not recorded at its written position.
 * @param text the draft. Only its text tells `at: 0s` from an entry that just follows the one above.
 */
export function findMovedEntry(given: Recording, updated: Recording, text: string): RecordingProblem | null {
  let draft: Document | undefined;
  const recorded = listEntries(updated);
  for (const [index, entry] of listEntries(given).entries()) {
    const { path, event, us } = entry;
    const reached = recorded[index];
    if (us === reached.us && event === reached.event) continue;
    draft ??= parseYaml(text);
    const key = ['at', 'us', 'event'].find((each) => draft?.hasIn([...path, each]));
    if (key === 'event' && event !== reached.event)
      return { path: [...path, key], what: 'expected a time in place of the event number, such as `at: 5s`' };
    if (key === undefined || key === 'event' || isAtWrittenTime(entry, reached.us)) continue;
    const end = reached.how === 'broken' ? 'a contract violation ends the run' : 'the run ends';
    const reason = us < reached.us ? 'entries must be in order of time, and the one above is' : end;
    const what = `${formatDuration(us)} cannot be kept: ${reason} at ${formatDuration(reached.us)}`;
    return { path: [...path, key], what };
  }
  return null;
}

export const isAtWrittenTime = ({ us, slackUs = 0 }: RunPosition, reachedUs: number) =>
  reachedUs >= us && reachedUs <= us + slackUs;

/** The entries of all branches, each with its path in the file and with how its branch ended. */
export function listEntries(recording: Recording) {
  const list = ({ moments, ended }: Pick<Recording, 'moments' | 'ended'>, above: readonly PropertyKey[]) =>
    moments.map((entry, index) => ({ ...entry, how: ended.how, path: [...above, 'moments', index] }));
  const listOthers = (key: 'earlier' | 'later') =>
    recording.lecture?.[key].flatMap((branch, index) => list(branch, ['lecture', key, index])) ?? [];
  return [...list(recording, []), ...listOthers('earlier'), ...listOthers('later')];
}
