/** Progress of a study: on a terminal the plot so far, elsewhere a line from time to time. */
import { counted, formatNumber } from '../../sim/report/format.ts';
import { panelsOf } from '../../sim/study/panels.ts';
import type { Results } from '../../sim/study/results.ts';
import type { LiveText } from '../../tui/live-text.tsx';
import type { Palette } from '../shell/colour.ts';
import { timeLeft } from '../shell/progress.ts';
import { screenOf } from '../shell/screen.ts';
import type { Shell } from '../shell/shell.ts';
import { bar, StatusLine } from '../shell/status-line.ts';
import { panelLines } from './panel.ts';
import type { Share } from './shard.ts';

const REDRAW_MS = 250;

export class StudyProgress {
  private readonly results: Results;
  private readonly share: Share;
  private readonly palette: Palette;
  private readonly line: StatusLine;
  private readonly screen: LiveText | null;
  private nextMs = 0;
  /** Runs that ended in this process. */
  private ended = 0;

  private constructor(results: Results, share: Share, palette: Palette, shell: Shell, screen: LiveText | null) {
    this.results = results;
    this.share = share;
    this.palette = palette;
    this.screen = screen;
    this.line = new StatusLine(shell, 5_000, 60_000);
  }

  static async begin(results: Results, share: Share, palette: Palette, shell: Shell): Promise<StudyProgress> {
    const screen = screenOf(shell);
    if (screen === null) return new StudyProgress(results, share, palette, shell, null);
    const { LiveText } = await import('../../tui/live-text.tsx');
    return new StudyProgress(results, share, palette, shell, new LiveText(screen.stdout));
  }

  tick(): void {
    this.ended++;
    if (this.screen === null) this.line.show(() => this.text());
    else if (this.line.elapsedMs >= this.nextMs) {
      this.nextMs = this.line.elapsedMs + REDRAW_MS;
      const { columns, rows } = this.screen;
      const [panel] = panelsOf(this.results);
      const lines = panelLines(panel, this.palette, columns - 1);
      this.screen.show([...lines.slice(0, rows - 3), '', this.text()]);
    }
  }

  /** Removes what is on the screen, and leaves one line. */
  finish(): void {
    this.screen?.clear();
    this.line.leave(this.text());
  }

  /** `[######      ] 120 of 240 runs, 4.1/s, about 30 s left`. */
  private text(): string {
    const needed = this.share.needed();
    const done = needed - this.share.missing().length;
    if (this.ended === 0 && done === needed) return `${counted(needed, 'run')}, all in the journal already`;
    const rate = this.ended / Math.max(1, this.line.elapsedMs);
    const left = needed === done || rate === 0 ? '' : `, about ${timeLeft((needed - done) / rate)} left`;
    return `${bar(done / needed)} ${formatNumber(done)} of ${counted(needed, 'run')}, ${formatNumber(rate * 1000, 2)}/s${left}`;
  }
}
