/** What the dashboard shows of a system without a judge. */
import { expect, test } from 'vitest';
import { defineMachine } from '../../../sim/protocol.ts';
import { frameText } from '../../../tui/index.ts';
import { loadText } from '../../support/load-text.ts';
import { counters, TWO_REQUESTS } from '../../support/systems/counters.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

const { plan, scenario } = loadText(TWO_REQUESTS, { systems: new Map([['counters', counters()]]) });

test.each(['picture', 'requests', 'metrics', 'log'])('the dashboard says "not judged" in the view %s', (view) => {
  const edits = { overrides: [], seed: undefined };
  const frame = frameText({ plan, scenario, edits, flags: { at: '3s', view } }, { columns: 120, rows: 30 });
  expect(frame).toContain('not judged');
  expect(frame).not.toMatch(/correct|right|✓/);
});

test('a narrow list of requests does not count results as correct when a request was aborted', () => {
  const waits = defineMachine({
    start: () => ({}),
    onOperation(state, { id }, ctx) {
      if (ctx.self === 0) ctx.complete(id, { kind: 'number', value: 1 });
      return state;
    },
  });
  const systems = new Map([['counters', counters({ roles: { peer: waits } })]]);
  const loaded = loadText(`${TWO_REQUESTS}faults: { at: 2.5s, crash: 1 }`, { systems });
  const run = openScenario(loaded, { size: { columns: 80, rows: 24 }, isDetailed: true });
  run.press(...at('3s'));
  expect(run.screen()).toMatch(/Requests 1 not judged, 1 ✗/);
});
