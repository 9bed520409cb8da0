/** A dashboard without a terminal, whose clock the test moves. */

import type { Session } from '../../../player/session/session.ts';
import type { Plan } from '../../../sim/index.ts';
import { Controls, type ControlsOptions } from '../../../tui/controls.ts';
import { TestClock } from './clock.ts';
import { screenText } from './frames.ts';
import { RELAY_SCENARIO } from './panel-props.ts';

export interface DashboardHarness {
  readonly dashboard: Controls;
  readonly session: Session;
  readonly clock: TestClock;
  /** How many frames were drawn. */
  frames(): number;
  readonly written: Map<string, string>;
  quits(): number;
  /** Presses keys, and lets what they set off come to rest. */
  press(...keys: readonly string[]): void;
  /** The screen as plain text. */
  screen(): string;
}

/** With `isDetailed`, the user has switched to the detailed screen. */
export type HarnessOptions = Partial<ControlsOptions> & { readonly isDetailed?: boolean };

export function openDashboard(plan: Plan, { isDetailed = false, ...changes }: HarnessOptions = {}): DashboardHarness {
  const clock = new TestClock();
  const written = new Map<string, string>();
  let frames = 0;
  let quits = 0;
  const dashboard = new Controls({
    plan,
    scenario: RELAY_SCENARIO,
    edits: { overrides: [], seed: undefined },
    clock,
    size: { columns: 100, rows: 30 },
    colours: 'none',
    large: false,
    main: 'picture',
    speed: { kind: 'time', factor: 1 },
    playing: false,
    changed: () => {
      frames++;
    },
    quit: () => {
      quits++;
    },
    fail: (error) => {
      throw error;
    },
    save: (path, text, mayReplace) => {
      if (written.has(path) && !mayReplace) return false;
      written.set(path, text);
      return true;
    },
    ...changes,
  });
  const { session } = dashboard;
  if (isDetailed) session.act({ kind: 'showDetails', isDetailed });
  return {
    dashboard,
    session,
    clock,
    frames: () => frames,
    written,
    quits: () => quits,
    press(...keys) {
      for (const key of keys) {
        dashboard.press(key);
        const { player, driver } = session;
        for (let i = 0; i < 1000 && (player.isSeeking || driver.isSearching || driver.pace.steps); i++) clock.pass(10);
        clock.passUntil(() => !session.isComparing);
      }
    },
    screen: () => screenText(dashboard),
  };
}

/** The keys of a text. */
export function keysOf(text: string): readonly string[] {
  return [...text].map((character) => (character === ' ' ? 'space' : character));
}
