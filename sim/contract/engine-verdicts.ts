import type { System } from './system.ts';

export const UNSERVED = 'unserved';

/** The verdicts that the engine assigns, in every system. */
export const ENGINE_VERDICTS: System['judge']['verdicts'] = {
  aborted: { good: false, description: 'The process that ran the operation ended first.' },
  [UNSERVED]: {
    good: false,
    description:
      'The client had no process that could answer: its own had not joined, had given up, or none was running.',
  },
};
