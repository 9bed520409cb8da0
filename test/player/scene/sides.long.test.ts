/** The regions of random runs, against the sides that the scenario names and the pointers that the peers have. */
import { expect } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import type { World } from '../../../sim/index.ts';
import { scoreSides } from '../../../sim/report/sides.ts';
import { arrangeBoxes, arrangePicture } from '../../../tui/picture/picture.ts';
import { runs } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { planSplit, splitCases } from '../../support/sim/random-splits.ts';
import { at, openScenario, SMALL } from '../../support/ui/open-scenario.ts';

const ROOM = { columns: 120, rows: 26 };
const inBrowser = (width: number, height: number) => ({
  width,
  height,
  isTerminal: false,
  widthOf: ({ length }) => length,
});

/** A pointer through a wall leads nowhere. */
function countRings(world: World): number {
  const findNext = (address: number) => {
    const { phase, successors } = world.process(address).state;
    const next = world.alive(address) && ['member', 'leaving'].includes(phase) ? (successors[0]?.address ?? -1) : -1;
    return next >= 0 && world.reachable(address, next) && world.reachable(next, address) ? next : -1;
  };
  const isLowestOfRing = (start: number) => {
    let address = findNext(start);
    for (let hops = 0; address > start && hops < world.size; hops++) address = findNext(address);
    return address === start;
  };
  return Array.from({ length: world.size }, (_, address) => address).filter(isLowestOfRing).length;
}

test.prop([splitCases(['chord'])], { numRuns: runs(30) })('as many rings are drawn as the pointers form', (drawn) => {
  const { loaded, untilUs } = planSplit(drawn, 90);
  const { press, view, session, dashboard } = openScenario(loaded, { size: SMALL });
  const healed = Math.ceil(untilUs / 1e6);
  for (const second of [11, 14, 25, healed - 1, healed, healed + 2, healed + 6, healed + 15, 89].sort(
    (a, b) => a - b,
  )) {
    press(...at(`${second}s`));
    const { scene } = view();
    const expected = countRings(session.player.simulation.world);
    for (const { rings } of [
      arrangePicture(view(), dashboard.getSnapshot().ui, ROOM),
      arrangeScene(scene, inBrowser(90, 60)),
    ]) {
      const closed = rings.filter(({ arcs }) => arcs.some(({ length }) => length === 1));
      // Without regions, the circle is that of the identifiers, also while a crash has opened the ring.
      expect(closed, `at ${second}s`).toHaveLength(scene.split === undefined ? Math.max(1, expected) : expected);
    }
  }
});

test.prop([splitCases(), fc.integer({ min: 11, max: 39 })], { numRuns: runs(45) })(
  'each process is drawn on its own side of the walls, below the score of that side',
  (drawn, second) => {
    const { loaded, sides, untilUs } = planSplit(drawn);
    const { press, view, session, dashboard, picture } = openScenario(loaded);
    press(...at(`${Math.min(second, Math.floor(untilUs / 1e6))}s`));
    const { scene, texts } = view();
    const { simulation } = session.player;
    const findSide = (process: number) => sides.findIndex((names) => names.includes(texts.name(process)));
    const scores = scoreSides(simulation.observers.splits.list[0], simulation);
    for (const [index, { correct, wrong, noResult, total }] of scores.entries()) {
      const title = plainText(scene.split.regions.find(({ name }) => name === `side ${'ABC'[index]}`).titles[0]);
      const read = (word: string) => Number(new RegExp(`(\\d+) ${word}`).exec(title)?.[1] ?? 0);
      expect(['correct', 'wrong', 'no result'].map(read)).toEqual([correct, wrong, noResult]);
      // A narrow region has only the letter before its score.
      const heading = new RegExp(`(^|[▒◀] | Side) ?${'ABC'[index]} +(requests|\\d|✓)`, 'm');
      if (total > 0) expect(picture(ROOM).plain()).toMatch(heading);
    }
    if (scene.form === 'matrix') return;

    const { ui } = dashboard.getSnapshot();
    const layouts = [inBrowser(90, 60), inBrowser(45, 60)].map((viewport) => arrangeScene(scene, viewport));
    if (scene.boxes === undefined) layouts.push(arrangePicture(view(), ui, ROOM));
    for (const { nodes, strokes } of layouts) {
      const walls = strokes.filter(({ kind }) => kind === 'wall').map(({ curve }) => curve);
      for (const { node, x, y } of nodes.filter((each) => each.node.process !== undefined)) {
        const before = walls.filter(([from, , to]) => (from.x === to.x ? from.x < x : from.y < y));
        expect(before, node.label).toHaveLength(findSide(node.process));
      }
    }
    if (scene.boxes === undefined) return;
    const { anchors, surface } = arrangeBoxes(view(), ui, ROOM).board;
    const walls = [...surface.plain().split('\n')[0].matchAll(/[▒◀]/g)].map(({ index }) => index);
    for (const [process, { area }] of anchors)
      if (process !== undefined)
        expect(
          walls.filter((x) => x < area.x),
          texts.name(process),
        ).toHaveLength(findSide(process));
  },
);
