/** A dashboard without a terminal, whose clock the test moves. */

import type { Session } from '../../../session/session.ts';
import type { Plan } from '../../../sim/index.ts';
import type { Scenario } from '../../../sim/scenario/load.ts';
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

export function openDashboard(
  plan: Plan,
  changes: Partial<ControlsOptions> & { readonly scenario?: Scenario } = {},
): DashboardHarness {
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
