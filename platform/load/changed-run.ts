/** With `--set` or `--seed`, a recording stands for a scenario: its own, with the injections in the script. */
import { basename } from 'node:path';
import { overridesFor } from '../../session/playback/timeline.ts';
import { extendScenario } from '../../session/recording/branch-scenario.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import { SECOND } from '../../sim/base/time.ts';
import { describeUnusedParts } from '../../sim/recording/lecture.ts';
import { explainRecordedOnly } from '../../sim/recording/outputs.ts';
import { injectionsOf } from '../../sim/recording/recording.ts';
import { toScriptEntry } from '../../sim/scenario/label.ts';
import { durationText } from '../../sim/scenario/language/quantities.ts';
import { NUMBERED } from '../../sim/tools/why/entries.ts';
import { InputError } from '../process/errors.ts';
import type { LoadContext } from './context.ts';
import { loadPlayableRecording } from './recording.ts';

/**
 * The bookmarks, the title and the scenario's comments describe the recorded run, so none of them is kept.
 * @param changes are only named here; the caller applies them.
 */
export async function loadChangedRun(file: string, changes: readonly string[], context: LoadContext) {
  const { recording, plan, code } = await loadPlayableRecording(file, context);
  const injections = injectionsOf(recording);
  // Without this fault the run might pass, and any change would look like a fix.
  const numbered = injections.find(({ action }) => NUMBERED.includes(action.kind));
  const obstacle = numbered ? `"${numbered.label}" names an event of the recorded run` : explainRecordedOnly(plan);
  if (obstacle !== null) throw new InputError(`${file} cannot run with other settings: ${obstacle}`);
  if (injections.length > 0 && changes.some((each) => /^\s*script\s*=/.test(each)))
    throw new InputError(
      `--set script would replace the faults and operations of ${file}\n  hint: --set faults=... keeps them, and so does a change of one entry`,
    );
  const unused = describeUnusedParts(recording, 'a changed run');
  if (unused !== null) context.warn?.(`${escapeLine(`${file}: ${unused}`)}\n`);
  // An injection follows the events of its instant, but an entry of a script precedes them.
  // Those events may be delayed effects of earlier injections, so the delay grows.
  const events = [...new Set(injections.map(({ event }) => event))];
  const timesUs = injections.map(({ us, event }) => us + 1 + events.indexOf(event));
  const script = injections.map(({ action }, index) => ({
    at: durationText(timesUs[index]),
    ...toScriptEntry(action, plan.system.operations),
  }));
  const isTooShort = timesUs.some((us) => us >= plan.durationUs);
  const coolDownUs = isTooShort ? (plan.coolDownUs ?? 0) + SECOND : undefined;
  const title = `title=${JSON.stringify(`Not as recorded: ${changes.join(', ')}`)}`;
  const overrides = [...overridesFor({ coolDownUs }, recording.overrides), title];
  const body = extendScenario(recording.scenario.text, script, { overrides, seed: plan.seed });
  const shows = `this is not the recorded run. It repeats ${basename(file)} with ${changes.join(', ')}.`;
  const text = `# Shows: ${escapeLine(shows)}\n${body.replace(/^(?:(?:#.*)?\n)+/, '')}`;
  return { text, systems: new Map([[plan.system.name, plan.system]]), code };
}
