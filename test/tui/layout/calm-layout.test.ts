/** What a reader of the default screen sees in the five starters: before, during and after their fault at 20 s. */
import { describe, expect, test } from 'vitest';
import { formatTitle } from '../../../sim/base/format.ts';
import { greetings } from '../../player/open.ts';
import { eachNth } from '../../support/long.ts';
import { at, MIDDLE, openScenario, SMALL } from '../../support/ui/open-scenario.ts';
import { listPanels } from '../split-panels.ts';

const SYSTEMS = ['chord', 'gossip', 'news', 'supernode', 'superpeer'];
const cases = SYSTEMS.flatMap((system) => [SMALL, MIDDLE].map((size) => ({ system, size })));

test.each(eachNth(3, cases))(
  '$system at $size.columns columns names its run, and cuts no headline',
  ({ system, size }) => {
    const { press, screen, view } = openScenario(`start/${system}`, { size });
    const { about } = view();
    for (const time of ['15s', '20.5s', '23s']) {
      press(...at(time));
      const header = screen().split('\n').slice(0, 4).join('\n');
      expect(header).toContain(formatTitle(about));
      expect(header).toContain(`${system} (${about.variant}), seed ${about.seed}`);
      expect(header).not.toContain('…');
      expect(header.includes(' crashed ')).toBe(time !== '15s');
      expect(screen()).toMatch(size === SMALL ? /1-9 panels/ : /9 Events/);
      expect(/Gauges.*Requests/s.test(screen())).toBe(size === MIDDLE);
    }
  },
);

test('`i` switches to the detailed screen and back, and another panel needs no switch', () => {
  const { press, screen } = openScenario('start/chord', { size: SMALL });
  const hasTabs = (...keys: readonly string[]) => {
    press(...keys);
    return screen().includes('9 Events');
  };
  expect([hasTabs(), hasTabs('i'), hasTabs('i'), hasTabs('3'), hasTabs('escape')]).toEqual([
    false,
    true,
    false,
    true,
    false,
  ]);
});

test('a click on a name in the picture selects its node', () => {
  const { press, screen, view } = openScenario('start/chord', { size: SMALL });
  const rows = screen().split('\n');
  const row = rows.findIndex((each) => each.includes('n13'));
  press(`click ${rows[row].indexOf('n13') + 2} ${row + 1}`);
  expect(view().inspected?.peer.name).toBe('n13');
});

test('the list counts the events that it omits', () => {
  const { press, screen } = openScenario('start/superpeer', { size: SMALL });
  press(...at('23s'));
  const [, omitted] = /What happened (\d+) more/.exec(screen());
  const shown = screen().match(/^ 0:\d\d . /gm);
  press('9');
  expect(Number(omitted) + shown.length).toBe(screen().match(/^ 0:\d\d . /gm).length);
});

test('the pin of a wrong result expires, also at the recovery, and its count stays', () => {
  const { press, screen } = openScenario('start/superpeer', { size: SMALL });
  press(...at('21s'));
  expect(screen()).toContain('no result (incomplete) at 0:20');
  for (const time of ['23s', '35s']) {
    press(...at(time));
    expect(screen()).not.toContain('at 0:20');
  }
  expect(screen()).toContain('requests: 1 no result');
});

test('a notice expires while the run plays, and a branch offers its comparison', () => {
  const { press, screen, clock } = openScenario('start/chord', { size: SMALL });
  const footer = () => screen().trimEnd().split('\n').at(-1);
  press('space', 'x', 'c', 'n', '3', 'enter');
  expect(footer()).toMatch(/branch 1.*c compare/);
  for (let seconds = 0; seconds < 10; seconds++) clock.pass(1000);
  expect(footer()).not.toContain('branch 1');
  expect(footer()).toContain('c compare');
});

test('the last screen has the verdict and the final state', () => {
  const { press, screen } = openScenario(
    '{ system: chord, nodes: 6, duration: 60s,\n faults: { at: 1s, crash: n1 }, expect: [at most one ring: always] }',
    { size: SMALL },
  );
  press('end');
  expect(screen()).toMatch(/1 expectation passed +Now the system is in order\./);
});

