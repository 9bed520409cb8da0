/** What a reader must see in the pictures of the shipped systems. No frame is pinned here. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { widthOf } from '../../../tui/screen/width.ts';
import { runs } from '../../support/long.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

it.each([
  ['chord-adjacent-crash', at('30s'), null, /one ring/],
  ['chord-adjacent-crash', at('60.2s'), null, /wrong successor/],
  ['chord-come-and-go', at('103.645s'), '178', /5 +194 +216/],
  ['textbook/chord-van-steen', at('4.9s'), null, /▸17→18.*1 → 18 → 20 → 21 → 28 \(4 hops, owner counted\)/s],
  ['textbook/chord-paper', at('2.9s'), '8', /▸6 +40 +42 hop 1.*8 → 42 → 51 → 56 \(2 hops, owner not counted\)/s],
  ['textbook/chord-crash', at('1.001s'), '14', /✗1 +15 +18 should be 20/],
  ['textbook/chord-crash', at('11.5s'), null, /\*17→20.*1: row 5; 9: row 4; 11: row 3; 14: rows 1, 2, 3/s],
  ['supernode-search', [...at('10s'), ')'], null, /who has film.avi\?.*waits for responses/s],
  ['supernode-crossed-answers', ['!'], 'node-3', /found file-26.txt at node-5/],
  ['supernode-dead-location', ['!'], 'supernode-1', /crashed, but still indexed/],
  ['supernode-forgotten', at('65s'), null, /not registered/],
  ['originals/superpeer', at('6.3s'), 'ana', /Its superpeer +superpeer-2/],
  ['originals/superpeer', at('9s'), 'superpeer-2', /foto.jpg +ana/],
  ['superpeer-crash', at('61.5s'), null, /shut down/],
  ['originals/superpeer', at('9s'), null, /╭─ superpeer-2.*foto.jpg +ana/s],
  ['supernode-dead-location', ['!'], null, /✗popular.txt +node-1.*stale entry/s],
  ['originals/news', at('5.5s'), null, /ana +→ agent/],
  ['originals/news', at('20.5s'), null, /commission1/],
  ['news-double-publish', ['!'], null, /✗news \d+ +published twice/],
  ['news-two-agents', ['!'], null, /stale route/],
  ['news-orphaned', ['!'], null, /✗/],
  ['gossip-spread', at('8s'), null, /20 of 24 peers have update v0 of n0.*n21─+▶● n1 .*○ n5.*Steps.*n17 +→ n9 /s],
  ['originals/gossip', at('55s'), null, /X +scans its folder.*X → Z.*→ W/s],
  ['gossip-zombie', at('10m30s'), null, /should have expired/],
  ['gossip-zombie', at('10m30s'), 'n1', /n3 +v3 overdue/],
  ['gossip-push-sum', at('3s'), null, /mean 7.5/],
  ['docs/examples/kademlia/partition.yaml', at('20s'), 'peer-1', /in a bucket/],
  ['docs/examples/lock/lock.yaml', ['!'], null, /peer-2/],
])('%s after %j, with %s selected, shows %s', (scenario, keys, selected, seen) => {
  const run = openScenario(scenario);
  run.press(...keys);
  if (selected !== null) run.select(selected);
  run.dashboard.resize({ columns: 170, rows: 40 });
  expect(run.screen()).toMatch(seen);
});

const network = 'seed: 4\nduration: 2m\nnetwork: { latency: { uniform: [20ms, 60ms] }, loss: 1% }\n';
const crashes = 'faults: [ { rate: 60/min, crash: { nodes: any, restart: after 2s } } ]\n';
const servers = (nodes: number) => Math.min(8, Math.ceil(nodes / 10));

/** A busy run of each system, with about this number of processes. */
const BUSY: Readonly<Record<string, (nodes: number) => string>> = {
  chord: (nodes) =>
    `system: chord\nnodes: ${nodes}\nconfig: { idBits: 12, stabilize: 1s, files: { perPeer: 1 } }\nworkload: [ { lookup: { rate: 5/s } } ]\n${network}${crashes}`,
  supernode: (nodes) =>
    `system: supernode\nnodes: ${nodes}\nconfig: { supernodes: ${servers(nodes)}, catalogue: 60 }\nworkload: [ { find: { rate: 5/s } } ]\n${network}${crashes}`,
  superpeer: (nodes) =>
    `system: superpeer\nnodes: ${nodes}\nconfig: { superpeers: ${servers(nodes)}, catalogue: 60 }\nworkload: [ { search: { rate: 5/s } } ]\n${network}${crashes}`,
  news: (nodes) =>
    `system: news\nconfig: { users: ${nodes}, services: ${servers(nodes)}, standby: true }\nworkload: [ { publish: { rate: 5/s } }, { read: { rate: 5/s } } ]\n${network}${crashes}`,
  gossip: (nodes) =>
    `system: gossip\nnodes: ${nodes}\nconfig: { t1: 10s, t2: 500ms, t3: 500ms, suspicion: 3s }\n${network}${crashes}`,
};

