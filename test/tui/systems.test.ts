/** A run of each system at its start, at its first fault and at its end, as it is seen on three terminals. */

import { describe, expect, it } from 'vitest';
import { isLong } from '../support/long.ts';
import { openDashboard } from '../support/ui/dashboard.ts';
import { screenText } from '../support/ui/frames.ts';
import { shipped } from '../support/ui/scenarios.ts';

const SIZES = [
  { columns: 80, rows: 24 },
  { columns: 120, rows: 40 },
  { columns: 200, rows: 55 },
];
describe.each(['chord-churn', 'supernode-failover', 'superpeer-crash', 'news-dead-node', 'gossip-zombie'])(
  '%s',
  (name) => {
    // To play a run to its end takes up to several seconds.
    const moments = isLong ? (['start', 'fault', 'end'] as const) : (['start', 'fault'] as const);
    it.each(moments)('at its %s', async (moment) => {
      const { plan, scenario } = shipped(name);
      const { dashboard, session, clock, press } = openDashboard(plan, { scenario });
      if (moment === 'end') press('end');
      if (moment === 'fault') {
        session.act({ kind: 'goToMarker', direction: 1, which: 'faults' });
        clock.passUntil(() => !session.player.isSeeking && !session.driver.isSearching);
        expect(session.player.log.markers.before(session.player.simulation.events + 1, 'faults')).not.toBeNull();
      }
      const frames = SIZES.map((size) => {
        dashboard.resize(size);
        return screenText(dashboard);
      });
      await expect(`${frames.join('\n\n')}\n`).toMatchFileSnapshot(`testdata/systems/${name}-${moment}.txt`);
    });
  },
);
