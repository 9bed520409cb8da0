/** Progress of a study: on a terminal the plot so far, elsewhere a line from time to time. */

import { barLine, timeLeft } from '../../../cli/shell/progress.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { StatusLine } from '../../../cli/shell/status-line.ts';
import { interactiveTerminal, type Palette } from '../../../cli/shell/terminal.ts';
import { counted } from '../../../sim/base/format.ts';
import { buildPanels } from '../panels.ts';
import type { Results } from '../results.ts';
import { panelLines } from './panel.ts';
import type { Share } from './shard.ts';

const REDRAW_MS = 250;

/** Call `tick` after each run. `finish` removes what is on the screen, and leaves one line. */
export async function studyProgress(results: Results, share: Share, palette: Palette, shell: Shell) {
  const terminal = interactiveTerminal(shell);
  const screen = terminal && new (await import('../../../tui/live-text.tsx')).LiveText(terminal.stdout);
  const line = new StatusLine(shell, 5_000, 60_000);
  let nextMs = 0;
  /** Runs that ended in this process. */
  let ended = 0;
  /** `[######      ] 120 of 240 runs, 4.1/s, about 30 s left`. */
  const text = () => {
    const needed = share.needed();
    const done = needed - share.missing().length;
    if (ended === 0 && done === needed) return `${counted(needed, 'run')}, all in the journal already`;
    const rate = ended / Math.max(1, line.elapsedMs);
    const open = needed - done - results.aborted.size;
    const left = open <= 0 || rate === 0 ? '' : `, about ${timeLeft(open / rate)} left`;
    return barLine(done, needed, 'run', rate) + left;
  };
  // The first run of a large scenario may take minutes.
  screen?.show([text()]);
  const timer = screen === null ? setInterval(() => line.show(text), 1_000).unref() : undefined;
  return {
    tick() {
      ended++;
      if (screen === null) line.show(text);
      else if (line.elapsedMs >= nextMs) {
        const startMs = line.elapsedMs;
        const lines = panelLines(buildPanels(results)[0], palette, screen.columns - 1);
        screen.show([...lines.slice(0, screen.rows - 3), '', text()]);
        // With many runs, the statistics take longer than the period, and the threads would wait for them.
        nextMs = startMs + Math.max(REDRAW_MS, 10 * (line.elapsedMs - startMs));
      }
    },
    finish() {
      clearInterval(timer);
      screen?.clear();
      line.leave(text());
    },
  };
}
