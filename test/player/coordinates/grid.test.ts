/** The layout of a grid: what is shown when the room is short, and that nothing overlaps. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { overlaps } from '../../../player/coordinates/collisions.ts';
import { distance } from '../../../player/coordinates/geometry.ts';
import { simplifyIfLow } from '../../../player/coordinates/grid.ts';
import type { ShownGrid, ShownGridRow } from '../../../player/scene/scene-parts.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { runs } from '../../support/long.ts';
import { markWith, sceneWith, times } from '../fixtures.ts';
import { anyGrid } from './random-scenes.ts';

const SERVERS = times(5, (process) => markWith({ process, at: process / 5, group: 1, note: 'follower' }));

function arrange(grid: ShownGrid, width: number, height: number, isTerminal = true) {
  return arrangeScene(sceneWith({ marks: SERVERS, grid }), {
    width,
    height,
    isTerminal,
    widthOf: ({ length }) => length,
  });
}

const rowWith = (parts: Partial<ShownGridRow>): ShownGridRow => ({
  label: 'S',
  state: 'up',
  tone: 'plain',
  cells: [],
  ...parts,
});
const log = (length: number) => times(length, (index) => ({ text: `x=${index + 1}`, group: index + 1 }));

/** Beside a lesson and alone at 80 × 24; half of a lesson's stage; a phone, upright and sideways. */
const SIZES = [
  [39, 34, true],
  [49, 34, true],
  [76, 49, false],
  [48, 49, false],
  [108, 36, false],
] as const;

describe.each(SIZES)('in %i × %i (terminal: %s)', (width, height, isTerminal) => {
  it('five servers have their labels, notes and whole logs of three entries', () => {
    const layout = arrange(
      { rows: times(5, () => rowWith({ cells: log(3), committed: 2 })) },
      width,
      height,
      isTerminal,
    );
    const written = layout.texts.map(({ words }) => plainText(words));
    expect(written).toEqual(expect.arrayContaining(SERVERS.map(({ label }) => label)));
    expect(written.filter((text) => text === 'follower')).toHaveLength(5);
    expect(layout.gridCells.flatMap(({ cell }) => cell ?? [])).toEqual(times(5, () => log(3)).flat());
  });

  it('cells are inside the picture, and cover no other cell, text or node', async () => {
    const property = fc.property(anyGrid, (grid) => {
      const layout = arrange(grid, width, height, isTerminal);
      const nodes = layout.nodes.map(({ x, y, size }) => ({
        left: x - size,
        right: x + size,
        top: y - size,
        bottom: y + size,
      }));
      const all = [...layout.gridCells, ...nodes, ...layout.texts.map((text) => layout.boxOf(text))];
      const wrong = layout.gridCells.filter(
        (cell) =>
          cell.left < 0 ||
          cell.right > width ||
          cell.bottom > height ||
          all.some((other) => other !== cell && overlaps(cell, other)),
      );
      expect(wrong).toEqual([]);
    });
    await fc.assert(property, { numRuns: runs(15) });
  });
});

it.each([
  [4, ['1 x=1', '2 x=2', '3 x=3', '4 x=4']],
  [6, ['1', '2', '3', '4', '5', '6']],
  [30, ['24', '25', '26', '27', '28', '29', '30']],
])('a log of %i entries in 40 columns shows %j', (length, expected) => {
  const { gridCells } = arrange({ rows: [rowWith({ cells: log(length) })] }, 40, 34);
  expect(gridCells.flatMap(({ cell }) => (cell === null ? [] : `${cell.group} ${cell.text}`.trim()))).toEqual(expected);
});

it('a table that is too wide keeps its first columns, and those with a state', () => {
  const cells = times(8, (index) => ({ text: `value ${index}`, ...(index === 6 && { state: 'followed' as const }) }));
  const { gridCells } = arrange({ columns: [...'abcdefgh'], rows: [rowWith({ cells })] }, 40, 34);
  expect(gridCells.map(({ cell }) => cell?.text)).toEqual(['value 0', 'value 1', 'value 6']);
});

it('the commit mark stands between the committed cells and the others', () => {
  const { gridCells, commitMarks } = arrange({ rows: [rowWith({ cells: log(3), committed: 2 })] }, 49, 34);
  expect(gridCells.slice(0, 3).map(({ isCommitted }) => isCommitted)).toEqual([true, true, false]);
  expect(commitMarks).toMatchObject([{ left: gridCells[1].right, right: gridCells[2].left }]);
});

describe('a low picture of the web UI', () => {
  function arrangeLow(rows: number, entries: number, height: number) {
    const viewport = { width: 48, height, isTerminal: false, widthOf: ({ length }: string) => length };
    const scene = sceneWith({ marks: SERVERS, grid: { rows: times(rows, () => rowWith({ cells: log(entries) })) } });
    return arrangeScene(simplifyIfLow(scene, viewport), viewport);
  }

  it.each([5, 6])('has all %i logs, and no servers that overlap', (rows) => {
    for (let height = 24; height <= 44; height++) {
      const { gridCells, nodes } = arrangeLow(rows, 1, height);
      expect(gridCells.filter(({ cell }) => cell !== null)).toHaveLength(rows);
      expect(nodes.filter((a) => nodes.some((b) => a !== b && distance(a, b) < a.size + b.size))).toEqual([]);
    }
  });

  it.each([
    ['the logs', 1, 26, 0],
    ['the servers, if the logs are empty', 0, 26, 5],
    ['both, if they fit', 1, 35, 5],
  ])('shows %s', (_, entries, height, servers) => {
    expect(arrangeLow(5, entries, height).nodes).toHaveLength(servers);
  });
});

it('says how many rows it leaves out', () => {
  const { texts } = arrange({ rows: times(20, () => rowWith({ cells: log(1) })) }, 49, 34);
  expect(texts.map(({ words }) => plainText(words))).toContain('12 more not shown');
});
