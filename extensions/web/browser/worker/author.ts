/** The requests of the panel in which a teacher writes a lesson about the open run. */
import packageJson from '../../../../package.json' with { type: 'json' };
import { readMoment } from '../../../../player/time-travel/player.ts';
import type { Plan } from '../../../../sim/index.ts';
import type { RecordingOrigin } from '../../../../sim/recording/recording.ts';
import {
  type CurrentLocation,
  type Draft,
  type DraftStop,
  isOnCommonPrefix,
  type StopLocation,
} from '../../authoring/draft.ts';
import { parseDraft, serializeDraft, validateStop } from '../../authoring/draft-file.ts';
import { draftRunData } from '../lesson/author/run.ts';
import { loadRun } from './load.ts';
import { requireSession, type WorkerState } from './state.ts';

/** Pauses the run, and returns its position and the selected process. */
export function pauseAndLocate(_: object, state: WorkerState): CurrentLocation {
  const { session } = requireSession(state);
  const { player, driver } = session;
  session.act({ kind: 'pause' });
  // An open explanation would hide the author's panel.
  session.act({ kind: 'dismiss' });
  player.finishSeek();
  driver.halt();
  const { simulation, timeline } = player;
  const { selected } = session.getSnapshot();
  // The selected process may not have started yet at this position.
  const look = selected === null || selected >= simulation.world.size ? null : simulation.world.process(selected).name;
  return {
    origin: currentOrigin(state),
    changes: timeline.injections,
    place: { ...readMoment(player), look },
  };
}

/** The open lesson as a draft; null if the run is not a lesson. */
export function loadLessonDraft(_: object, state: WorkerState): Draft | null {
  const { session, recordings } = requireSession(state);
  const recording = recordings.files.replay?.recording;
  if (recording === undefined || session.getSnapshot().lesson === null) return null;
  const origin = currentOrigin(state);
  return parseDraft(recording, loadPlan(origin, state), origin.engine);
}

/** Seeks to a location of the draft. @returns false if no branch of the open run contains it. */
export function visitStop(
  { draft, location }: { readonly draft: Draft; readonly location: StopLocation },
  state: WorkerState,
): boolean {
  const { session } = requireSession(state);
  const { player } = session;
  const origin = currentOrigin(state);
  const end = { event: Infinity, injections: draft.changes.length };
  const timeline = player.timelines.find(({ injections }) =>
    isOnCommonPrefix(draft, end, { origin, changes: injections }),
  );
  if (timeline === undefined || session.getSnapshot().lesson !== null) return false;
  session.act({ kind: 'dismiss' });
  session.jumpTo(timeline, location, location.timeUs);
  const selected = location.look === null ? undefined : player.simulation.world.named(location.look);
  session.act({ kind: 'select', peer: selected?.address ?? null });
  return true;
}

export function validateDraftStop({ stop }: { readonly stop: DraftStop }) {
  return validateStop(stop);
}

/** @returns the text of the lesson's recording, or the errors in the draft. */
export function writeLesson({ draft }: { readonly draft: Draft }, state: WorkerState) {
  return serializeDraft(draft, loadPlan(draft.origin, state));
}

/** The origin of the open run, with the version of this program. */
function currentOrigin(state: WorkerState): RecordingOrigin {
  const { scenario, seed, overrides } = requireSession(state).recordings.origin;
  return { engine: packageJson.version, scenario, seed, overrides };
}

function loadPlan(origin: RecordingOrigin, { systems }: WorkerState): Plan {
  return loadRun(draftRunData(origin, null), systems).plan;
}
