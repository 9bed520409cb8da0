/** `check`, `diff`, `why` and `export` with systems that do unusual things, and mistakes that few users make. */
import { describe, expect, test, vi } from 'vitest';
import { createProgram, runProgram } from '../../cli/program.ts';
import { checkNames } from '../../cli/run/answers.ts';
import { systems as shipped } from '../../protocols/registry.ts';
import { inShell, sim } from '../support/cli/fake-shell.ts';
import { messageOf, withShell } from '../support/cli/outside.ts';
import { greeters } from '../support/systems/greeters.ts';
import { oddGreeters } from './odd-greeters.ts';
import { answerTo } from './sessions.ts';
import { compareTranscript, copiedFolder } from './transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'asks.yaml': `${FEW}script: [{ at: 500ms, greet: { node: greeter-0, target: 1 } }]\nfaults: [{ at: 2s, crash: greeter-1 }]\n`,
  'measured.yaml': FEW.replace('latency: 10ms', 'matrix: { file: delays.csv, unit: ms }'),
  'delays.csv': '0,10\n10,0\n',
  'odd/list.yaml': '- a\n',
  'odd/cut.yaml': 'system: [greeters\n',
  'odd/empty.yaml': '',
  'odd/short.yml': 'system: greeters\n',
  'odd/folder.yaml/notes.txt': '',
  'throws.mjs': "throw Object.assign(new Error('no place'), { stack: '' });\n",
  'old.mjs': "throw new Error('Cannot use import statement outside a module');\n",
});

test('rare cases', () => compareTranscript('rare.txt', { env }));

describe('check', () => {
  test('reports a handler that throws', async () => {
    const systems = oddGreeters(() => {
      throw Object.assign(new Error('no beat'), { stack: '' });
    });
    expect(await answerTo('check few.yaml --quiet', { env, systems })).toMatchInlineSnapshot(`
      "! few.yaml: the system broke the rule "no exception": greeter-0 threw: no beat
      [exit 1]"
    `);
  });

  test('says that it has not tried all values of a draw', async () => {
    const systems = oddGreeters((state, ctx) => ({ ...state, drawn: ctx.random.int(1_000_000) }));
    expect(await answerTo('check few.yaml --depth 1 --quiet', { env, systems })).toContain(
      '\n  some random draws have too many values; not all of them were tried\n',
    );
  });

  test.each([
    [[], /1\. .*\n\[exit 1\]$/],
    [[0], /\n {4}greeter-0: x{300}…\n\[exit 1\]$/],
  ])('shows the beginning of the states of %j', async (processes, end) => {
    const check = (world: { process(address: number): { state: { beats: number } } }) =>
      world.process(0).state.beats === 0 ? null : { message: 'it has beaten', processes };
    const describe = { ...greeters.describe, state: () => 'x'.repeat(301) };
    const systems = oddGreeters(() => undefined, {
      describe,
      properties: { 'all are up': { description: 'A test.', check } },
    });
    expect(await answerTo('check few.yaml --quiet', { env, systems })).toMatch(end);
  });
});

