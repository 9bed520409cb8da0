/**
 * A session as an asciicast (version 2, https://docs.asciinema.org/manual/asciicast/v2/).
 * Its clock advances by the same step for each frame, so the same scenario and keys always give the
 * same bytes. The run's markers become chapters.
 */

import type { Clock } from '../player/clock.ts';
import type { Session } from '../player/session/session.ts';
import { isChapter } from '../player/timeline/event-markers.ts';
import { Controls, type ControlsOptions } from './controls.ts';
import { renderFrame } from './frame.tsx';
import type { ScriptStep } from './keys/script.ts';
import { changedRows } from './screen/changed-rows.ts';
import { ScriptRunner } from './script-runner.ts';

const FRAMES_PER_SECOND = 12;
/** How long the last picture stays. */
const FINAL_PAUSE_S = 2;
/** A run at full speed takes this many seconds in a cast. */
const FULL_SPEED_S = 20;

export interface CastOptions {
  readonly screen: Omit<ControlsOptions, 'clock' | 'quit' | 'fail'>;
  readonly steps: readonly ScriptStep[];
  readonly title: string;
  /** Called before and after the work of each frame, which may take long. The cast's clock has no timers for that. */
  readonly keepRecording?: ((session: Session) => void) | undefined;
}

/** A clock that only its owner moves. */
export class CastClock implements Clock {
  ms = 0;

  now(): number {
    return this.ms;
  }

  after(): () => void {
    return () => {};
  }

  soon(): () => void {
    return () => {};
  }
}

/** Yields the lines of the cast, and returns their session. */
export function* castLines({ screen: options, steps, title, keepRecording }: CastOptions): Generator<string, Session> {
  const clock = new CastClock();
  let failure: unknown = null;
  const dashboard = new Controls({
    ...options,
    clock,
    quit: () => {},
    fail: (error) => {
      failure = error;
    },
  });
  const { session } = dashboard;
  const runner = new ScriptRunner(steps, dashboard);
  let before: readonly string[] = [];
  yield line({
    version: 2,
    width: options.size.columns,
    height: options.size.rows,
    title,
    env: { TERM: 'xterm-256color' },
  });
  let chapters = 0;
  for (let frame = 0; ; frame++) {
    clock.ms = (frame * 1000) / FRAMES_PER_SECOND;
    const seconds = Math.round((frame * 1e6) / FRAMES_PER_SECOND) / 1e6;
    if (frame > 0) advance(dashboard, runner);
    runner.go(clock.ms);
    keepRecording?.(session);
    settle(session);
    keepRecording?.(session);
    if (failure !== null) throw failure;
    const rows = renderFrame(dashboard);
    const output = changedRows(before, rows);
    before = rows;
    if (output !== '') yield line([seconds, 'o', frame === 0 ? HIDE_CURSOR + output : output]);
    const { chapters: all, events, texts } = session.getSnapshot().view;
    const known = all.filter((marker) => isChapter(marker) && marker.event <= events);
    for (const marker of known.slice(chapters)) yield line([seconds, 'm', texts.marker(marker)]);
    chapters = Math.max(chapters, known.length);
    const isIdle = !session.driver.isBusy && runner.isOver;
    if (dashboard.ui.isQuitting || isIdle) {
      yield line([seconds + FINAL_PAUSE_S, 'o', LEAVE]);
      return session;
    }
  }
}

/** Plays one frame, but not beyond the moment that the script waits for. */
function advance(dashboard: Controls, runner: ScriptRunner): void {
  const { driver, player } = dashboard.session;
  const { simulation } = player;
  const { pace } = driver;
  if (!pace.playing) return;
  const before = simulation.nowUs;
  if (pace.speed.kind === 'max' && pace.direction === 1) {
    const share = player.limitUs / (FULL_SPEED_S * FRAMES_PER_SECOND);
    player.forward(Math.ceil(before + share));
    if (player.isAtEnd) dashboard.press('space');
  } else {
    driver.elapse(1000 / FRAMES_PER_SECOND, () => false);
  }
  const awaited = runner.awaitedUs;
  if (awaited !== null && before < awaited && simulation.nowUs > awaited && pace.direction === 1) {
    player.goToTime(awaited);
    player.finishSeek();
  }
}

/** Finishes the work of a key before the next frame, so that a cast shows no waiting. */
export function settle({ player, driver, getSnapshot }: Session): void {
  while (player.isSeeking || driver.isSearching) driver.elapse(0, () => false);
  driver.finishDeferred();
  // After a long seek, the view defers the search for its steps.
  if (driver.pace.speed.kind === 'hops') getSnapshot();
  driver.finishDeferred();
}

const HIDE_CURSOR = '\u001b[?25l';
const LEAVE = '\u001b[0m\u001b[?25h\r\n';

function line(value: unknown): string {
  return JSON.stringify(value);
}
