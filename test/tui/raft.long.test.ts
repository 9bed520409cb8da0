/** Raft is played in a real terminal of the smallest size. */
import { describe, expect, it } from 'vitest';
import { at, SMALL } from '../support/ui/open-scenario.ts';
import { hasTmux, onTerminal, SIM } from '../support/ui/tmux.ts';

describe.skipIf(!hasTmux)('Raft in the dashboard', () => {
  it('shows a write in the grid at 80×24', () =>
    onTerminal(`${SIM} famous/raft --paused`, SMALL, async (terminal) => {
      await terminal.until(/log index/);
      terminal.press(...at('8s'));
      await terminal.until(/S1 leads term 1/);
      terminal.press('x');
      await terminal.until(/1 +Write/);
      terminal.press('1');
      await terminal.until(/write at leader/);
      terminal.press(...at('12.5s'));
      const screen = await terminal.until(/12\.500 /);
      expect(screen.match(/ S[1-5] +\[1:x=\d+\]┃/gm)).toHaveLength(5);
    }));
});