describe('diff', () => {
  const patience = (ctx: { config: { patienceUs: number } }) => ctx.config.patienceUs / 1000;
  const OTHER = 'diff few.yaml --set config.patience=1ms';

  test('finds a state that differs although all events are the same', async () => {
    const systems = oddGreeters((state, ctx) => (ctx.self === 1 ? { ...state, patience: patience(ctx) } : state));
    expect(await answerTo(OTHER, { env, systems })).toMatchInlineSnapshot(`
      "The first state that differs: greeter-1, after event 4, at 1s
        patience: 500                                   | patience: 1
      No different event: 16 events to 3s, fingerprint c38587705b1f7275.
      [exit 1]"
    `);
    const { code, out } = await sim([...OTHER.split(' '), '--json'], { env, systems });
    expect([code, JSON.parse(out)]).toMatchObject([
      1,
      {
        same: false,
        state: { us: 1e6, process: 'greeter-1', differences: [{ path: 'patience', left: 500, right: 1 }] },
      },
    ]);
  });

  test('shows all effects of the first event that differs, and the states of six processes', async () => {
    const systems = oddGreeters((state, ctx) => {
      ctx.send(1, { kind: 'hello' });
      ctx.note({ kind: 'farewell' });
      ctx.save({ starts: 1 });
      ctx.leaveGroup('all');
      ctx.cancelTimer('beat');
      ctx.exit();
      return state;
    });
    expect(await answerTo('diff few.yaml --set config.beat=2s', { env, systems })).toMatchInlineSnapshot(`
      "  few.yaml                                        | few.yaml --set config.beat=2s

      The events are the same up to event 2.
        event 3, at 1s (1000000 us): timer of           | event 3, at 2s (2000000 us): timer of
        greeter-0: beat                                 | greeter-0: beat

      Effects
        greeter-0: tells the group all beat               greeter-0: tells the group all beat
        greeter-0: sets the timer beat to 1s            | greeter-0: sets the timer beat to 2s
        greeter-0: sends greeter-1 hello                  greeter-0: sends greeter-1 hello
        greeter-0: notes farewell                         greeter-0: notes farewell
        greeter-0: saves its state                        greeter-0: saves its state
        greeter-0: leaveGroup all                         greeter-0: leaveGroup all
        greeter-0: cancelTimer beat                       greeter-0: cancelTimer beat
        greeter-0: exit                                   greeter-0: exit
      [exit 1]"
    `);
    expect((await answerTo('diff few.yaml --set nodes=9', { env })).match(/\(no such process\)/g)).toHaveLength(6);
  });

  test.each([
    [{ kind: 'hello', patience: 1 }, true],
    [{ kind: 'welcome', patience: 1 }, false],
  ])('shows how a message differs from %j: %s', async (other, isShown) => {
    const systems = oddGreeters((_, ctx) => {
      const isOther = patience(ctx) === 1;
      ctx.setTimer((isOther ? other : { kind: 'hello', patience: 500 }) as never, isOther ? 1 : 2);
      return undefined;
    });
    const text = await answerTo(`${OTHER} --set nodes=2`, { env, systems });
    expect(/\n {2}patience: 500 +\| patience: 1\n/.test(text), text).toBe(isShown);
  });
});

describe('a run', () => {
  test.each([
    [[], false],
    [['--json'], true],
    [['--details'], true],
    [['--definitions'], true],
    [['--gauges', '/dev/null'], true],
    [['--answers', 'all'], false],
  ])('with %j reads its gauges on the way: %s', async (options, isRead) => {
    const gauges = vi.fn(() => ({ farewells: 0 }));
    await sim(['few.yaml', '--quiet', ...options], { env, systems: oddGreeters(() => undefined, { gauges }) });
    expect(gauges.mock.calls.length > 2).toBe(isRead);
  });

  test('tells its process the plan before it begins', async () => {
    const beforeRun = vi.fn();
    await inShell((shell) => runProgram(['few.yaml', '--quiet'], { ...shell, beforeRun }), { env });
    expect(beforeRun.mock.calls).toMatchObject([[{ nodes: 2, durationUs: 3e6 }]]);
  });

  test.each([
    ['throws.mjs', 'no place'],
    ['old.mjs', 'its package.json needs "type": "module"'],
  ])('cannot load %s', async (module, reason) => {
    const { err } = await sim(['few.yaml', '--systems', module], { env });
    expect(err.slice(err.indexOf(module))).toBe(`${module}: it cannot be loaded\n  ${reason}\n`);
  });
});

test('why names the setting that cures a flaw', async () => {
  const { out } = await sim(['why', 'supernode-crossed-answers', '--json'], { env, systems: shipped, tickMs: 0 });
  expect(JSON.parse(out).cure).toMatchInlineSnapshot(`
    [
      "traits.answersEchoId=true",
    ]
  `);
});

test('each command is proposed after a typing mistake', async () => {
  const { result: program } = await withShell((shell) => createProgram(shell, () => {}));
  for (const name of [...program.commands.map((command) => command.name()), 'help'])
    expect((await sim([`${name}x`], { env })).err).toContain(`did you mean the command "${name}"?`);
});

test('a process that a change of scale adds may be named before the run', () => {
  const run = (kind: string) => ({
    world: { size: 1, named: () => undefined, process: () => ({ name: 'n0' }) },
    plan: { churn: [], actions: [{ action: { kind } }] },
    nowUs: 0,
  });
  const refuses = (kind: string) => messageOf(() => checkNames({ who: 'n1' }, run(kind) as never)) !== null;
  expect(['scale', 'join', 'crash'].map(refuses)).toEqual([false, false, true]);
});

test('export lets signals through after each 5,000 events', async () => {
  const turn = vi.fn(async () => {});
  const args = ['export', 'few.yaml', '--set', 'duration=30m', '--from', '29m59s', '--shiviz', '/dev/null'];
  await inShell((shell) => runProgram(args, { ...shell, turn }), { env });
  // Two greeters make six events in a second.
  expect(turn).toHaveBeenCalledTimes(Math.floor((30 * 60 * 6) / 5_000));
});