describe.each(Object.keys(BUSY))('%s', (system) => {
  it('fills any size at any moment, and names the selected process', async () => {
    const all = [3, 30, 130].map((nodes) => openScenario(BUSY[system](nodes)));
    const sizes = fc.record({ columns: fc.integer({ min: 1, max: 200 }), rows: fc.integer({ min: 1, max: 60 }) });
    await fc.assert(
      fc.property(fc.constantFrom(0, 1, 2), fc.nat(400), sizes, fc.nat(2), (which, steps, size, peer) => {
        const { session, picture, view } = all[which];
        session.player.forward(Infinity, steps);
        session.act({ kind: 'select', peer });
        const frame = picture(size);
        expect(frame.columns).toEqual(size.columns);
        expect(frame.rows).toEqual(size.rows);
        for (let y = 0; y < size.rows; y++) expect(widthOf(frame.plainRow(y))).toBe(size.columns);
        if (size.columns >= 40 && size.rows >= 12) expect(frame.plain()).toContain(`▸${view().peers[peer].name}`);
      }),
      { numRuns: runs(40) },
    );
  });
});

describe('a picture', () => {
  const ring = (more: string) => `system: chord\nduration: 1m\nnodes: 8\nnetwork: { latency: 40ms }\n${more}`;

  it('shows who joins, and once more in the legend', () => {
    const run = openScenario(ring('faults: [ { at: 5s, join: 2 } ]'), { isDetailed: true });
    run.press(...at('5s'));
    expect(
      run
        .picture()
        .plain()
        .match(/joining/g),
    ).toHaveLength(3);
  });

  it('has an open dot where news is on its way to a peer that lacks it', () => {
    const run = openScenario('system: gossip\nnodes: 6\nduration: 1m');
    const isComing = () => run.view().scene.marks.some(({ cells }) => cells?.some(({ kind }) => kind === 'coming'));
    run.stepUntil(isComing);
    expect(run.view().flights.length).toBeGreaterThan(0);
    expect(run.picture({ columns: 80, rows: 44 }).plain()).toMatch(/n\d+ +●.*○.*○ in flight/s);
  });

  it('names each of eight gossiping peers beside a lesson on a small screen', () => {
    const run = openScenario('system: gossip\nnodes: 8\nduration: 1m');
    run.press(...at('40s'));
    expect(
      run
        .picture({ columns: 39, rows: 19 })
        .plain()
        .match(/[■●◉○] n\d/g),
    ).toHaveLength(8);
  });

  it.each([8, 24, 60, 200])('has a symbol for each of %i gossiping peers at 80x24', (nodes) => {
    const run = openScenario(
      `system: gossip\nnodes: ${nodes}\nduration: 1m\nconfig: { t1: 2s, t2: 500ms, publishers: 2 }`,
    );
    run.press(...at('5s'));
    run.dashboard.resize({ columns: 80, rows: 24 });
    const [, reached, picture] = /(\d+) of \d+ peers(.*)\n[^\n]+\n Steps/s.exec(run.screen());
    expect(picture.match(/[■●◉]/g)).toHaveLength(Number(reached));
    expect(picture.match(/[■●◉○]/g)).toHaveLength(nodes);
  });

  it('goes through the peers of a ring by identifier', () => {
    const run = openScenario(ring(''));
    const ids = Array.from({ length: 8 }, () => {
      run.press('n');
      return Number(run.view().scene.card?.[0][1][0]);
    });
    expect(ids).toEqual([...new Set(ids)].sort((a, b) => a - b));
  });
});
