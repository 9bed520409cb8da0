/** What the worker does for the author of a lesson. Each question has one answer. */
import {
  type CurrentLocation,
  type Draft,
  type DraftStop,
  isOnCommonPrefix,
  type StopLocation,
} from '../../session/lesson/draft.ts';
import { parseDraft, serializeDraft, validateStop } from '../../session/lesson/draft-file.ts';
import type { Session } from '../../session/session.ts';
import type { Plan } from '../../sim/index.ts';
import type { RecordingOrigin } from '../../sim/recording/recording.ts';

interface Context {
  readonly session: Session;
  /** Of the run on the screen, with the version of this program. */
  readonly origin: RecordingOrigin;
  readonly planOf: (origin: RecordingOrigin) => Plan;
}

const QUESTIONS = {
  /** Pauses the run, and says where it is. */
  here({ session, origin }: Context, _: null): CurrentLocation {
    const { player, driver } = session;
    session.act({ kind: 'pause' });
    // An explanation has the place of the author's panel.
    session.act({ kind: 'dismiss' });
    player.finishSeek();
    driver.halt();
    const { position, simulation, timeline } = player;
    const { selected } = session.getSnapshot();
    // The selected process may start later than this moment.
    const look =
      selected === null || selected >= simulation.world.size ? null : simulation.world.process(selected).name;
    return { origin, changes: timeline.injections, place: { ...position, timeUs: simulation.nowUs, look } };
  },

  /** Null unless a lesson is open. */
  lesson({ session, origin, planOf }: Context, _: null): Draft | null {
    const recording = session.recordings?.files.replay?.recording;
    return recording === undefined || session.getSnapshot().lesson === null
      ? null
      : parseDraft(recording, planOf(origin), origin.engine);
  },

  /** Goes to a moment of the draft. False if no line of this run has it. */
  visit(
    { session, origin }: Context,
    { draft, place }: { readonly draft: Draft; readonly place: StopLocation },
  ): boolean {
    const { player } = session;
    const end = { event: Infinity, injections: draft.changes.length };
    const timeline = player.timelines.find(({ injections }) =>
      isOnCommonPrefix(draft, end, { origin, changes: injections }),
    );
    if (timeline === undefined || session.getSnapshot().lesson !== null) return false;
    session.act({ kind: 'dismiss' });
    session.visit(timeline, place, place.timeUs);
    const looked = place.look === null ? undefined : player.simulation.world.named(place.look);
    session.act({ kind: 'select', peer: looked?.address ?? null });
    return true;
  },

  check: (_: Context, stops: readonly DraftStop[]) => stops.flatMap(validateStop),

  write: ({ planOf }: Context, draft: Draft) => serializeDraft(draft, planOf(draft.origin)),
};

type Questions = typeof QUESTIONS;
export type Name = keyof Questions;
export type Given<N extends Name> = Parameters<Questions[N]>[1];
export type Result<N extends Name> = ReturnType<Questions[N]>;

/** The answer goes to the port that comes with it. */
export interface AuthorRequest {
  readonly kind: 'author';
  readonly name: Name;
  readonly given: unknown;
}

export type AuthorAnswer = { readonly result: unknown } | { readonly failure: string };

/** Never throws: a failure must not take the run, and the draft beside it, from the screen. */
export function answerAuthor({ name, given }: AuthorRequest, context: Context): AuthorAnswer {
  try {
    return { result: QUESTIONS[name](context, given as never) };
  } catch (error) {
    return { failure: error instanceof Error ? error.message : String(error) };
  }
}
