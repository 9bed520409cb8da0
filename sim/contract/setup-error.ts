import type { Participant } from './membership.ts';

/**
 * An error in a scenario that no schema can find. If `configure` throws it, the message begins with
 * the setting (`ids: 16 does not fit`), with `nodes` or `participants`, or `participant` names the
 * one with the error; the user sees that line.
 *
 * Before the run, Peerscope also tries the scenario's operations, joins and scalings, with
 * processes that have no state yet. The user then sees the argument that the message names. If it
 * is thrown later, the user sees the line of the current action.
 */
export class SetupError extends Error {
  override readonly name = 'SetupError';
  /** The place of the error below `participants:`. */
  readonly participant: { readonly entry: string; readonly key: string | null } | null;
  /** The position in the scenario; the engine fills it in. */
  place: { readonly line: number; readonly column: number } | null = null;
  /** For a wrong name: the names that would be right. The user sees the nearest one. */
  known: readonly string[] = [];
  /** @internal For settings in conflict: values by their keys in `config`, each of which resolves it. */
  remedies?: Readonly<Record<string, string | number>>;
  /** @internal Whether the action may be right after more processes have joined. */
  needsJoins?: boolean;

  /** By name: the module of a user's own system may have another copy of this class. */
  static override [Symbol.hasInstance](error: unknown): boolean {
    return error instanceof Error && error.name === 'SetupError';
  }

  /** @param key the participant's key with the error. */
  constructor(message: string, participant: Participant | null = null, key: string | null = null) {
    super(message);
    this.participant = participant === null ? null : { entry: participant.entry, key };
  }
}
