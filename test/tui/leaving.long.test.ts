/** Leaving the dashboard on a real terminal: for a while, and from a branch. */
import { describe, expect, it } from 'vitest';
import { hasTmux, onTerminal, SIM } from '../support/ui/tmux.ts';

const SMALL = { columns: 80, rows: 24 };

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
