/**
 * Keeps the controls' values in the URL, as `?set=config.replicas=3`, for reloads and copied links.
 */
import type { RunData } from '../../../../player/run-data.ts';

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

export function writeUrlOverrides({ scenario, overrides }: RunData): void {
  if (pageRun === null || pageRun.recording !== null || pageRun.scenario.text !== scenario.text) return;
  const url = new URL(location.href);
  url.searchParams.delete('set');
  for (const edit of overrides) url.searchParams.append('set', edit);
  history.replaceState(null, '', url);
}
