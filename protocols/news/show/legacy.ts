import { keepKinds } from '../../common/legacy-reactions.ts';
import type { Note } from '../types.ts';

/** @deprecated Reports use `describe.changes`. */
export const reaction = keepKinds<Note>([
  'dropped',
  'readmitted',
  'assigned',
  'tookOver',
  'deposed',
  'expelledStandby',
  'admittedStandby',
]);
