import { describe, expect, it } from 'vitest';
import { Simulation } from '../../sim/index.ts';
import { eachNth } from '../support/long.ts';
import { keysOf, openDashboard } from '../support/ui/dashboard.ts';
import { at, openScenario } from '../support/ui/open-scenario.ts';
import { livelyPlan, quietPlan } from '../support/ui/plans.ts';
import { planFromText, shipped } from '../support/ui/scenarios.ts';
import { WHAT_IFS, type WhatIf } from './what-ifs.ts';

describe('the dashboard', () => {
  it('steps back ten and forward ten to the same fingerprint', () => {
    const { session, press } = openDashboard(quietPlan());
    press('g', ...keysOf('2s'), 'enter', 'right');
    const { simulation } = session.player;
    const [event, fingerprint] = [simulation.events, simulation.fingerprint];
    press('<', 'left', 'right', '>');
    expect([simulation.events, simulation.fingerprint]).toEqual([event, fingerprint]);
  });

  it('selects, inspects and filters', () => {
    const { dashboard, press, screen } = openDashboard(quietPlan());
    press('g', ...keysOf('2s'), 'enter', 's', ...keysOf('n3'), 'enter');
    expect(dashboard.ui.selected).toBe(3);
    expect(screen()).toContain('▸n3');
    press('enter');
    expect(dashboard.ui.main).toBe('inspector');
    expect(screen()).toContain('Timers');
    press('escape', '/', ...keysOf('kind:loss,outcome'), 'enter');
    expect(dashboard.ui.filter.kinds).toEqual(['loss', 'outcome']);
    expect(screen()).toContain('kind:loss,outcome');
    press('escape');
    expect(dashboard.ui.filter.kinds).toEqual([]);
  });

  it('crashes a node on a branch, and the trunk knows nothing of it', () => {
    const { session, press, screen } = openDashboard(quietPlan());
    press('g', ...keysOf('2s'), 'enter', 'n', 'x', 'c');
    expect(session.player.timeline.name).toBe('branch 1');
    expect(screen()).toContain('branch 1');
    expect(session.getSnapshot().view.peers[0].status).toBe('down');
    press('g', ...keysOf('4s'), 'enter', 't');
    expect(session.player.timeline.name).toBe('trunk');
    expect(session.getSnapshot().view.peers[0].status).toBe('up');
  });

  it('says why where nothing can be done', () => {
    const { dashboard, session, press, screen } = openDashboard(quietPlan());
    press('x', 'c');
    expect(screen()).toContain('select a node first (n)');
    press('escape', 'n', 'x', 'r');
    expect(dashboard.ui.notice?.text).toBe('n0 is not down');
    expect(session.player.timelines).toHaveLength(1);
  });

  it('compares a branch with the trunk', () => {
    const { dashboard, session, press, screen } = openDashboard(quietPlan());
    press('g', ...keysOf('2s'), 'enter', 'n', 'x', 'c', 'c');
    expect(dashboard.ui.overlay?.kind).toBe('difference');
    const text = screen();
    expect(text).toContain('The last common event is');
    expect(text).toContain('branch 1: ▾ crash n0');
    expect(text).toMatch(/The first event that differs:/);
    press('escape');
    expect(dashboard.ui.overlay).toBeNull();
    expect(session.player.timeline.name).toBe('branch 1');
  });

  it('finds the markers, forward and back', () => {
    const { dashboard, session, press } = openDashboard(livelyPlan());
    const { simulation } = session.player;
    press('}');
    expect(dashboard.ui.notice?.text).toBe('crash n1, restart after 500ms, all up is not true for now');
    const violated = simulation.events;
    press('}', '}');
    const further = simulation.events;
    expect(further).toBeGreaterThan(violated);
    press('{', '{');
    expect(simulation.events).toBe(violated);
    press('{');
    expect(dashboard.ui.notice?.text).toBe('Nothing found before this.');
    press('end', '}');
    expect(dashboard.ui.notice?.text).toBe('Nothing found up to the end.');
  });

  it('finds what went wrong, also if only the end of the run shows it', () => {
    const late = 'system: chord\nduration: 2m\nnodes: 8\nfaults: { at: 1m, crash: n3 }\nexpect:\n';
    const { dashboard, session, press } = openDashboard(
      planFromText(`${late}  - ideal ring: stable within 1s of the last fault`).plan,
    );
    press('!');
    expect(dashboard.ui.notice).toMatchObject({ text: 'ideal ring violated', tone: 'bad' });
    expect(session.player.simulation.nowUs).toBe(60_000_000);
    const inTime = openDashboard(planFromText(`${late}  - ideal ring: stable within 1m of the last fault`).plan);
    inTime.press('!');
    expect(inTime.dashboard.ui.notice?.text).toBe('Nothing found up to the end.');
  });

  it('keeps bookmarks with notes, and goes to them', () => {
    const { dashboard, session, press, screen } = openDashboard(quietPlan());
    press('g', ...keysOf('1s'), 'enter', 'b', ...keysOf('look here'), 'enter');
    const { simulation } = session.player;
    const marked = simulation.events;
    press('g', ...keysOf('5s'), 'enter', '{');
    expect(simulation.events).toBe(marked);
    expect(dashboard.ui.notice?.text).toBe('look here');
    press('home');
    expect(screen()).toContain('⚑');
    press('}');
    expect(simulation.events).toBe(marked);
  });

  it('goes where it is told, and says where it can not', () => {
    const { session, press, screen } = openDashboard(quietPlan());
    const { simulation } = session.player;
    press('g', ...keysOf('#200'), 'enter');
    expect(simulation.events).toBe(200);
    press('g', ...keysOf('+#10'), 'enter');
    expect(simulation.events).toBe(210);
    press('g', ...keysOf('1.5s'), 'enter', 'g', ...keysOf('-500ms'), 'enter');
    expect(simulation.nowUs).toBe(1_000_000);
    press('g', ...keysOf('3h'), 'enter');
    expect(screen()).toContain('the run ends at 10s');
    press('escape', 'g', ...keysOf('end'), 'enter');
    expect(simulation.finished).toBe(true);
    press('home');
    expect(simulation.events).toBe(session.player.firstEvent);
  });

  it('loses the selected message', () => {
    const { dashboard, session, press } = openDashboard(quietPlan());
    press('g', ...keysOf('2s'), 'enter');
    for (let i = 0; i < 50 && session.getSnapshot().view.flights.length === 0; i++) press('right');
    press('m');
    const message = session.getSnapshot().view.flights.find(({ sequence }) => sequence === dashboard.ui.message);
    press('x', 'm');
    expect(session.player.timeline.injections[0].label).toBe(`lose message ${message?.sequence}`);
    expect(session.getSnapshot().view.flights.map(({ sequence }) => sequence)).not.toContain(message?.sequence);
    expect(session.getSnapshot().view.losses.at(-1)?.text).toContain('dropped by hand');
  });

  it('starts an operation, and says what is wrong with its arguments', () => {
    const { session, press, screen } = openDashboard(quietPlan());
    press('g', ...keysOf('2s'), 'enter', 'n', 'x', 'o');
    press('ctrl+u', ...keysOf('ask of=nobody'), 'enter');
    expect(screen()).toMatch(/of: Invalid input/);
    press('ctrl+u', ...keysOf('beg'), 'enter');
    expect(screen()).toContain('there is no operation "beg"; expected one of ask');
    press('ctrl+u', ...keysOf('ask of=2'), 'enter');
    expect(session.player.timeline.injections[0].label).toBe('ask (of 2) at n0');
    expect(session.getSnapshot().view.inspected?.operations.map(({ text }) => text)).toContain('ask n2');
  });

  it('quits once, and leaves the trunk for the report', () => {
    const { session, press, quits } = openDashboard(quietPlan());
    press('g', ...keysOf('2s'), 'enter', 'right', 'right');
    const { simulation } = session.player;
    const [event, fingerprint] = [simulation.events, simulation.fingerprint];
    press('n', 'x', 'c', 'right', 'right', 'q');
    expect(quits()).toBe(1);
    session.finish('stopped');
    expect([simulation.events, simulation.fingerprint]).toEqual([event, fingerprint]);
  });

  it('has the fingerprint of the bare run after everything', () => {
    const { session, press, clock } = openDashboard(livelyPlan());
    press('n', 'space');
    clock.pass(1500);
    press('r');
    clock.pass(500);
    press('space', '<', 'x', 'c', 't', 'f');
    clock.pass(5000);
    expect(session.player.simulation.finished).toBe(true);
    const bare = new Simulation(livelyPlan());
    bare.run();
    expect(session.player.simulation.fingerprint).toBe(bare.fingerprint);
  });
});

