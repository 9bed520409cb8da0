/** The dashboard on a real pseudo-terminal: how it comes and goes. `systems.long.test.ts` is about what is done in between. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { dashboard, type Terminal } from '../../tui/index.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { RELAY_SCENARIO } from '../support/ui/panel-props.ts';
import { quietPlan } from '../support/ui/plans.ts';
import { hasTmux, onTerminal, SIM } from '../support/ui/tmux.ts';

if (!hasTmux) console.warn('SKIPPED: the dashboard on a real terminal. These tests need tmux: apt-get install tmux');

const SMALL = { columns: 80, rows: 24 };
const MIDDLE = { columns: 100, rows: 60 };
const folder = temporaryFolder();
const RING = `${SIM} scenarios/chord-ring.yaml`;

describe.skipIf(!hasTmux).concurrent('on a terminal', () => {
  it('changes its layout when the window changes', () =>
    onTerminal(`${RING} --at 30s`, SMALL, async (terminal) => {
      await terminal.until(/q quit/);
      terminal.resize({ columns: 130, rows: 42 });
      // A capture may fall between two writes of one frame: wait for the whole of it, then read it.
      const laidOut = (rows: number) => (screen: string) => {
        const lines = screen.split('\n');
        return /^ chord/.test(lines[0] ?? '') && (lines[rows - 1] ?? '').includes('q quit');
      };
      const large = await terminal.until((screen) => laidOut(42)(screen) && /Metrics/.test(screen));
      expect(Math.max(...large.split('\n').map((line) => line.length))).toBeGreaterThan(100);
      terminal.resize({ columns: 60, rows: 20 });
      const small = await terminal.until((screen) => laidOut(20)(screen) && !screen.includes('Metrics'));
      expect(Math.max(...small.split('\n').map((line) => line.length))).toBeLessThanOrEqual(60);
      // No row of the larger window is left: drawn again, the screen is the same.
      terminal.press('ctrl+l');
      await terminal.until(laidOut(20));
      expect(await terminal.until(laidOut(20))).toBe(small);
    }));

  it('shows no colours where none are wanted, and says the same', () =>
    onTerminal(`${RING} --at 1m30s --no-color`, MIDDLE, async (terminal) => {
      await terminal.until(/8 members|7 members/);
      expect(await terminal.fact('alternate_on')).toBe('1');
      expect(await terminal.coloured()).not.toContain('\u001b[38');
      terminal.press('q');
      await terminal.left(0);
    }));

  it.each([
    ['is told to end', 143, 'SIGTERM'],
    ['gets Ctrl-C', 0, null],
  ])('leaves the screen as it was when it %s', (_, code, signal) =>
    onTerminal(`${RING} --paused`, SMALL, async (terminal) => {
      await terminal.until(/‖ paused.*q quit/s);
      if (signal === null) terminal.press('ctrl+c');
      else await terminal.signal(signal);
      await terminal.left(code);
    }),
  );

  it('stays open when a machine breaks down, says what broke, and leaves the screen as it was', () =>
    onTerminal(`'${process.execPath}' --import tsx test/tui/broken.ts`, MIDDLE, async (terminal) => {
      await terminal.until(/it broke, as it should/);
      terminal.press('escape', 'q');
      await terminal.left(0);
    }));

  it.each([
    [0, 'scenarios/chord-ring.yaml'],
    [1, 'scenarios/chord-broken-invariant.yaml --set variant=correct'],
  ])('exits with %i as the report does, after %s', (code, args) =>
    onTerminal(`${SIM} ${args} --speed max`, MIDDLE, async (terminal) => {
      await terminal.until(/This is the end of the run/);
      terminal.press('q');
      expect(await terminal.left(code)).toMatch(/expectations? (holds?|failed)/);
    }),
  );

  it('plays a script to its end', () => {
    const file = join(folder, 'keys');
    writeFileSync(file, 'n\nwait 100ms\nat 2s\nspace\nx\nc\n6\nwait 200ms\nq\n');
    return onTerminal(`${RING} --keys ${file}`, SMALL, (terminal) => terminal.left(0));
  });
});

it('reads keys itself before it draws, so that the terminal writes none into the picture', async () => {
  const calls: string[] = [];
  const stdin = Object.assign(new PassThrough(), {
    isTTY: true,
    ref() {},
    unref() {},
    setRawMode: (isRaw: boolean) => calls.push(isRaw ? 'keys' : 'lines'),
  });
  const screen = new Writable({
    write(_chunk, _encoding, done) {
      calls.push('draws');
      done();
    },
  });
  const stdout = Object.assign(screen, { isTTY: true, ...SMALL });
  const ended = dashboard({
    plan: quietPlan(),
    scenario: RELAY_SCENARIO,
    edits: { overrides: [], seed: undefined },
    flags: { paused: true },
    terminal: { stdin, stdout, env: {} } as unknown as Terminal,
    colour: true,
  });
  stdin.write('q');
  await ended;
  expect([calls[0], calls.at(-1)]).toEqual(['keys', 'lines']);
});

describe.skipIf(!hasTmux)('on a terminal', () => {
  it('ctrl+z gives the shell its screen, and fg brings the dashboard back, also through npm', () =>
    onTerminal('PS1="ready> " bash --norc -i', SMALL, async (terminal) => {
      const modes = async () => [await terminal.fact('alternate_on'), await terminal.fact('cursor_flag')];
      await terminal.until(/ready>/);
      terminal.press('npm run -s sim -- chord-ring --at 30s', 'enter');
      const before = await terminal.until(/‖ paused.*30\.0.*q quit/s);
      terminal.press('ctrl+z');
      await terminal.until(/before.*Stopped.*ready>/s);
      expect(await modes()).toEqual(['0', '1']);
      terminal.press('fg', 'enter');
      await terminal.until((screen) => screen.split('\n').slice(2).join() === before.split('\n').slice(2).join());
      expect(await modes()).toEqual(['1', '0']);
      terminal.press('q');
      await terminal.until(/fingerprint.*ready>/s);
      expect(await modes()).toEqual(['0', '1']);
    }));

  it('q on a branch warns, and the report says what it leaves out', () =>
    onTerminal(`${SIM} chord-ring --at 30s`, SMALL, async (terminal) => {
      await terminal.until(/‖ paused.*30\.0.*q quit/s);
      terminal.press('n', 'x', 'c', 'q');
      await terminal.until(/This branch is not saved/);
      terminal.press('q');
      expect(await terminal.left(0)).toMatch(/of the trunk\. It leaves out your changes in branch 1:\n {2}crash /);
    }));
});