describe('a ring of 20 peers', () => {
  const open = (rest: string, time: string) => {
    const run = openScenario(`{ system: chord, nodes: 20, duration: 20s,\n ${rest} }`, { size: SMALL });
    run.press(...at(time));
    return run.screen().split('\n').slice(4, 17).join('\n');
  };

  test('names at least half of them while it is quiet', () => {
    expect(new Set(open('seed: 1', '1s').match(/n\d+/g)).size).toBeGreaterThanOrEqual(10);
  });

  test('shows a crash', () => {
    expect(open('faults: { at: 2s, crash: n16 }', '3s')).toContain('n16 crashed');
  });
});

test.each([SMALL, MIDDLE])('no panel of a ring without requests is empty at $columns columns', (size) => {
  for (const config of ['{ idBits: 9, routeBy: fingers }', '{}']) {
    const run = openScenario(`{ system: chord, nodes: 36, duration: 5s,\n config: ${config} }`, { size });
    expect(listPanels(run).filter(({ lines }) => lines.join('').trim() === '')).toEqual([]);
  }
});

test('under churn, the list stays while stories and requests take turns', () => {
  const run = openScenario(
    '{ system: chord, nodes: 8, duration: 60s,\n churn: { crashes: 4/min, joins: 4/min }, workload: { lookup: { rate: 1/s } } }',
    { size: SMALL },
  );
  run.skipUntil(() => run.view().story !== null);
  const seen = new Set<string>();
  for (let second = 0; second < 20; second++) {
    run.press(...at('+1003ms'));
    seen.add(`${run.view().story?.kind ?? 'request'}: ${listPanels(run)[1].name}`);
  }
  expect([...seen]).toEqual(['churn: story', 'request: story']);
});

test('the clock has microseconds only after a step to an event', () => {
  const { press, screen } = openScenario('start/chord');
  const hasMicroseconds = (keys: readonly string[]) => {
    press(...keys);
    return /\.\d{6}/.test(screen().split('\n')[1]);
  };
  expect([[], ['right'], ['n'], at('1s'), ['left'], [']']].map(hasMicroseconds)).toEqual([
    false,
    true,
    true,
    false,
    true,
    false,
  ]);
});

test("the headline names the user's pending request during the steps of a repair", () => {
  const { press, screen, view } = openScenario('demo/chord', { size: SMALL });
  press('o', 'enter', ...'lookup', 'space', ...'50', 'enter', 'space', ')', 'x', 'c', ...'45', 'enter');
  expect(view()).toMatchObject({ followed: { endUs: null }, scene: { showsChanges: true } });
  expect(screen().split('\n')[2]).toMatch(/45 crashed.*lookup 50/);
});

test('the badge of a branch does not move the clock', () => {
  const { press, screen } = openScenario('start/chord', { size: SMALL });
  const findClock = () => screen().split('\n')[1].indexOf('00:00.000');
  const before = findClock();
  press('x', 'c', 'n', '3', 'enter');
  expect([findClock(), screen().split('\n')[0].includes('branch 1')]).toEqual([before, true]);
});

test('a ring stays in place when the first gauges and results arrive', () => {
  const run = openScenario('start/chord');
  const { size } = listPanels(run)[0];
  run.press(...at('3s'));
  expect(listPanels(run)[0].size).toEqual(size);
});

test('at 120 × 40, correct requests are counted, and only those that went wrong are listed', () => {
  const text = `${greetings(['1s', 0, 1], ['2s', 1, 0], ['4s', 0, 2], ['6s', 0, 1])}faults: { at: 3s, crash: greeter-2 }`;
  const { press, screen } = openScenario(text, { size: { columns: 120, rows: 40 } });
  press(...at('3s'));
  expect(screen()).toContain('requests: 2 correct');
  expect(screen()).not.toMatch(/✓ greeter/);
  press(...at('7s'));
  expect(screen()).toMatch(/✗ 4\.\d+s .*greet 2/);
  expect(screen()).not.toMatch(/✓ greeter/);
});

test('beside the picture, the description leaves out what the title says', () => {
  const { press, screen } = openScenario('chord-churn', { size: { columns: 120, rows: 40 } });
  expect(screen()).not.toContain('Shows:');
  press('8');
  expect(screen()).toContain('Shows:');
});

test('a gauge appears once it has been other than 0', () => {
  const { press, screen } = openScenario('start/chord', { size: MIDDLE });
  press(...at('15s'));
  expect(screen()).toMatch(/members +\d/);
  expect(screen()).not.toContain('stale fingers');
  press(...at('40s'));
  expect(screen()).toContain('stale fingers');
});
