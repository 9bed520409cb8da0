/** What the dashboard shows of a system without a judge. */
import { expect, test } from 'vitest';
import { frameText } from '../../../tui/index.ts';
import { loadText } from '../../support/load-text.ts';
import { counters, TWO_REQUESTS } from '../../support/systems/counters.ts';

const { plan, scenario } = loadText(TWO_REQUESTS, { systems: new Map([['counters', counters()]]) });

test.each(['picture', 'answers', 'metrics', 'log'])('the dashboard says "not judged" in the view %s', (view) => {
  const edits = { overrides: [], seed: undefined };
  const frame = frameText({ plan, scenario, edits, flags: { at: '3s', view } }, { columns: 120, rows: 30 });
  expect(frame).toContain('not judged');
  expect(frame).not.toMatch(/correct|right|✓/);
});
