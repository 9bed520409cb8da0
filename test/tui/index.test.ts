/** How the dashboard starts and ends, on streams that say that they are a terminal. */
import { PassThrough } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { type DashboardFlags, type DashboardOptions, dashboard, frameText } from '../../tui/index.ts';
import type { Terminal } from '../../tui/terminal.tsx';
import { diskWith } from '../support/ui/memory-disk.ts';
import { MIDDLE, openScenario, SMALL } from '../support/ui/open-scenario.ts';
import { RELAY_SCENARIO } from '../support/ui/panel-props.ts';
import { quietPlan } from '../support/ui/plans.ts';
import { planFromText, shipped } from '../support/ui/scenarios.ts';

function terminalOf(more: object = {}) {
  const modes: boolean[] = [];
  const stdin = Object.assign(new PassThrough(), {
    isTTY: true,
    setRawMode: (isRaw: boolean) => modes.push(isRaw),
    ref() {},
    unref() {},
  });
  const stdout = Object.assign(new PassThrough({ encoding: 'utf8' }), { isTTY: true, columns: 60, rows: 14, ...more });
  let all = '';
  stdout.on('data', (text) => {
    all += text;
  });
  const terminal = { stdin, stdout, env: {} } as unknown as Terminal;
  return { terminal, stdin, stdout, modes, output: () => all, text: () => stripVTControlCharacters(all) };
}

const RUN = { plan: quietPlan(), scenario: RELAY_SCENARIO, edits: { overrides: [], seed: undefined } };
const keys = (...lines: string[]) => ({ script: { file: 'keys', text: lines.join('\n') } });

describe('the first frame', () => {
  const churn = (from: string, more = '') =>
    `system: chord\nnodes: 4\nduration: 30s\nchurn: { from: ${from}, joins: 1/min }\n${more}`;
  const frame = (text: string, flags: DashboardFlags = {}, limitUs?: number) =>
    frameText({ ...RUN, ...planFromText(text), flags, limitUs }, { columns: 80, rows: 14 });
  const timeOf = (...given: Parameters<typeof frame>) =>
    Number(/[\d.]+(?=s? +[━●┫])/.exec(frame(...given).split('\n')[2])?.[0]);

  it('is 2 s before the churn, if nothing happens for 20 s', () => {
    const lookup = (time: string) => `script: [ { at: ${time}, lookup: { node: n1, key: 7 } } ]`;
    expect([timeOf(churn('20s')), timeOf(churn('20s', lookup('20s')))]).toEqual([18, 18]);
    expect([
      timeOf(churn('19s')),
      timeOf(churn('20s', lookup('19s'))),
      timeOf(churn('20s'), {}, 20e6),
      timeOf(churn('20s'), { paused: true }),
    ]).toEqual(Array(4).fill(0));
  });

  it('is where a flag or a script says', () => {
    expect([timeOf(churn('20s'), { at: '30s' }), timeOf(churn('20s'), keys('wait 1s', 'at 3s'))]).toEqual([30, 3]);
  });

  it('says what the scenario is about, unless the user asks for something else', () => {
    const about = `# Shows: a ring.\n${churn('1s')}`;
    const frames = [frame(about), frame(about, { at: '1s' }), frame(about, { view: 'picture' }), frame(churn('1s'))];
    expect(frames.map((each) => each.includes('About'))).toEqual([true, false, false, false]);
  });

  it.each([
    [{ at: '31s' }, '--at 31s: expected a time of the run, such as 3m20s'],
    [
      { view: 'metric' },
      '--view metric: expected one of picture, space-time, about, answers, log, metrics, inspector, branches, why; did you mean metrics?',
    ],
  ])('is refused for %j', (flags, message) => {
    expect(() => frame(churn('1s'), flags)).toThrow(message);
  });
});

describe('a session', () => {
  async function shown(more: Partial<DashboardOptions>, screen = terminalOf()) {
    const result = await dashboard({
      ...RUN,
      flags: { paused: true, ...keys('q') },
      terminal: screen.terminal,
      colour: true,
      ...more,
    });
    return { ...result, ...screen };
  }

  it.each([
    [8, false, true, '38;5;75'],
    [8, true, true, '38;5;26'],
    [4, false, true, '94'],
    [1, false, true, undefined],
    [8, false, false, undefined],
  ])('with %i bits of colour, light %s, colour %s has the accent %s', async (bits, light, colour, accent) => {
    const { output } = await shown(
      { colour, flags: { paused: true, light, ...keys('q') } },
      terminalOf({ getColorDepth: () => bits }),
    );
    expect(/\[(38;5;75|38;5;26|94)m/.exec(output())?.[1]).toBe(accent);
  });

  it('needs a terminal at both ends', async () => {
    await expect(shown({}, terminalOf({ isTTY: false }))).rejects.toThrow(
      'the dashboard needs a terminal for input and output',
    );
  });

  it('has a cast that says what the session said, and writes no file again', async () => {
    const [lines, saved, disk] = [[] as string[], [] as string[], diskWith()];
    const save = (path: string) => {
      saved.push(path);
      if (saved.length === 1) throw new Error('the disk is full');
      return true;
    };
    const flags = {
      paused: true,
      ...keys('n', 'x', 'c', 'w', 'enter', 'wait 100ms', 'enter', 'wait 100ms', 'R', 'enter', 'wait 100ms', 'q'),
    };
    const { ending } = await shown(
      { flags, save, recordings: disk, cast: (line) => lines.push(line) },
      terminalOf({ columns: 100 }),
    );
    expect([ending, saved.length, [...disk.files.keys()]]).toEqual(['quit', 2, ['relay-branch-1.recording']]);
    expect(JSON.parse(lines[0])).toMatchObject({ width: 100, height: 14 });
    expect(lines.join('')).toMatch(/the disk is full.*relay-branch-1\.yaml.*● rec/);
  });
});

describe('the first screen', () => {
  const first = (name: string, size = SMALL, flags = {}) =>
    frameText({ ...shipped(name), edits: { overrides: [], seed: undefined }, flags }, size);

  it.each([SMALL, MIDDLE])('says what the scenario is about, on $columns columns', (size) => {
    expect(first('supernode-crossed-answers', size)).toMatch(/Shows: crossed answers.*Look at: .*Expect: /s);
  });

  it('begins shortly before peers come and go, unless the user wants the start', () => {
    expect(first('chord-churn')).toContain('00:58.000000');
    expect(first('chord-churn', SMALL, { paused: true })).toContain('00:00.000000');
  });

  it('gives all of it on a key', () => {
    const run = openScenario('chord-churn', SMALL);
    run.press('8');
    expect(run.screen()).toMatch(/Expect: one ordered ring all the time/);
  });
});
