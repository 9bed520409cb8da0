import { describe, expect, it } from 'vitest';
import type { NewsView } from '../../../protocols/news/view.ts';
import type { Player } from '../../../session/player.ts';
import type { Plan } from '../../../sim/index.ts';
import { pictureOf } from '../../../tui/views/index.ts';
import { news } from '../../../tui/views/news.ts';
import type { PictureProps } from '../../../tui/views/view.ts';
import { expectDrawnAnywhere } from '../support/any-moment.ts';
import { expectFrame } from '../support/golden.ts';
import { planFromText, shipped } from '../support/scenarios.ts';
import { pictureProps, playedTo } from '../support/shown.ts';
import { keysOf, sit } from '../support/sitting.ts';

const FRAMES = '../../frames/news';
const MIDDLE = { columns: 76, rows: 24 };

function draw(player: Player, size: PictureProps['size'], changes: Partial<PictureProps<NewsView>> = {}) {
  return news.draw(pictureProps<NewsView>(player, size, changes));
}

function cluster(config: string, more = ''): Plan {
  return planFromText(
    `system: news\nvariant: hardened\nduration: 3m\nseed: 4\nconfig: ${config}\nnetwork: { latency: { exponential: 20ms }, loss: 0.5% }\nworkload: [ { publish: { rate: 5/s } }, { read: { rate: 5/s } } ]\n${more}`,
  ).plan;
}

const SMALLEST = '{ users: 1, administrators: 1, agents: 1, commissions: 1, replicas: 1, areas: 1 }';
const USUAL = '{ users: 20, agents: 2, commissions: 3, replicas: 3, areas: 6, standby: true }';
const LARGE = '{ users: 400, agents: 4, commissions: 24, replicas: 3, areas: 40, standby: true }';

it('is the picture of its system', () => {
  expect(pictureOf('news')).toBe(news);
});

describe('the whole screen', () => {
  const at = (time: string) => ['g', ...keysOf(time), 'enter'];
  it.each([
    ['asked', 'originals/news', at('5.5s'), /ana → agent → commission1-2 → database …/],
    ['crash', 'originals/news', at('20.5s'), /✕ commission1/],
    ['end', 'originals/news', at('30s'), /luis → agent → commission2-\d → database ✓/],
  ] as const)('%s', async (name, scenario, keys, shown) => {
    for (const [columns, rows] of [
      [80, 24],
      [120, 40],
      [200, 55],
    ]) {
      const sitting = sit(shipped(scenario).plan, { ...shipped(scenario), size: { columns, rows } });
      sitting.press(...keys);
      expect(sitting.screen()).toMatch(shown);
      await expectFrame(sitting.dashboard, `${FRAMES}/${name}-${columns}x${rows}`);
    }
  });

  it.each([
    ['double-publish', /news 103 ✗ published twice/],
    ['two-agents', /agent1 sends clients of culture/],
    ['dead-node', /ana → agent1 → commission2 ✕ ✗ failed/],
    ['unread-twice', /✗ ana got it twice/],
    ['orphaned', /✗ sport is deleted/],
  ])('explains %s', async (name, shown) => {
    const loaded = shipped(`news-${name}`);
    const sitting = sit(loaded.plan, { ...loaded, size: { columns: 120, rows: 40 } });
    sitting.press('!', 'y');
    expect(sitting.screen()).toMatch(shown);
    await expectFrame(sitting.dashboard, `${FRAMES}/why-${name}`);
  });
});

describe('from a handful of processes to five hundred', () => {
  it.each([
    ['smallest', SMALLEST],
    ['large', LARGE],
  ])('%s', async (name, config) => {
    const player = playedTo(cluster(config), 5_000_000);
    const { peers } = pictureProps<NewsView>(player, MIDDLE);
    const chosen = peers.find(({ role }) => role === 'client');
    const frame = draw(player, MIDDLE, { selected: chosen?.address ?? null });
    expect(frame.plain()).toMatch(/▸(● )?user1/);
    if (name === 'large') expect(frame.plain()).toMatch(/Commissions \+\d+ more/);
    await expectFrame(frame, `${FRAMES}/${name}`);
  });

  it('draws any moment in any size', () => {
    const faults = 'faults: [ { rate: 20/min, crash: { nodes: any, restart: after 2s } } ]';
    const players = [cluster(SMALLEST, faults), cluster(USUAL, faults), cluster(LARGE, faults)].map((plan) =>
      playedTo(plan, 1_000_000),
    );
    const [few, many, most] = players;
    expectDrawnAnywhere([few, many, most], draw, () => /▸/);
  });
});
