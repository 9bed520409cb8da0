/** How the dashboard starts and ends, on streams that say that they are a terminal. */

import { describe, expect, it } from 'vitest';
import { type DashboardFlags, type DashboardOptions, dashboard, frameText } from '../../tui/index.ts';
import { eventually } from '../support/eventually.ts';
import { loadText } from '../support/load-text.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { RELAY_SCENARIO } from '../support/ui/panel-props.ts';
import { quietPlan } from '../support/ui/plans.ts';
import { fakeTerminal } from './fake-terminal.ts';

const RUN = { plan: quietPlan(), scenario: RELAY_SCENARIO, edits: { overrides: [], seed: undefined } };
const keys = (...lines: string[]) => ({ script: { file: 'keys', text: lines.join('\n') } });

describe('the first frame', () => {
  const churn = (from: string, more = '') =>
    `system: greeters\nnodes: 4\nduration: 30s\nchurn: { from: ${from}, joins: 1/min }\n${more}`;
  const frame = (text: string, flags: DashboardFlags = {}, limitUs?: number) =>
    frameText({ ...RUN, ...loadText(text), flags, limitUs }, { columns: 80, rows: 14 });
  const timeOf = (...given: Parameters<typeof frame>) =>
    Number(/[\d.]+(?=s? +[━●┫▾])/.exec(frame(...given).split('\n')[0])?.[0]);

  it('is 2 s before the churn, if nothing happens for 20 s', () => {
    const greeting = (time: string) => `script: [ { at: ${time}, greet: { node: greeter-1 } } ]`;
    expect([timeOf(churn('20s')), timeOf(churn('20s', greeting('20s')))]).toEqual([18, 18]);
    expect([
      timeOf(churn('19s')),
      timeOf(churn('20s', greeting('19s'))),
      timeOf(churn('20s'), {}, 20e6),
      timeOf(churn('20s'), { paused: true }),
    ]).toEqual(Array(4).fill(0));
  });

  it('is where a flag or a script says', () => {
    expect([timeOf(churn('20s'), { at: '30s' }), timeOf(churn('20s'), keys('wait 1s', 'at 3s'))]).toEqual([30, 3]);
  });

  it('is the screen after the keys of a script', () => {
    const text = frame(churn('1s'), { at: '4s', ...keys('n', '2') });
    expect(text.split('\n')).toHaveLength(14);
    expect(text).toContain('▸Space-time');
  });

  it('says what the scenario is about, unless the user asks for something else', () => {
    const about = `# Shows: a ring.\n${churn('1s')}`;
    const frames = [frame(about), frame(about, { at: '1s' }), frame(about, { view: 'picture' }), frame(churn('1s'))];
    expect(frames.map((each) => each.includes('About'))).toEqual([true, false, false, false]);
  });

  it.each([
    [{ at: '31s' }, '--at 31s: expected a time of the run, such as 3m20s'],
    [{ view: 'metric' }, /^--view metric: expected one of picture, .*; did you mean metrics\?$/],
    [{ speed: 'fast' }, '--speed fast: expected 0.1, x10, 4/s (events a second), hops or max'],
    [{ script: { file: 'k.txt', text: 'spave' } }, 'k.txt:1: there is no key "spave"'],
  ])('is refused for %j', (flags, message) => {
    expect(() => frame(churn('1s'), flags)).toThrow(message);
  });
});

describe('a session', () => {
  async function shown(more: Partial<DashboardOptions>, screen = fakeTerminal()) {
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
    [8, false, true, '38;5;32'],
    [4, true, true, '38;5;26'],
    [8, true, true, '38;5;26'],
    [4, false, true, '94'],
    [1, false, true, undefined],
    [8, false, false, undefined],
  ])('with %i bits of colour, light %s, colour %s has the accent %s', async (bits, light, colour, accent) => {
    const { output } = await shown(
      { colour, flags: { paused: true, light, ...keys('q') } },
      fakeTerminal({ getColorDepth: () => bits }),
    );
    expect(/\[(38;5;32|38;5;75|38;5;26|94)m/.exec(output())?.[1]).toBe(accent);
  });

  it.each([
    ['ffff/ffff/ffff', '38;5;26m'],
    ['1e/1e/1e', '38;5;75m'],
  ])('draws before the terminal reports the background %s, and then has the accent %s', async (rgb, accent) => {
    const screen = fakeTerminal({ getColorDepth: () => 8 });
    const over = shown({ flags: { paused: true } }, screen);
    await eventually('the first frame', () => screen.text().includes('quit'));
    expect(screen.output()).toContain('\u001b]11;?');
    expect(screen.output()).not.toContain(accent);
    screen.stdin.write(`\u001b]11;rgb:${rgb}\u0007`);
    await eventually('the new colours', () => screen.output().includes(accent));
    screen.stdin.write('q');
    await over;
  });

  it('reads keys itself before it draws, so that the terminal echoes none into the picture', async () => {
    const screen = fakeTerminal();
    const modesAtWrites: (boolean | undefined)[] = [];
    screen.stdout.on('data', () => modesAtWrites.push(screen.modes.at(-1)));
    await shown({}, screen);
    expect(modesAtWrites[0]).toBe(true);
    expect(screen.modes.at(-1)).toBe(false);
  });

  it('needs a terminal at both ends', async () => {
    await expect(shown({}, fakeTerminal({ isTTY: false }))).rejects.toThrow(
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
      fakeTerminal({ columns: 100 }),
    );
    expect(ending).toBe('quit');
    expect(saved.length).toBe(2);
    expect([...disk.files.keys()]).toEqual(['relay-branch-1.recording']);
    expect(JSON.parse(lines[0])).toMatchObject({ width: 100, height: 14 });
    expect(lines.join('')).toMatch(/the disk is full.*relay-branch-1\.yaml.*● rec/);
  });
});
