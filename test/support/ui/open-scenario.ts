import { readFileSync } from 'node:fs';
import { drawPicture } from '../../../tui/picture/picture.ts';
import type { Size } from '../../../tui/screen/surface.ts';
import { loadText, SYSTEMS } from '../load-text.ts';
import { systems } from '../sim/why.ts';
import { type DashboardHarness, type HarnessOptions, keysOf, openDashboard } from './dashboard.ts';
import type { LoadedScenario } from './scenarios.ts';

export const SMALL = { columns: 80, rows: 24 };
export const MIDDLE = { columns: 120, rows: 40 };

export const at = (time: string) => ['g', ...keysOf(time), 'enter'];

/** Loads a shipped scenario, a file, or the text of a scenario. The example systems are known too. */
function load(source: string): LoadedScenario {
  const isText = source.includes('\n');
  const file = isText ? 'test.yaml' : source.endsWith('.yaml') ? source : `scenarios/${source}.yaml`;
  return loadText(isText ? source : readFileSync(file, 'utf8'), { file, systems: new Map([...SYSTEMS, ...systems]) });
}

/** A dashboard with colours, and shortcuts to its view. */
export function openScenario(source: string | LoadedScenario, changes: HarnessOptions = {}) {
  const loaded = typeof source === 'string' ? load(source) : source;
  const harness = openDashboard(loaded.plan, { scenario: loaded.scenario, size: MIDDLE, colours: 'dark', ...changes });
  const view = () => harness.session.getSnapshot().view;
  return {
    ...harness,
    plan: loaded.plan,
    view,
    picture: (room: Size = { columns: 110, rows: 30 }) => drawPicture(view(), harness.dashboard.getSnapshot().ui, room),
    select(name: string) {
      const peer = view().peers.find((each) => each.name === name);
      if (peer === undefined) throw new Error(`there is no ${name}`);
      harness.session.act({ kind: 'select', peer: peer.address });
    },
    /** Steps forward until it is true. */
    stepUntil(isThere: () => boolean) {
      for (let steps = 0; !isThere(); steps++) {
        if (steps === 3000) throw new Error('it did not happen in 3,000 events');
        harness.press('right');
      }
    },
    /** The same in steps of 200 ms. In a large network, that builds far fewer views. */
    skipUntil(isThere: () => boolean) {
      for (let steps = 0; !isThere(); steps++) {
        if (steps === 100) throw new Error('it did not happen in 20 s');
        harness.session.act({ kind: 'goTo', timeUs: view().nowUs + 200_000 });
        harness.clock.passUntil(() => !harness.session.player.isSeeking);
      }
    },
  };
}

export function finishExplaining({ session, clock }: DashboardHarness): void {
  clock.passUntil(() => session.getSnapshot().explanation?.isFinal !== false);
}
