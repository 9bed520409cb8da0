/** The keys of "What if …?": each change starts a branch, which can be compared, saved and recorded. */
import { describe, expect, it } from 'vitest';
import { Simulation } from '../../sim/index.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { loadText } from '../support/load-text.ts';
import { keysOf } from '../support/ui/dashboard.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { at, openScenario, SMALL } from '../support/ui/open-scenario.ts';
import { openBusyToy, openToy, TOY } from '../support/ui/toy.ts';

/** Replaces the text of a prompt, and submits it. */
const type = (text: string) => ['ctrl+u', ...keysOf(text), 'enter'];

it.each([
  [['x', 'c'], /^crash greeter-1$/],
  [['s', ...type('greeter-2'), 'x', 'r'], /^restart greeter-2$/],
  [['x', 'z', 'right', 'x', 'z'], /^pause greeter-1; resume greeter-1$/],
  [['x', 'z', 'escape', 'right', 'x', 'Z'], /^pause greeter-1; resume greeter-1$/],
  [['x', 'R'], /^restart greeter-2$/],
  [['x', 'i', '>', 'x', 'h'], /^isolate greeter-1; heal$/],
  [['x', 'k', ...type('greeter-3')], /^partition greeter-1 from greeter-3$/],
  [['v', 'N', 'v', 'x', 'g'], /^partition greeter-1, greeter-0 from rest$/],
  [['x', 'j'], /^join 1$/],
  [['x', 'l'], /^leave greeter-1$/],
  [['x', 'o', ...type('greet target=0')], /^greet \(target 0\) at greeter-1$/],
  [['m', 'x', 'm'], /^lose message greeter-\d → greeter-\d$/],
])('%j is %s, and gives the same run as a saved scenario and as a recording', (keys, labels) => {
  const disk = diskWith({ record: 'a.recording' });
  const { press, view, written, session } = openBusyToy({ recordings: disk });
  press(...keys, 'end', 'w', ...type('branch.yaml'));
  const { timeline, fingerprint } = view();
  expect(timeline.injections.map(({ label }) => label).join('; ')).toMatch(labels);

  const saved = new Simulation(loadText(written.get('branch.yaml') ?? '').plan);
  saved.run();
  expect(saved.fingerprint).toBe(fingerprint);

  session.finish('stopped');
  const recording = disk.read('a.recording');
  const replay = new Replay(recording, loadText(TOY, { overrides: recording.overrides }).plan);
  while (!replay.finished) replay.play();
  expect(replay.divergence).toBeNull();
  expect(replay.simulation.fingerprint).toBe(fingerprint);
});

it('says why a choice is not possible, and starts no branch', () => {
  const { dashboard, press, view } = openToy();
  press('x', 'm');
  expect(dashboard.ui.notice?.text).toContain('select a message first');
  press('escape', 'n', 'x', 'r');
  expect(dashboard.ui.notice?.text).toBe('greeter-0 is not down');
  expect(view().timelines).toHaveLength(1);
});

it.each([
  ['greet target=nobody', /^target: /],
  ['beg', /^there is no operation "beg"/],
])('keeps the prompt open for the operation "%s", with the reason', (text, error) => {
  const { dashboard, press } = openBusyToy();
  press('x', 'o', ...type(text));
  expect(dashboard.ui.overlay).toMatchObject({ prompt: { error: expect.stringMatching(error) } });
});

