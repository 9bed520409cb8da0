/** What both UIs show of a system without a judge. */
import { expect, test } from 'vitest';
import { toOperationView } from '../../../extensions/web/browser/worker/page-state.ts';
import { countAnswers } from '../../../player/view/statistics.ts';
import { frameText } from '../../../tui/index.ts';
import { loadText } from '../../support/load-text.ts';
import { counters, TWO_REQUESTS } from '../../support/systems/counters.ts';
import { playedTo, viewModelOf } from '../../support/ui/panel-props.ts';

const { plan, scenario } = loadText(TWO_REQUESTS, { systems: new Map([['counters', counters()]]) });

test.each(['picture', 'answers', 'metrics', 'log'])('the dashboard says "not judged" in the view %s', (view) => {
  const edits = { overrides: [], seed: undefined };
  const frame = frameText({ plan, scenario, edits, flags: { at: '3s', view } }, { columns: 120, rows: 30 });
  expect(frame).toContain('not judged');
  expect(frame).not.toMatch(/correct|right|✓/);
});

test('the web UI gets the same for its list of answers', () => {
  const player = playedTo(plan, 3_000_000);
  const view = viewModelOf(player);
  expect(countAnswers(view.statistics)).toMatchObject({ right: 0, wrong: 0, unjudged: 2 });
  expect(toOperationView(player.simulation.history[0], view).verdict).toBe('not judged');
});
