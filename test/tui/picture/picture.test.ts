/** The pictures in a terminal: pinned frames of telling moments, and what must be seen in them. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { register } from '../../../docs/examples/register.ts';
import type { System } from '../../../sim/index.ts';
import { CELL_GLYPHS, nodeGlyph } from '../../../tui/picture/glyphs.ts';
import { widthOf } from '../../../tui/screen/width.ts';
import { eachNth, isLong } from '../../support/long.ts';
import { expectFrame, expectStyledFrame } from '../../support/ui/frames.ts';
import { at, BUSY, finishExplaining, MIDDLE, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

const LOCK = 'docs/examples/lock/lock.yaml';

describe('the picture, with its colours', () => {
  it.each(
    eachNth(3, [
      ['chord-ring', 'chord-adjacent-crash', at('30s'), null, /one ring/],
      ['chord-cut', 'chord-adjacent-crash', at('60.2s'), null, /wrong successor/],
      ['chord-selected', 'chord-come-and-go', at('103.645s'), '178', /Finger \+16 +216/],
      ['supernode-asks', 'supernode-search', [...at('10s'), ')'], null, /20 who has .*waits for answers/s],
      ['supernode-crossed', 'supernode-crossed-answers', ['!'], 'node-3', /21 has file-26.txt/],
      ['supernode-dead', 'supernode-dead-location', ['!'], 'supernode-1', /dead, but in the index/],
      ['supernode-forgotten', 'supernode-forgotten', at('65s'), null, /not registered/],
      ['superpeer-search', 'originals/superpeer', at('6.3s'), 'ana', /Its superpeer +superpeer-2/],
      ['superpeer-index', 'originals/superpeer', at('9s'), 'superpeer-2', /foto.jpg +ana/],
      ['superpeer-dark', 'superpeer-crash', at('61.5s'), null, /shut down/],
      ['news-asked', 'originals/news', at('5.5s'), null, /ana → agent/],
      ['news-crash', 'originals/news', at('20.5s'), null, /commission1/],
      ['news-twice', 'news-double-publish', ['!'], null, /✗ published twice: news 103/],
      ['news-agents', 'news-two-agents', ['!'], null, /outdated/],
      ['news-orphaned', 'news-orphaned', ['!'], null, /✗/],
      ['gossip-spread', 'gossip-spread', at('8s'), null, /↓ who knows · → whose folder/],
      ['gossip-question', 'originals/gossip', at('1m10s'), null, /Who knows/],
      ['gossip-zombie', 'gossip-zombie', at('10m30s'), 'n1', /should be forgotten/],
      ['gossip-push-sum', 'gossip-push-sum', at('3s'), null, /mean 7.5/],
      ['kademlia', 'docs/examples/kademlia/partition.yaml', at('20s'), 'peer-1', /in a bucket/],
      ['lock', LOCK, ['!'], null, /peer-2/],
    ]),
  )('%s', async (name, scenario, keys, selected, seen) => {
    const run = openScenario(scenario);
    run.press(...keys);
    if (selected !== null) run.select(selected);
    expect(run.picture().plain()).toMatch(seen);
    await expectStyledFrame(run.picture(), name);
  });
});

describe('the screen with an explanation', () => {
  const EXPLAINED = [
    'chord-come-and-go',
    'supernode-crossed-answers',
    'supernode-lost-query',
    'superpeer-partition',
    'news-dead-node',
    'news-unread-twice',
    'gossip-zombie',
  ];

  it.each(isLong ? EXPLAINED : [EXPLAINED[1]])('%s', async (name) => {
    const run = openScenario(name, SMALL);
    run.press('!', 'y');
    finishExplaining(run);
    await expectFrame(run.dashboard, `why-${name}-80x24`);
    run.dashboard.resize(MIDDLE);
    await expectStyledFrame(run.dashboard, `why-${name}-120x40`);
  });
});

describe.each(Object.keys(BUSY))('%s', (system) => {
  it.each(isLong ? [3, 64, 500] : [3, 64])('has room for %i', async (nodes) => {
    const run = openScenario(BUSY[system](nodes));
    run.press(...at('1.5s'), 'n');
    await expectFrame(run.picture({ columns: 76, rows: 24 }), `${system}-${nodes}`);
  });

  it('fills any size at any moment, and names the selected process', () => {
    const all = [3, 30, isLong ? 130 : 60].map((nodes) => openScenario(BUSY[system](nodes)));
    const sizes = fc.record({ columns: fc.integer({ min: 1, max: 200 }), rows: fc.integer({ min: 1, max: 60 }) });
    fc.assert(
      fc.property(fc.constantFrom(0, 1, 2), fc.nat(400), sizes, fc.nat(2), (which, steps, size, peer) => {
        const { session, picture, view } = all[which];
        session.player.forward(Infinity, steps);
        session.act({ kind: 'select', peer });
        const frame = picture(size);
        expect([frame.columns, frame.rows]).toEqual([size.columns, size.rows]);
        for (let y = 0; y < size.rows; y++) expect(widthOf(frame.plainRow(y))).toBe(size.columns);
        if (size.columns >= 40 && size.rows >= 12) expect(frame.plain()).toContain(`▸${view().peers[peer].name}`);
      }),
      { numRuns: isLong ? 60 : 10 },
    );
  });
});

it('has glyphs of one column, all different where they mean different things', () => {
  const states = (['up', 'new', 'apart', 'leaving', 'paused', 'stopped', 'gone', 'stale'] as const).map((state) =>
    nodeGlyph({ at: 0, state }),
  );
  const shapes = (['hub', 'square', 'diamond'] as const).map((shape) => nodeGlyph({ at: 0, shape }));
  for (const glyphs of [[...states, ...shapes], Object.values(CELL_GLYPHS)]) {
    expect(new Set(glyphs.map(widthOf))).toEqual(new Set([1]));
    expect(new Set(glyphs).size).toBe(glyphs.length);
  }
});

describe('signs', () => {
  const ring = (more: string) => `system: chord\nduration: 1m\nnodes: 8\nnetwork: { latency: 40ms }\n${more}`;

  it('shows who joins, and once more in the legend', () => {
    const run = openScenario(ring('faults: [ { at: 5s, join: 2 } ]'));
    run.press(...at('5s'));
    expect(run.picture().plain().match(/◌/g)).toHaveLength(3);
  });

  it('crosses out what was lost', () => {
    const run = openScenario(ring('faults: [ { at: 1s, isolate: n1 } ]'));
    expect(run.picture().plain()).not.toContain('×');
    run.stepUntil(() => run.view().losses.length > 0);
    expect(run.picture().plain()).toContain('×');
  });

  it('shows the selected message, and who is marked', () => {
    const run = openScenario(ring(''));
    run.stepUntil(() => run.view().flights.some(({ from, to }) => from !== to));
    run.select('n2');
    run.press('v');
    run.select('n3');
    run.press('m');
    expect(run.picture().plain()).toMatch(/(?=.*◆n2)(?=.*▸n3)(?=.*◈)/s);
  });

  it('has an open dot where news is on its way to a peer that lacks it', () => {
    const run = openScenario('gossip-spread');
    const isComing = () => run.view().scene.marks.some(({ cells }) => cells?.some(({ kind }) => kind === 'coming'));
    run.stepUntil(isComing);
    expect(run.view().flights.length).toBeGreaterThan(0);
    expect(run.picture().plain()).toMatch(/n\d+ +●.*○.*○ on its way/s);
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

describe('a system of your own', () => {
  const text = 'system: register\nnodes: 4\nduration: 5s\nscript: [ { at: 1s, write: { node: replica-1, value: 7 } } ]';
  const drawn = (changes: object) => {
    const run = openScenario(text, MIDDLE, new Map([['register', { ...register, ...changes } as unknown as System]]));
    run.press(...at('2s'));
    return run;
  };

  it('shows the requests without any code', async () => {
    await expectFrame(drawn({ scene: undefined }).picture({ columns: 76, rows: 24 }), 'own-plain');
  });

  it('shows the values with one line', () => {
    expect(
      drawn({})
        .view()
        .scene.marks.map(({ note }) => note),
    ).toEqual(Array(4).fill('holds 7'));
  });

  it('is drawn in the order of its view, with its links', () => {
    const { scene } = drawn({ scene: undefined, view: () => ({ order: [2, 0], links: [[2, 3]] }) }).view();
    expect(scene.marks.map(({ process, at: turn }) => [process, turn])).toEqual([
      [2, 0],
      [0, 0.25],
      [1, 0.5],
      [3, 0.75],
    ]);
    expect(scene.links).toMatchObject([{ from: 2, to: 3 }]);
  });
});
