import { expect, test } from 'vitest';
import { ScriptRunner } from '../../tui/script-runner.ts';
import { openScenario } from '../support/ui/open-scenario.ts';

const SCENARIO = `{ system: news, nodes: 2, duration: 10s,
  faults: { at: 1s, crash: [commission1, commission2] }, expect: [every area is served: always] }`;

test('`Y` right after `y` waits for the cause, and removes it', () => {
  const { dashboard, clock, view } = openScenario(SCENARIO, { isScripted: true });
  const runner = new ScriptRunner(
    ['!', 'y', 'Y'].map((key) => ({ kind: 'key', key })),
    dashboard,
  );
  clock.passUntil(() => {
    runner.go(clock.now());
    return runner.isOver;
  });
  expect(view().timeline.injections.map(({ label }) => label)).toEqual([expect.stringMatching(/^without "crash/)]);
});

test('other keys and waits go on while an explanation grows, so a cast keeps its times', () => {
  const { dashboard, clock } = openScenario(SCENARIO, { isScripted: true });
  const keys = ['!', 'y', 'pagedown'].map((key) => ({ kind: 'key', key }) as const);
  const runner = new ScriptRunner([...keys, { kind: 'wait', ms: 0 }], dashboard);
  clock.passUntil(() => {
    runner.go(clock.now());
    return runner.isOver;
  });
  expect(dashboard.ui.explanation?.isFinal).toBe(false);
});
