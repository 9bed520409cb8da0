/** On the detailed screen, the first wrong result stays while the run goes on, until the user acts on it. */
import { expect, test } from 'vitest';
import type { ControlsOptions } from '../../../tui/controls.ts';
import { greetings } from '../../player/open.ts';
import { at, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

/** The greetings at 2 s and at 4 s fail. */
const SCENARIO = `${greetings(['2s', 0, 2], ['4s', 1, 2], ['6s', 0, 1])}faults: [ { at: 1s, crash: greeter-2 } ]\n`;

function playPastBoth(changes: Partial<ControlsOptions> = {}) {
  const run = openScenario(SCENARIO, { size: SMALL, playing: true, isDetailed: true, ...changes });
  run.session.driver.redraw();
  run.clock.pass(7000);
  return { ...run, headline: () => run.screen().split('\n')[1] };
}

test('a badge names the first one and its key, beside the request that the picture shows', () => {
  const { headline, dashboard } = playPastBoth();
  expect(headline()).toMatch(/^ greeter-0: greet 1 .*✗ wrong at 2\.0s +y why\?/);
  expect(dashboard.ui.pace.playing).toBe(true);
});

test.each([
  [['space'], true],
  [['n', 'escape'], true],
  [['3'], true],
  [['escape'], false],
  [['!'], false],
  [at('1s'), false],
])('after %j it is pinned: %s', (keys, isPinned) => {
  const { headline, press } = playPastBoth();
  press(...keys);
  expect(headline().includes('y why?')).toBe(isPinned);
});

test.each([
  ['the pinned one', [], false, 2],
  ['the latest one, once the first is dismissed', ['escape'], false, 4],
  ['the latest one in a key script', [], true, 4],
])('y explains %s', (_, keys, isScripted, second) => {
  const { press, view, dashboard } = playPastBoth({ isScripted });
  press(...keys, 'y');
  expect(dashboard.ui.explanation).not.toBeNull();
  expect(Math.floor(view().nowUs / 1e6)).toBe(second);
});

test.each([
  ['greetings correct: { at least: 10% }', /✓ 1 expectation passed +Requests: 2 wrong\..* y +explain the first/],
  ['greetings correct: { at least: 90% }', /✗ 1 of 1 expectation failed +Requests: 2 wrong/],
])('at the end, with the check %s, the headline has the verdict', (check, verdict) => {
  const { press, screen } = openScenario(`${SCENARIO}expect: [ { ${check} } ]\n`, { size: SMALL });
  press('end');
  expect(screen().split('\n').slice(2, 4).join(' ')).toMatch(verdict);
});

test('the events list the fault and both wrong results, in order of time', () => {
  const { press, screen } = playPastBoth();
  press('9');
  expect(screen()).toMatch(
    /1\.0s ▾ greeter-2 crashed\n +2\.0s ✗ wrong \(in vain\): greet 2\n +4\.0s ✗ wrong \(in vain\): greet 2/,
  );
});

test.each([
  ['90%', false],
  ['10%', true],
])(
  'results of which the scenario allows %s are not pinned; at the end, they have failed it: %s',
  (share, hasFailed) => {
    const run = openScenario(`${SCENARIO}expect: { greetings in vain: { at most: ${share} } }`, {
      size: SMALL,
      playing: true,
    });
    run.session.driver.redraw();
    run.clock.pass(7000);
    expect(run.screen().split('\n').slice(2, 4).join()).not.toContain('why');
    run.press('end');
    expect(/✗ 1 of 1 expectation failed.*explain why/s.test(run.screen())).toBe(hasFailed);
    run.press('y');
    expect(run.screen().includes('Why did "greetings in vain')).toBe(hasFailed);
  },
);

test('after the selected message has arrived, y explains the missed bound, at the end', () => {
  const text = `${SCENARIO}expect: { greetings correct: { at least: 90% } }`;
  const { press, view, dashboard } = openScenario(text, { size: SMALL, isScripted: true });
  press(...at('6.05s'), 'm', 'end');
  expect(dashboard.ui.message).not.toBeNull();
  press('y');
  expect(Math.floor(view().nowUs / 1e6)).toBe(10);
});

test('on the calm screen, a wrong result does not stand beside a join of churn', () => {
  const text = `{ system: chord, duration: 40s, nodes: 8, config: { stabilize: 5s }, churn: { joins: 0.4/s },
    workload: { lookup: { rate: 5/s } } }`;
  const { press, screen, view } = openScenario(text, { size: SMALL });
  const headlines: string[] = [];
  for (let second = 1; second < 40; second++) {
    press(...at(`${second}s`));
    const isRecent = view().wrongResults.some(({ timeUs }) => timeUs > (second - 9) * 1e6);
    if (isRecent && view().story?.kind === 'churn') headlines.push(screen().split('\n').slice(2, 4).join());
  }
  expect(headlines).not.toEqual([]);
  expect(headlines.filter((each) => /joined.*✗ wrong/.test(each))).toEqual([]);
});