describe('on a branch', () => {
  function onBranch(edits = { overrides: [] as string[], seed: undefined as string | undefined }) {
    const run = openBusyToy({ size: SMALL, edits });
    run.press('x', 'c');
    return run;
  }

  it('t goes back to the trunk', () => {
    const { press, view } = onBranch();
    press('t');
    expect(view()).toMatchObject({ timeline: { name: 'trunk' }, inspected: { peer: { status: 'up' } } });
  });

  it('the panel of branches goes to the one at its cursor', () => {
    const { press, view } = onBranch();
    press('6', 'up', 'enter');
    expect(view().timeline.name).toBe('trunk');
    press('down', 'enter');
    expect(view().timeline.name).toBe('branch 1');
  });

  it('c compares it with the trunk in a dialog', () => {
    const { dashboard, press, screen } = onBranch();
    press('c');
    expect(screen()).toContain('trunk and branch 1');
    press('escape');
    expect(dashboard.ui.overlay).toBeNull();
  });

  it('w saves it with the comments of its scenario and the edits of the command line', () => {
    const { press, written } = onBranch({ overrides: ['config.patience=2s'], seed: '7' });
    press('w', 'enter');
    const text = written.get('test-branch-1.yaml');
    expect(text).toContain(TOY.split('\n')[0]);
    expect(text).toContain('# slow, so that the log is short');
    expect(text).toContain('patience: 2s');
    expect(text).toMatch(/^seed: "?7"?$/m);
  });

  it('w replaces a file only after a second enter', () => {
    const { press, screen, written } = onBranch();
    written.set('mine.yaml', 'precious');
    press('w', ...type('mine.yaml'));
    expect(screen()).toContain('mine.yaml exists already; ⏎ again replaces it');
    expect(written.get('mine.yaml')).toBe('precious');
    press('enter');
    expect(written.get('mine.yaml')).toContain('crash: greeter-1');
  });
});

describe('a node that has stopped', () => {
  const stop = (system: string, fault: string, name: string, head = '') =>
    `system: ${system}\nduration: 30s\n${head}faults: [ { at: 1s, ${fault}: "${name}" } ]\n`;
  const RING = 'config: { idBits: 5, ids: [3, 11, 19, 27] }\n';
  function pressAfterStop(text: string, name: string, keys: readonly string[]) {
    const run = openScenario(text);
    const status = () => run.view().peers.find((peer) => peer.name === name)?.status;
    run.press(...at('10s'));
    const before = status();
    run.press(...keys);
    return { ...run, statuses: [before, status()] };
  }
  const restartKeys = (name: string) => ['s', ...type(name), 'x', 'r'];

  it.each([
    ['chord', 'n1'],
    ['supernode', 'node-1'],
    ['superpeer', 'peer-1'],
    ['news', 'user1'],
    ['gossip', 'n1'],
  ])('comes back in %s after it left or crashed, or its host did', (system, name) => {
    const statuses = ['leave', 'crash', 'crashHost'].map(
      (fault) => pressAfterStop(stop(system, fault, name), name, restartKeys(name)).statuses,
    );
    expect(statuses.map(String)).toEqual(['gone,up', 'down,up', 'down,up']);
  });

  it.each(['leave', 'crash'])('rejoins the ring by its identifier after a %s', (fault) => {
    const { statuses, view } = pressAfterStop(stop('chord', fault, '19', RING), '19', ['x', 'j', ...type('19')]);
    expect([statuses[1], view().peers.length]).toEqual(['up', 4]);
  });
});

describe('without a selection', () => {
  const FAULTS = `system: gossip
nodes: 9
duration: 30s
faults:
  - { at: 1s, pause: [n1, n2] }
  - { at: 1s, crash: [n3, n4] }
  - { at: 1s, leave: n5 }
  - { at: 1s, crashHost: n6 }
`;
  function pressAfterFaults(...keys: readonly string[]) {
    const run = openScenario(FAULTS);
    run.press(...at('10s'), 'x', ...keys);
    const notUp = run.view().peers.flatMap(({ name, status }) => (status === 'up' ? [] : name));
    return { ...run, notUp: notUp.join(' ') };
  }

  it.each([
    ['Z  resume 2 paused nodes', ['Z'], 'n3 n4 n5 n6'],
    ['R  restart 3 stopped nodes', ['R'], 'n1 n2 n6'],
    ['H  restart the host of n6', ['H'], 'n1 n2 n3 n4 n5'],
    ['z  pause or resume a node', ['z', ...type('n2')], 'n1 n3 n4 n5 n6'],
  ])('the menu offers "%s"', (line, keys, notUp) => {
    expect(pressAfterFaults().screen()).toContain(line);
    expect(pressAfterFaults(...keys).notUp).toBe(notUp);
  });

  it('the menu offers none of these once all nodes run', () => {
    const { screen, notUp } = pressAfterFaults('Z', 'x', 'R', 'x', 'H', 'x');
    expect(notUp).toBe('');
    expect(screen()).toContain('z  pause a node');
    expect(screen()).not.toMatch(/│ [ZRH] {2}/);
  });
});

