import type { Kinded } from '../../sim/protocol.ts';

/**
 * A `describe.reaction` that selects these kinds only for the deprecated `reactions.kept`. Reports list
 * the changes of state instead.
 */
export function keepKinds<Note extends Kinded>(kinds: readonly Note['kind'][]): (note: Note) => Note | null {
  const select = (note: Note) => (kinds.includes(note.kind) ? note : null);
  return Object.assign(select, { isListed: () => false });
}
