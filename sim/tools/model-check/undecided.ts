/** Why a search without a violation is no pass. */
import { truthInEachState } from '../../report/expectations/requirement.ts';
import type { Action } from '../../scenario/plan.ts';
import type { Model } from './moves.ts';
import { checkedProperties, type SearchResult } from './search.ts';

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
  ];
}

function mayBeNeedless(action: Action): boolean {
  return action.kind === 'restart' || ('guard' in action && action.guard === true);
}
