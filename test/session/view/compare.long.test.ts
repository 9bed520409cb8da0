import { expect, test } from 'vitest';
import { TRUNK } from '../../../session/playback/timeline.ts';
import { compareTimelines } from '../../../session/view/compare.ts';
import { Texts } from '../../../session/view/texts.ts';
import { BEATS, crashOf, playerOf } from '../open.ts';

test('a comparison looks at 20,000 events', () => {
  const player = playerOf(BEATS.replace('1000s', '5000s'));
  const branches = ['one', 'two'].map((label) => {
    player.switchTo(TRUNK);
    player.finishSeek();
    player.inject(crashOf('greeter-0'), label, {});
    return player.timeline;
  });
  const { plan, world } = player.simulation;
  const { same } = compareTimelines(player, branches[0], branches[1], new Texts(plan.system, world));
  expect(same).toBe('After it, 20,000 events are the same in both.');
});
