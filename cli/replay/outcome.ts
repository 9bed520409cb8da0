/** The options of `replay`, and the text of its result. */
import packageJson from '../../package.json' with { type: 'json' };
import { formatDuration } from '../../sim/index.ts';
import { bookmarksOf, injectionsOf, type Recording } from '../../sim/recording/recording.ts';
import { divergenceLines, type Replay } from '../../sim/recording/replay.ts';
import { capitalized, counted, formatNumber } from '../../sim/report/format.ts';
import { textContextOf } from '../../sim/steps/words.ts';
import { visible, visibleText } from '../../sim/visible.ts';
import type { DashboardFlags } from '../../tui/index.ts';
import { paletteFor } from '../shell/colour.ts';
import type { Shell } from '../shell/shell.ts';
import { hanging, widthFor } from '../text/layout.ts';

export interface ReplayOptions extends Omit<DashboardFlags, 'script'> {
  readonly lesson?: true | undefined;
  readonly rewrite?: true | undefined;
  readonly json?: true | undefined;
  readonly quiet?: true | undefined;
  readonly tui: boolean;
  /** A file for a recording of the session. */
  readonly record?: string | undefined;
  readonly force?: true | undefined;
  /** A file of keys. */
  readonly keys?: string | undefined;
  readonly color: boolean;
}

export function reportDivergence(file: string, { divergence, recording, simulation }: Replay, { err }: Shell): void {
  if (divergence === null) return;
  const lines = divergenceLines(divergence, recording, packageJson.version, textContextOf(simulation));
  err.write(visibleText(`${file}: the run differs from what was recorded\n${lines.join('\n')}\n`));
}

export function sameText(
  recording: Recording,
  title: string,
  { simulation }: Replay,
  options: Pick<ReplayOptions, 'color'>,
  shell: Shell,
): string {
  const palette = paletteFor(shell.out, options.color, shell.env);
  const width = widthFor(shell.out);
  const { ended, trail, engine } = recording;
  const edits = recording.overrides.filter((override) => override !== `version=${engine}`);
  const parts = [
    `recorded by ${engine}`,
    `${simulation.plan.system.name} ${simulation.plan.variant}`,
    `seed ${simulation.plan.seed}`,
    ...edits.map((override) => `--set ${override}`),
    counted(injectionsOf(recording).length, 'injection'),
    counted(bookmarksOf(recording).length, 'bookmark'),
    ended.how,
  ];
  const moments = recording.moments.flatMap((moment) =>
    hanging(
      `${formatDuration(moment.us)}  `,
      visible(moment.kind === 'injection' ? moment.label : `[${moment.title}]`),
      2,
      width,
    ),
  );
  const checks = trail.checks.length + recording.moments.length + 1;
  const corrected = Object.entries(simulation.ended.corrected).map(
    ([change, count]) => `${formatNumber(count)} ${change}`,
  );
  const same = `The same run: ${counted(simulation.events, 'event')} to ${formatDuration(simulation.nowUs)}, fingerprint ${simulation.fingerprint}, ${counted(checks, 'check')}.`;
  return [
    palette.heading(visibleText(capitalized(title))),
    ...hanging('', visible(parts.join(', ')), 0, width),
    ...moments,
    palette.good(same),
    ...(corrected.length === 0
      ? []
      : hanging('', `Verdicts that earlier versions gave otherwise: ${corrected.join(', ')}.`, 0, width)),
  ].join('\n');
}
