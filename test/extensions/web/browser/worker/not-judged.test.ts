import { expect, test } from 'vitest';
import { toOperationView } from '../../../../../extensions/web/browser/worker/page-state.ts';
import { loadText } from '../../../../support/load-text.ts';
import { counters, TWO_REQUESTS } from '../../../../support/systems/counters.ts';
import { playedTo, viewModelOf } from '../../../../support/ui/panel-props.ts';

const { plan } = loadText(TWO_REQUESTS, { systems: new Map([['counters', counters()]]) });

test('the list of answers says "not judged" for a system without a judge', () => {
  const player = playedTo(plan, 3_000_000);
  const view = viewModelOf(player);
  expect(view.statistics.counts).toMatchObject({ correct: 2, wrong: 0, judged: false });
  expect(toOperationView(player.simulation.history[0], view).result).toBe('not judged');
});
