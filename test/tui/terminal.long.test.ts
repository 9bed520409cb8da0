/** The dashboard on a real pseudo-terminal: how it comes and goes. `session.long.test.ts` is about what is done in between. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { hasTmux, onTerminal, SIM } from '../support/ui/tmux.ts';

if (!hasTmux) console.warn('SKIPPED: the dashboard on a real terminal. These tests need tmux: apt-get install tmux');

const SMALL = { columns: 80, rows: 24 };
const MIDDLE = { columns: 100, rows: 60 };
const folder = temporaryFolder();
const RING = `${SIM} scenarios/chord-ring.yaml`;

describe.skipIf(!hasTmux).concurrent('on a terminal', () => {
  it('shows no colours where none are wanted, and says the same', () =>
    onTerminal(`${RING} --at 1m30s --no-color`, MIDDLE, async (terminal) => {
      await terminal.until(/q quit/);
      expect(await terminal.fact('alternate_on')).toBe('1');
      expect(await terminal.fact('mouse_any_flag')).toBe('1');
      expect(await terminal.coloured()).not.toContain('\u001b[38');
      terminal.press('q');
      await terminal.left(0);
    }));

  it('takes a click of the mouse', () =>
    onTerminal(`${RING} --paused`, SMALL, async (terminal) => {
      await terminal.until(/q quit/);
      terminal.press('i');
      await terminal.until(/4 Metrics/);
      terminal.press('\u001b[<0;30;22M');
      await terminal.until(/\[4 Metrics\]/);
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

  it('stays open when a machine throws, says what broke, and leaves the screen as it was', () =>
    onTerminal(`'${process.execPath}' --import tsx test/tui/broken.ts`, MIDDLE, async (terminal) => {
      await terminal.until(/it broke, as it should/);
      terminal.press('escape', 'q');
      await terminal.left(0);
    }));

  it('exits with 1 after a run whose expectation failed, as the report does', () =>
    onTerminal(
      `${SIM} scenarios/chord-broken-invariant.yaml --set variant=correct --speed max`,
      MIDDLE,
      async (terminal) => {
        await terminal.until(/This is the end of the run/);
        terminal.press('q');
        await terminal.left(1);
      },
    ));

  it('plays a script to its end', () => {
    const file = join(folder, 'keys');
    writeFileSync(file, 'n\nwait 100ms\nat 2s\nspace\nx\nc\n6\nwait 200ms\nq\n');
    return onTerminal(`${RING} --keys ${file}`, SMALL, (terminal) => terminal.left(0));
  });
});

describe.skipIf(!hasTmux)('on a terminal, one at a time', () => {
  it('ctrl+z gives the shell its screen, bg leaves it there, and fg brings the dashboard back, also through npm', () =>
    onTerminal('PS1="ready> " bash --norc -i', SMALL, async (terminal) => {
      const modes = async () => [await terminal.fact('alternate_on'), await terminal.fact('cursor_flag')];
      await terminal.until(/ready>/);
      terminal.press('npm run -s sim -- chord-ring --at 30s', 'enter');
      const before = await terminal.until(/‖ paused.*30\.0.*q quit/s);
      terminal.press('ctrl+z');
      await terminal.until(/before.*Stopped.*ready>/s);
      expect(await modes()).toEqual(['0', '1']);
      terminal.press('bg; wait; echo "again $?"', 'enter');
      await terminal.until(/again \d/);
      expect([...(await modes()), await terminal.fact('mouse_any_flag')]).toEqual(['0', '1', '0']);
      terminal.press('fg', 'enter');
      await terminal.until((screen) => screen.split('\n').slice(2).join() === before.split('\n').slice(2).join());
      expect(await modes()).toEqual(['1', '0']);
      terminal.press('q');
      await terminal.until(/fingerprint.*ready>/s);
      expect(await modes()).toEqual(['0', '1']);
    }));

  it('q on a branch warns, and the report is of that branch', () =>
    onTerminal(`${SIM} chord-ring --at 30s`, SMALL, async (terminal) => {
      await terminal.until(/‖ paused.*30\.0.*q quit/s);
      terminal.press('n', 'x', 'c', 'q');
      await terminal.until(/This branch is not saved/);
      terminal.press('q');
      expect(await terminal.left(0)).toMatch(/Results of branch 1, with crash n0 /);
    }));
});
