import { describe, expect, it } from 'vitest';
import type { ControlsOptions } from '../../tui/controls.ts';
import type { ScriptStep } from '../../tui/keys/script.ts';
import { runOnTerminal, terminalSize } from '../../tui/terminal.tsx';
import { eventually } from '../support/eventually.ts';
import { TestClock } from '../support/ui/clock.ts';
import { diskWith } from '../support/ui/memory-disk.ts';
import { RELAY_SCENARIO } from '../support/ui/panel-props.ts';
import { quietPlan } from '../support/ui/plans.ts';
import { fakeTerminal } from './fake-terminal.ts';

const FRAME_MS = 50;
const RUN = { plan: quietPlan(), scenario: RELAY_SCENARIO, edits: { overrides: [], seed: undefined } };

describe('on a terminal', () => {
  function begin(more: Partial<ControlsOptions> = {}, steps: readonly ScriptStep[] | null = null) {
    const [screen, clock] = [fakeTerminal(), new TestClock()];
    const options = {
      ...RUN,
      clock,
      size: { columns: 60, rows: 14 },
      colours: 'none',
      large: false,
      main: 'picture',
      playing: false,
      speed: { kind: 'time', factor: 1 },
      ...more,
    } as const;
    const over = runOnTerminal(options, { atUs: null, steps }, screen.terminal);
    /** @param stepMs how far the clock goes on before each look. By default, that is enough for a frame. */
    const type = async (key: string, seen: string, stepMs = FRAME_MS) => {
      const from = screen.output().length;
      screen.stdin.write(key);
      await eventually(seen, () => {
        clock.pass(stepMs);
        return screen.output().slice(from).includes(seen);
      });
    };
    return { ...screen, clock, over, type };
  }

  it.each([
    ['Alt+B', '\u001bb', 'one two _three'],
    ['Alt+Left', '\u001b[1;3D', 'one two _three'],
    ['Option+Left as two escapes', '\u001b\u001b[D', 'one two _three'],
    ['Ctrl+Left twice', '\u001b[1;5D \u001b[1;5D', 'one _two three'],
    ['Ctrl+A, Alt+F', '\u0001 \u001bf', 'one_ two three'],
    ['Ctrl+A, Alt+D', '\u0001 \u001bd', '_ two three'],
    ['Ctrl+W', '\u0017', 'one two _'],
    ['Alt+Backspace', '\u001b\u007f', 'one two _'],
    ['Alt+B, Ctrl+B, Ctrl+K', '\u001bb \u0002 \u000b', 'one two_'],
    ['Alt+Enter, Alt+Q, Ctrl+T', '\u001b\r \u001bq \u0014', 'one two three_'],
  ])('after %s in a prompt, the cursor is where a shell has it', async (_, keys, title) => {
    const { over, type, stdin } = begin();
    await type('b', 'Bookmark');
    for (const key of ['one two three', ...keys.split(' '), '_', '\r']) {
      stdin.write(key);
      await eventually('the key is read', () => stdin.readableLength === 0);
    }
    stdin.write('\u0003');
    await type('\u0003', '');
    expect((await over).session.getSnapshot().view.editableBookmarks.map((each) => each.title)).toEqual([title]);
  });

  it('keys are noted with their times, and a long pause is a short wait', async () => {
    const { clock, over, type, stdin, modes } = begin();
    clock.pass(60_000);
    await type('3', 'Log', 1);
    clock.pass(700);
    await type(' ', 'playing', 1);
    clock.pass(1000);
    stdin.write('q');
    const { keys, session, ending } = await over;
    expect(keys).toEqual([
      { kind: 'wait', ms: 2000 },
      { kind: 'key', key: '3' },
      { kind: 'wait', ms: 700 },
      { kind: 'key', key: 'space' },
      { kind: 'at', timeUs: session.player.simulation.nowUs },
      { kind: 'key', key: 'q' },
    ]);
    expect(ending).toBe('quit');
    expect(modes.at(0)).toBe(true);
    expect(modes.at(-1)).toBe(false);
    expect(clock.isIdle).toBe(true);
  });

  const paste = (text: string) => `\u001b[200~${text}\u001b[201~`;

  it('a pasted note of two lines stays in its prompt', async () => {
    const disk = diskWith({ record: 'a.recording' });
    const { over, type, stdin } = begin({ recordings: disk });
    await type('b', 'Bookmark');
    await type(paste('Hops | So a \r\nquery is fast.\n'), 'fast.');
    await type('\r', 'Hops');
    stdin.write('q');
    (await over).session.finish('stopped');
    expect(disk.files.get('a.recording')).toContain('So a query is fast.');
  });

  it('a paste outside a prompt runs no command, and the user is told', async () => {
    const { over, type, stdin } = begin();
    await type(paste('3 queries'), 'ignored');
    stdin.write('q');
    expect((await over).keys.filter(({ kind }) => kind === 'key')).toEqual([{ kind: 'key', key: 'q' }]);
  });

  it('the screen is drawn whole after ctrl+l, and in a window of another size', async () => {
    const { over, type, stdin, stdout, output, clock } = begin();
    await type('3', 'Log');
    await type('\f', '\u001b[2J');
    const from = output().length;
    Object.assign(stdout, { columns: 30 }).emit('resize');
    await eventually('the new size', () => {
      clock.pass(FRAME_MS);
      return /\[2J.*has 30×14/s.test(output().slice(from));
    });
    stdin.write('q');
    await over;
    expect(stdout.listenerCount('resize')).toBe(0);
  });

  it('a closed window ends the session, and no handler stays', async () => {
    const count = () => ['SIGINT', 'SIGTERM', 'SIGHUP', 'exit'].map((name) => process.listenerCount(name));
    // Ink adds handlers of its own at its first use.
    await Promise.all([begin()].map(({ stdin, over }) => stdin.write('q') && over));
    const before = count();
    const { over, stdout, clock } = begin({}, [
      { kind: 'wait', ms: 9e9 },
      { kind: 'key', key: 'q' },
    ]);
    stdout.emit('error', new Error('EIO'));
    expect((await over).ending).toBe('SIGHUP');
    expect(count()).toEqual(before);
    expect(clock.isIdle).toBe(true);
  });

  it('an error in a key ends the session, and the recording says that it is unfinished', async () => {
    const disk = diskWith({ record: 'a.recording' });
    const clock = new TestClock();
    const { over, stdin } = begin({ recordings: disk, clock });
    clock.now = () => {
      throw new Error('a bug');
    };
    stdin.write('3');
    await expect(over).rejects.toThrow('a bug');
    expect(disk.files.get('a.recording')).toContain('unfinished');
  });
});

it.each([0, undefined])('a terminal that reports the size %s has 80 × 24', (none) => {
  expect(terminalSize(fakeTerminal({ columns: none, rows: none }).terminal.stdout)).toEqual({ columns: 80, rows: 24 });
});