describe('a branch that is saved', () => {
  const TEXT = `# Shows: a small ring.
system: chord
seed: 3
duration: 20s
nodes: 8
config: { idBits: 8, stabilize: 1s, fixFingers: 1s }   # a small one
workload:
  - lookup: { rate: 2/s }
script:
  - { at: 1s, crash: n1 }
`;

  it.each(eachNth<WhatIf>(4, [...WHAT_IFS, ['pause', ['n', 'x', 'z']]]))(
    '%s: runs headless to the same fingerprint',
    (_name, keys) => {
      const { plan, scenario } = planFromText(TEXT);
      const { session, press, written } = openDashboard(plan, { scenario });
      press('g', ...keysOf('2.5s'), 'enter', ...keys);
      expect(session.player.timeline.id).toBeGreaterThan(0);
      press('end');
      const { simulation } = session.player;
      expect(simulation.finished).toBe(true);
      press('w', 'ctrl+u', ...keysOf('branch.yaml'), 'enter');
      const saved = written.get('branch.yaml') ?? '';
      expect(saved).toContain('# a small one');
      expect(saved).toContain('{ at: 1s, crash: n1 }');
      const again = new Simulation(planFromText(saved).plan);
      again.run();
      expect(again.fingerprint).toBe(simulation.fingerprint);
    },
  );

  it('has the edits of the command line in it', () => {
    const { plan, scenario } = shipped('chord-ring');
    const { press, written } = openDashboard(plan, {
      scenario,
      edits: { overrides: ['config.idBits=10', 'workload='], seed: '7' },
    });
    press('g', ...keysOf('1s'), 'enter', 'n', 'x', 'c', 'w', 'enter');
    const [[path, text]] = [...written];
    expect(path).toBe('scenarios/chord-ring-branch-1.yaml');
    expect(text).toContain('idBits: 10');
    expect(text).toMatch(/^seed: "?7"?$/m);
    expect(text).not.toContain('\nworkload:');
  });

  it('takes the place of a file that is there only if it is told so twice', () => {
    const { dashboard, press, screen, written } = openDashboard(quietPlan());
    written.set('mine.yaml', 'precious');
    press('g', ...keysOf('1s'), 'enter', 'n', 'x', 'c', 'w', 'ctrl+u', ...keysOf('mine.yaml'), 'enter');
    expect(screen()).toContain('mine.yaml exists already; ⏎ again replaces it');
    expect(written.get('mine.yaml')).toBe('precious');
    press('enter');
    expect(dashboard.ui.notice?.text).toBe('Saved as mine.yaml.');
    expect(written.get('mine.yaml')).toContain('crash: n0');
  });

  it('is refused on the trunk', () => {
    const { dashboard, press } = openDashboard(quietPlan());
    press('w');
    expect(dashboard.ui.notice?.text).toContain('The trunk is the scenario itself');
  });
});