it('a flat terminal shows each choice that works', () => {
  const { press, screen, dashboard } = openScenario('demo/chord');
  press(...at('2s'), 'n', 'x');
  const working = screen().match(/(?<=│ )[a-z] {2}(?=[a-z])\S+( \S+)*(?= +│)/gm) ?? [];
  dashboard.resize({ columns: 150, rows: 15 });
  expect(screen()).not.toContain('higher window');
  expect(working.filter((choice) => !screen().includes(choice))).toEqual([]);
  expect(working.length).toBeGreaterThan(5);
});

describe('the comparison', () => {
  it('has its table below the summary, scrolls to its last line and back, and keeps the headings above the metrics', () => {
    const { press, screen } = openScenario('demo/chord', { size: { columns: 80, rows: 14 } });
    press('end', 'x', 'c', ...type('52'), 'c');
    const summary = screen();
    expect(summary).toContain('crash 52: repaired after');
    expect(summary).not.toMatch(/members +10 peers/);
    press('down');
    const top = screen();
    expect(top).toMatch(/members +10 peers +9 peers/);
    expect(top).not.toMatch(/branch 1 +#\d+/);
    press('down', 'down', 'down', 'down');
    expect(screen()).toMatch(/│ +trunk +branch 1/);
    press(...Array(30).fill('down'));
    const bottom = screen();
    expect(bottom).toMatch(/branch 1 +#\d+/);
    press('up');
    expect(screen()).not.toBe(bottom);
    press(...Array(30).fill('up'));
    expect(screen()).toBe(summary);
  });

  it.each(['escape', '?', 'ctrl+z'])('shows its progress, and does not come back after %s', (key) => {
    const { press, screen, dashboard, clock } = openScenario('demo/chord');
    press('x', 'c', ...type('52'));
    dashboard.press('c');
    expect(screen()).toContain('0%');
    dashboard.press(key);
    clock.passUntil(() => clock.isIdle);
    expect(screen()).not.toContain('trunk and branch 1');
  });
});

it('keeps the chosen branch in view, also after the cursor has reached the end', () => {
  const { press, screen, view } = openToy({ size: SMALL });
  for (let branch = 1; branch <= 11; branch++) press('t', 'x', 'c', 'enter', 'escape');
  press('6', 'down', 'down', 'up', 'enter');
  expect(view().timeline.name).toBe('branch 10');
  expect(screen()).toContain('● branch 10');
});

it.each([
  ['4', 'partition 2 from 45'],
  ['45', 'partition 2 from 45'],
  ['5', undefined],
])('in a ring, the link to "%s" is the one to the only node with such a name', (input, label) => {
  const { press, view } = openScenario('demo/chord');
  press('s', ...type('2'), 'x', 'k', ...type(input));
  expect(view().timeline.injections[0]?.label).toBe(label);
});

it('offers the menu although the marked node has not joined yet', () => {
  const { press, screen } = openToy();
  press(...at('1s'), 'x', 'j', 'N', 'v', 'home', 'x');
  expect(screen()).toContain('let a new node join');
});

describe('R leaves out', () => {
  const recoveries = (text: string, time: string) => {
    const { press, screen } = openScenario(`seed: 1\nnodes: 12\nduration: 120s\n${text}\n`);
    press(...at(time), 'x');
    return screen().match(/(?<=│ )[RH] {2}\S+( \S+)*/g) ?? [];
  };
  const RATES = 'churn: { joins: 12/min, leaves: 6/min, crashes: 6/min, until: 90s }';

  it('a peer that `restart: all` would not start', () => {
    const faults = 'faults: [ { at: 1s, leave: n1 }, { at: 1s, crash: n2 } ]';
    expect(recoveries(`system: chord\n${faults}`, '20s')).toEqual(['R  restart n2']);
  });

  it.each(['chord', 'gossip'])('the victims of churn in %s', (system) => {
    expect(recoveries(`system: ${system}\n${RATES}`, '100s')).toEqual([]);
    const faults = 'faults: { at: 1ms, crash: n2 }';
    expect(recoveries(`system: ${system}\n${RATES}\n${faults}`, '100s')).toEqual(['R  restart n2']);
  });
});
