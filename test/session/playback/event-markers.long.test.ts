/** Whether a property that became false is wrong, a flaw that the scenario shows, or allowed for a while. */
import { describe, expect, it } from 'vitest';
import { isOfProperty } from '../../../session/playback/event-markers.ts';
import { Player } from '../../../session/playback/player.ts';
import { Texts } from '../../../session/view/texts.ts';
import type { Selector } from '../../../sim/index.ts';
import { planFromText, shipped } from '../../support/ui/scenarios.ts';

const RING = `system: chord
duration: 2m
nodes: 8
faults: { at: 1m, crash: n3 }
`;

/** What it means that the ring became false, at each time that it did. */
function meanings({ log }: Player): readonly string[] {
  const ring = log.markers.chapters.filter((marker) => isOfProperty(marker, 'ideal ring'));
  return ring.filter(({ kind }) => kind === 'violated').map(({ meaning }) => meaning);
}

function playerOf(requirement: string): Player {
  return new Player(planFromText(`${RING}expect: [ ideal ring: ${requirement} ]\n`).plan);
}

describe('a ring that is broken for 15.5 s', () => {
  it.each([
    ['always', 'wrong'],
    ['always from 1m5s', 'wrong'],
    ['always until 59s', 'allowed'],
    ['stable within 20s of the last fault', 'allowed'],
    ['stable within 1s of the last fault', 'wrong'],
    ['stable by 1m10s', 'wrong'],
    ['stable by 1m30s', 'allowed'],
    ['sometimes', 'allowed'],
    ['violated', 'shown'],
    ['violated for good', 'allowed'],
  ])('%s: %s', (requirement, meaning) => {
    const player = playerOf(requirement);
    player.forward(Infinity);
    expect(meanings(player)).toEqual([meaning]);
  });

  it('is wrong only when the deadline is certain to be missed, and open again in a branch', () => {
    const player = playerOf('stable within 1s of the last fault');
    player.forward(90_000_000);
    expect(meanings(player)).toEqual(['allowed']);
    player.forward(Infinity);
    expect(meanings(player)).toEqual(['wrong']);
    player.goToTime(80_000_000);
    player.finishSeek();
    expect(meanings(player)).toEqual(['wrong']);
    const n5: Selector = [{ kind: 'name', name: 'n5' }];
    player.inject({ kind: 'crash', who: n5, restartAfterUs: null, guard: false }, 'crash n5', { crash: 'n5' });
    expect(meanings(player)).toEqual(['allowed', 'allowed']);
  });
});

it('no property is wrong while peers come and go and all expectations hold', () => {
  const { plan } = shipped('chord-churn');
  const player = new Player(plan);
  player.log.mute(true);
  player.forward(Infinity);
  const texts = new Texts(plan.system, player.simulation.world);
  const wrong = player.log.markers.chapters.filter((marker) => 'meaning' in marker && marker.meaning !== 'allowed');
  expect(wrong.map((marker) => texts.marker(marker))).toEqual([]);
  expect(player.log.markers.chapters.filter(({ kind }) => kind === 'violated').length).toBeGreaterThan(20);
  expect(player.log.markers.after(-1, 'wrong')).toMatchObject({ kind: 'ended', good: false });
});