it.each([
  ['w', 'warn', 'The trunk is the scenario itself. Change something first (x).'],
  ['end space', 'info', 'The run is over. Go back (←), to the start (home) or quit (q).'],
  ['home m', 'info', 'No message is in flight.'],
  ['v', 'info', 'Select a node first: n for the next one, s by name.'],
  ['enter', 'info', 'Select a node first: n for the next one, s by name.'],
])('%s says why nothing happens', (keys, tone, text) => {
  const { press, dashboard } = openScenario('system: chord\nnodes: 3\nduration: 2s\n');
  press(...keys.split(' '));
  expect(dashboard.ui.notice).toEqual({ text, tone });
});

it.each(['? ?', 'd d', 'x 9', '? enter'])('%s leaves nothing open', (keys) => {
  const { press, dashboard } = openDashboard(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.overlay).toBeNull();
});

it.each([
  ['?', { kind: 'help', scroll: 0 }],
  ['d', { kind: 'definitions', scroll: 0 }],
  ['? up down', { kind: 'help', scroll: 1 }],
  ['d pagedown up', { kind: 'definitions', scroll: 9 }],
  ['? pagedown pageup C L ctrl+l', { kind: 'help', scroll: 0 }],
])('%s scrolls a page', (keys, overlay) => {
  const { press, dashboard } = openDashboard(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.overlay).toEqual(overlay);
});

it.each([
  ['3 down up', 'log', 1],
  ['4 up down', 'metrics', 1],
  ['end 7 up down', 'answers', 1],
  ['7 down enter', 'answers', 0],
  ['end 7 down enter escape', 'answers', 0],
])('%s stops at the first line', (keys, panel, scroll) => {
  const { press, dashboard } = openDashboard(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.scroll[panel]).toBe(scroll);
});

it('the cursor of the answers stops at the last one', () => {
  const { press, dashboard, session } = openDashboard(quietPlan());
  press(...at('2s'), '7', 'pagedown', 'pagedown');
  expect(dashboard.ui.scroll.answers).toBe(session.getSnapshot().view.answers.length - 1);
});

