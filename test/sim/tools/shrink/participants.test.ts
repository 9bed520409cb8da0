import { expect, test } from 'vitest';
import { firstFailure, Shrinker } from '../../../../sim/tools/shrink/shrinker.ts';
import { plainOf } from '../../../support/cli/commands.ts';
import { systems } from '../../../support/systems/index-system.ts';

test('only the participants that cause the failure are left, with the keys that matter', async () => {
  const scenario = plainOf(`
system: index
duration: 1m
participants:
  centre: { role: hub, slots: 20 }
  spare: { role: hub }
  ana: { files: [ a.txt, b.txt, c.txt ], host: laptop }
  bruno: { files: [ x.txt ], via: spare }
  carla: { files: [ d.txt, b.txt ], host: laptop, via: centre }
  peers: { count: 12 }
faults:
  - { at: 500ms, crash: bruno }
  - { at: 30s, pause: { nodes: peers-3, for: 1s } }
expect:
  - one owner: always
`);
  const failing = firstFailure(scenario, { systems, hasTime: () => true });
  if (failing === null) throw new Error('it does not fail');
  const shrinker: Shrinker = new Shrinker(failing, { systems, hasTime: () => shrinker.runs < 2_000 });
  const { scenario: small } = await shrinker.run();
  expect(small.participants).toEqual({
    // As a margin, it stays.
    centre: { role: 'hub', slots: 20 },
    ana: { files: ['b.txt'] },
    carla: { files: ['b.txt'] },
  });
  expect(small.faults).toBeUndefined();
});
