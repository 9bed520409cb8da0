/** Why a search without a violation is no pass. */
import { findMissingPropertyEvidence } from '../../report/expectations/evidence.ts';
import { formatMissingEvidence } from '../../report/expectations/missing-evidence.ts';
import { isUsersProperty } from '../../report/expectations/missing-fields.ts';
import { truthInEachState } from '../../report/expectations/requirement.ts';
import type { Action, Plan } from '../../scenario/plan.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { Model } from './moves.ts';
import { checkedProperties, type SearchResult } from './search.ts';

/** Enough for a scenario that is small enough to be searched. */
const MAX_EVENTS = 100_000;

/** Each reason says what happened, and what the user can do. None for a pass. */
export function listUndecided(searched: SearchResult, { plan, actions }: Model): readonly string[] {
  const { ending, gaveUp, attempts, operations } = searched;
  if (gaveUp !== null) return [`the check of "${gaveUp.property}" gave up: ${gaveUp.message}.`];
  if (ending === 'stopped') return ['the search was interrupted.'];
  if (ending === 'states') return ['the search was cut short. Raise --states, or narrow the other bounds.'];
  const impossible = actions.filter(({ action }, act) => attempts[act] === 0 && !mayBeNeedless(action));
  const aboutResults = checkedProperties(plan).filter(({ property }) => {
    const { aboutAnswers, isRequired } = plan.system.properties[property] ?? {};
    return aboutAnswers !== undefined && !isRequired;
  });
  // As in a hunt, bounds on metrics and `sometimes` describe the scenario's own run.
  const aboutTime = plan.expect.filter(
    ({ requirement: { kind } }) => kind !== 'bounds' && kind !== 'sometimes' && truthInEachState(kind) === null,
  );
  return [
    ...impossible.map(({ label }) => `"${label}" was never carried out. Change or remove it, or widen the bounds.`),
    ...(operations.succeeded > 0 ? [] : aboutResults).map(
      ({ property }) => `"${property}" had no result to check. Add an operation, or widen the bounds.`,
    ),
    ...aboutTime.map(({ text }) => `"${text}" needs a clock. Test it with hunt, and remove it here.`),
    ...listMistakes(plan),
  ];
}

/** A user's property that cannot fail, as one that reads a misspelt field. One run of the scenario shows that. */
function listMistakes(plan: Plan): readonly string[] {
  const checked = new Set(checkedProperties(plan).map(({ property }) => property));
  const names = [...checked].filter((name) => isUsersProperty(name, plan.system));
  if (names.length === 0) return [];
  const run = new Simulation(plan, { gauges: false });
  run.runUntil(plan.durationUs, MAX_EVENTS);
  return names.flatMap((name) => {
    // The search itself counts the results, since another order of events may have some.
    const missing = findMissingPropertyEvidence(name, run, []);
    return missing?.cause === 'mistake' ? `"${name}" was not checked: ${formatMissingEvidence(missing)}` : [];
  });
}

function mayBeNeedless(action: Action): boolean {
  return action.kind === 'restart' || ('guard' in action && action.guard === true);
}