it.each([
  ['light', ['dark', 'none', 'light']],
  ['16', ['none', '16', 'none']],
  ['none', ['none', 'none', 'none']],
] as const)('a terminal with the colours %s has these in turn', (colours, others) => {
  const { press, dashboard } = openDashboard(quietPlan(), { colours });
  const next = () => {
    press('C');
    return dashboard.theme.colours;
  };
  expect([next(), next(), next()]).toEqual(others);
});

it.each([
  ['end r', -1],
  ['end r r', 1],
  ['end r space r', -1],
])('after %s the run plays in the direction %i', (keys, direction) => {
  const { press, dashboard } = openDashboard(quietPlan());
  press(...keys.split(' '));
  expect(dashboard.ui.pace).toMatchObject({ playing: true, direction });
});

it('a selected message is explained, and belongs to its branch', () => {
  const run = openScenario('chord-come-and-go');
  run.press(...at('103.645s'), 'm');
  const { message } = run.dashboard.ui;
  run.press('t');
  expect(run.dashboard.ui.message).toBe(message);
  run.press('y');
  expect(run.dashboard.ui.explanation?.question).toMatch(/sen[dt]/);
  run.press('escape', 'n', 'x', 'c', 't');
  expect(run.dashboard.ui.message).toBeNull();
});

it('enter opens a part of the state, and closes it again', () => {
  const { press, dashboard } = openScenario('chord-ring');
  press('n', 'enter');
  for (let rows = 0; rows < 20 && dashboard.ui.toggled.length < 2; rows++) press('down', 'enter');
  const [first] = dashboard.ui.toggled;
  press('enter');
  expect(dashboard.ui.toggled).toEqual([first]);
});

it.each(['[1', '"1', '*a', '{'])('the value %s is refused, and the session goes on', (value) => {
  const { press, dashboard } = openScenario('chord-ring');
  press('n', 'x', 'o', ...keysOf(`lookup key=${value}`), 'enter');
  const error = `key: found ${value}, expected a number, a word, "a text" or [a, list]`;
  expect(dashboard.ui.overlay).toMatchObject({ prompt: { error } });
});

it('tells its listeners of each key, until they leave', () => {
  const { press, dashboard, clock } = openDashboard(quietPlan());
  const seen: string[] = [];
  const leave = dashboard.subscribe(() => seen.push(dashboard.ui.main));
  press('3');
  clock.pass(100);
  leave();
  press('4');
  clock.pass(100);
  expect([...new Set(seen)]).toEqual(['log']);
});

describe('q', () => {
  it.each(['?', 'd'])('closes the page of %s, and quits only after that', (key) => {
    const { press, quits, dashboard, screen } = openDashboard(quietPlan());
    press(key);
    expect(screen()).toContain('q close');
    press('q');
    expect([dashboard.ui.overlay, quits()]).toEqual([null, 0]);
    press('q');
    expect(quits()).toBe(1);
  });

  const onBranch = () => {
    const harness = openDashboard(quietPlan(), { warns: true, size: { columns: 80, rows: 24 } });
    harness.press('g', ...keysOf('2s'), 'enter', 'n', 'x', 'c');
    return harness;
  };

  it('warns before it drops a branch', () => {
    const { press, screen } = onBranch();
    press('q');
    expect(screen()).toContain('This branch is not saved: w saves it, q again drops it.');
  });

  it.each([
    ['q', 0],
    ['q q', 1],
    ['q right q', 0],
    ['ctrl+c', 1],
    ['t q', 1],
    ['w enter q', 1],
    ['w enter n x c q', 0],
  ])('on a branch, %s quits %i times', (keys, times) => {
    const { press, quits } = onBranch();
    press(...keys.split(' '));
    expect(quits()).toBe(times);
  });
});

it.each([
  [keysOf('read'), 'read'],
  [keysOf(' to=2'), 'ask to=2'],
  [['backspace', 'h'], 'ash'],
  [['end', 's'], 'asks'],
])('in the prompt for an operation, %j gives "%s"', (keys, text) => {
  const { press, dashboard } = openDashboard(quietPlan());
  press('g', ...keysOf('2s'), 'enter', 'n', 'x', 'o', ...keys);
  expect(dashboard.ui.overlay).toMatchObject({ prompt: { text } });
});

it.each(['space', '?', 'x', 'g'])('ctrl+z after %s pauses and suspends, and what is open stays', (key) => {
  let suspended = 0;
  const { press, dashboard } = openDashboard(quietPlan(), { suspend: () => suspended++ });
  press(key);
  const { overlay } = dashboard.ui;
  press('ctrl+z');
  expect([suspended, dashboard.ui.pace.playing, dashboard.ui.overlay]).toEqual([1, false, overlay]);
});
