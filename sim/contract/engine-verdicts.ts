import type { System } from './system.ts';

export const UNSERVED = 'unserved';
/** Only reports have this verdict: the operation may still end, and then gets the judge's. */
export const OVERDUE = 'overdue';

/** The verdicts that the engine assigns, in every system. */
export const ENGINE_VERDICTS: System['judge']['verdicts'] = {
  aborted: { good: false, description: 'The process stopped before the operation completed.' },
  [UNSERVED]: {
    good: false,
    description:
      'No process could run the operation: that of the client had not joined or had given up, or none was running.',
  },
  [OVERDUE]: { good: false, description: 'The operation is still pending, and older than the `overdue` bound.' },
};
