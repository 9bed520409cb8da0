/** Several runs side by side on a real terminal. */
import { parseSpeed } from '../../player/pacing/speed.ts';
import type { Attempt, Runs } from '../../player/side-by-side/runs.ts';
import { parseDuration } from '../../sim/index.ts';
import { DashboardError, type DashboardOptions, detectColours, parseMainPanel } from '../index.ts';
import { createDashboardApp, type Ending, showOnTerminal, terminalSize } from '../terminal.tsx';
import { wallClock } from '../wall-clock.ts';
import { SideBySideControls, type SideBySideControlsOptions } from './controls.ts';
import { SideBySideScreen } from './screen.tsx';

interface Options extends Pick<DashboardOptions, 'flags' | 'terminal' | 'colour'> {
  readonly experiment: SideBySideControlsOptions['experiment'];
  readonly attempt: Attempt;
}

interface SideBySideResult {
  readonly runs: Runs;
  readonly ending: Ending;
  readonly recorded: SideBySideControls['recorded'];
}

/** Shows the runs until the user quits. It always restores the screen. @throws DashboardError */
export async function showSideBySide(options: Options): Promise<SideBySideResult> {
  const { experiment, attempt, flags, terminal } = options;
  const colours = detectColours(options, 'neutral');
  const settings = {
    experiment,
    attempt,
    ...parseFlags(options),
    colours,
    size: terminalSize(terminal.stdout),
    clock: wallClock,
  };
  const asksBackground = colours === 'neutral' || colours === '16';
  const { app, ending } = await showOnTerminal(terminal, asksBackground, (hooks) => {
    const controls = new SideBySideControls({ ...settings, ...hooks, large: flags.large ?? false, ascii: flags.ascii });
    const opened = () => (controls.opened === null ? null : createDashboardApp(controls.opened));
    return {
      controls,
      draw: (onFrame) => opened()?.draw(onFrame) ?? <SideBySideScreen controls={controls} onFrame={onFrame} />,
      press: (key) => controls.press(key),
      paste: (text, press) => opened()?.paste(text, press),
      hasPrompt: () => opened()?.hasPrompt() ?? controls.overlay?.kind === 'go-to',
      resize: (size) => controls.resize(size),
      setBackground: (background) => controls.setBackground(background),
      abandon: () => opened()?.abandon?.(),
      stop: () => controls.stop(),
    };
  });
  const { controls } = app;
  controls.finish(ending === 'quit' ? 'stopped' : 'interrupted');
  return { runs: controls.session.runs, ending, recorded: controls.recorded };
}

function parseFlags({ flags, experiment }: Options) {
  const atUs = flags.at === undefined ? undefined : parseDuration(flags.at);
  if (atUs === null || experiment.runs.every(({ limitUs }) => limitUs < (atUs ?? 0)))
    throw new DashboardError(`--at ${flags.at}: expected a time of the runs, such as 3m20s`);
  const speed = flags.speed === undefined ? undefined : parseSpeed(flags.speed);
  if (speed === null || speed?.kind === 'hops' || speed?.kind === 'events')
    throw new DashboardError(
      `--speed ${flags.speed}: expected 0.1, x10 or max, because the runs share only their time`,
    );
  return { atUs, speed, playing: flags.paused !== true && atUs === undefined, main: parseMainPanel(flags.view) };
}
