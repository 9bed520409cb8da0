/**
 * Keeps the controls' values and the chosen challenge in the URL, for reloads and copied links:
 * `?set=config.replicas=3&challenge=Survive+churn`.
 */
import type { RunData } from '../../../../player/recording/run-data.ts';

/** The run that the URL refers to. The user may open another one later. */
let pageRun: RunData | null = null;

/** The page's run with the overrides in its URL. */
export function applyUrlOverrides(run: RunData): RunData {
  pageRun = run;
  const edits = new URLSearchParams(location.search).getAll('set');
  if (edits.length === 0 || run.recording !== null) return run;
  return {
    ...run,
    overrides: [...run.overrides.filter((edit) => !edits.includes(edit)), ...edits],
    event: null,
    fingerprint: null,
  };
}

/** Whether the URL opens this run's scenario. It has no place for the controls of a recording, or of a dropped file. */
const isPageRun = ({ scenario }: RunData) => pageRun?.recording === null && pageRun.scenario.text === scenario.text;

/** The title of the challenge that the URL names for this run, or null. */
export function readUrlChallenge(run: RunData): string | null {
  return isPageRun(run) && run.recording === null ? new URLSearchParams(location.search).get('challenge') : null;
}

/** @param challenge its title. @returns false if the URL cannot keep them. */
export function writeUrlOverrides(run: RunData, challenge?: string): boolean {
  if (!isPageRun(run)) return false;
  const url = new URL(location.href);
  for (const name of ['set', 'challenge']) url.searchParams.delete(name);
  for (const edit of run.overrides) url.searchParams.append('set', edit);
  if (challenge !== undefined) url.searchParams.set('challenge', challenge);
  history.replaceState(null, '', url);
  return true;
}
