/** One telling moment of a run, for its card on the site. */

import type { RunData } from '../../../../player/recording/run-data.ts';
import type { Session } from '../../../../player/session/session.ts';
import type { Bookmark } from '../../../../sim/recording/recording.ts';
import { loadRun } from './load.ts';
import { type PageState, toPageState } from './page-state.ts';
import { createSession } from './session.ts';
import type { WorkerState } from './state.ts';

/** A scenario is shown halfway through, and a demonstration at its end; but a long one at this time. */
const MAX_TIME_US = 90_000_000;

export function thumbnail({ run }: { readonly run: RunData }, { systems, clock }: WorkerState): PageState {
  const loaded = loadRun(run, systems);
  const stops = loaded.replay?.lesson?.stops ?? [];
  // Without its lesson, the picture has no letters of choices, and hides nothing.
  const replay = loaded.replay && { ...loaded.replay, lesson: null };
  const session = createSession({ ...loaded, replay }, run, null, clock, () => {});
  try {
    if (stops.length > 0) goToStep(session, stops);
    else goToTypicalTime(session);
    return toPageState(session.getSnapshot(), '');
  } finally {
    session.driver.stop();
  }
}

/** The step that shows the bug, or else the last one that shows the picture of the run. */
function goToStep(session: Session, stops: readonly Bookmark[]): void {
  const stop =
    stops.find(({ panel }) => panel === 'why') ??
    stops.findLast(({ sequence, compare }) => sequence === undefined && compare === undefined) ??
    stops[0];
  const { timeline, stops: positions = [] } = session.recordings ?? {};
  const position = positions[stops.indexOf(stop)];
  if (timeline != null) session.jumpTo(timeline, position, position.timeUs);
}

function goToTypicalTime(session: Session): void {
  const share = session.getSnapshot().view.isDemonstration ? 1 : 0.5;
  session.act({ kind: 'goTo', timeUs: Math.min(session.player.limitUs * share, MAX_TIME_US) });
  session.player.finishSeek();
}
