import { formatDuration } from '../../base/time.ts';
import { parseSessions } from '../../files/sessions.ts';
import { parseTable } from '../../files/table.ts';
import { meanUs } from '../../random/equilibrium.ts';
import type { ScenarioSettings } from '../language/scenario.ts';
import type { ChurnPlan, TracedProcess } from '../plan.ts';
import type { Path } from '../tree.ts';
import type { ScenarioDraft } from './draft.ts';

type ChurnSettings = Exclude<ScenarioSettings['churn'], readonly unknown[]>;

const KINDS = ['joins', 'leaves', 'crashes', 'sessions', 'trace'];

export function churnPlan(settings: ChurnSettings, path: Path, draft: ScenarioDraft): ChurnPlan {
  const { sessions, trace } = settings;
  if (!KINDS.some((key) => draft.has([...path, key]))) {
    draft.contradiction(path, `at least one of: ${KINDS.join(', ')}`);
  }
  if (sessions?.equilibrium === true) checkEquilibrium(settings, path, draft);
  const traced = trace && { ...trace, processes: tracedProcesses(trace.file, [...path, 'trace'], draft) };
  return {
    joinsPerSecond: settings.joins,
    leavesPerSecond: settings.leaves,
    crashesPerSecond: settings.crashes,
    sessions: sessions ?? null,
    trace: traced ?? null,
    ...draft.window(path, settings.from, settings.until),
    keep: settings.keep,
    ...(draft.isBefore('0.4.0') ? { countsLeaving: true } : {}),
    guard: settings.guard,
    place: draft.locate(path),
  };
}

function checkEquilibrium({ sessions, from = 0 }: ChurnSettings, path: Path, draft: ScenarioDraft): void {
  if (from > 0) draft.contradiction([...path, 'from'], 'no `from` with `equilibrium`, which is the state at the start');
  for (const key of ['length', 'downtime'] as const) {
    const mean = sessions === undefined ? 0 : meanUs(sessions[key]);
    if (mean === Number.POSITIVE_INFINITY || (key === 'length' && mean === 0)) {
      const expected = 'a distribution with a finite mean greater than 0, because there is no equilibrium without it';
      draft.contradiction([...path, 'sessions', key], expected);
    }
  }
}

/** The sessions of each participant in the file. */
function tracedProcesses(file: string, path: Path, draft: ScenarioDraft): readonly TracedProcess[] {
  const text = draft.content(path, file);
  if (text === null) return [];
  const { problems, durationUs } = draft;
  const table = parseTable(file, text);
  if (table.rows.length === 0) problems.value(path, null, `${file} has no rows`);
  const { participants, form } = parseSessions(table, durationUs, problems.cell.bind(problems));
  draft.files.push({ file, form });
  const isLate = participants.every(({ changesUs }) => changesUs[0] >= durationUs);
  if (isLate && problems.none && participants.length > 0)
    draft.contradiction(path, `sessions before the end of the run, which is ${formatDuration(durationUs)}`);
  return participants;
}
