import type { Judgement } from '../../sim/protocol.ts';

/** Counts events that should not happen, and keeps a text for the first. */
export interface Incidents {
  readonly count: number;
  readonly first: string | null;
}

export const NO_INCIDENTS: Incidents = { count: 0, first: null };

export function addIncident(incidents: Incidents, text: string): Incidents {
  return { count: incidents.count + 1, first: incidents.first ?? text };
}

interface SearchIncidents {
  readonly wrong: Incidents;
  readonly falseNegatives: Incidents;
}

/** Counts the result of a search if it was wrong or a false negative. */
export function countSearchResult<J extends SearchIncidents>(judgeState: J, { verdict, why = '' }: Judgement): J {
  if (verdict === 'wrong') return { ...judgeState, wrong: addIncident(judgeState.wrong, why) };
  return verdict === 'false negative'
    ? { ...judgeState, falseNegatives: addIncident(judgeState.falseNegatives, why) }
    : judgeState;
}

const NAMES_SHOWN = 5;

/** A list of names for a sentence. A long list is cut, and `toName` is called only for the part that is shown. */
export function formatNames<T>(names: readonly T[], toName: (each: T) => string = String): string {
  const shown = names.slice(0, NAMES_SHOWN).map(toName).join(', ');
  return names.length <= NAMES_SHOWN ? shown : `${shown} and ${names.length - NAMES_SHOWN} more`;
}
