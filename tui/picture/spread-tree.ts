/**
 * A tree from the top down. The first child stands below its parent, and the others hang on a line
 * to the right of it. Each leaf has a column of its own.
 */
import type { Texts } from '../../player/wording/texts.ts';
import { maxOf } from '../../sim/base/collections.ts';
import type { SceneTree } from '../../sim/contract/scene.ts';
import { ACCENT, MUTED, PLAIN } from '../screen/style.ts';
import { type Size, Surface } from '../screen/surface.ts';
import { widthOf } from '../screen/width.ts';

const MAX_LEAF_COLUMNS = 14;

const countLeaves = ({ children }: SceneTree): number =>
  children.reduce((sum, child) => sum + countLeaves(child), 0) || 1;
const countLevels = ({ children }: SceneTree): number => 1 + Math.max(0, maxOf(children.map(countLevels)));

export function drawTree(tree: SceneTree, texts: Texts, size: Size): Surface {
  const surface = new Surface(size);
  const pitch = Math.max(1, Math.min(MAX_LEAF_COLUMNS, Math.floor(size.columns / countLeaves(tree))));
  const drop = 2 * countLevels(tree) - 1 <= size.rows ? 2 : 1;

  function drawBranch(branch: SceneTree, x: number, y: number): void {
    const isCut = branch.children.length > 0 && y + drop >= size.rows;
    if (!isCut) drawChildren(branch, x, y);
    surface.put(x, y, isCut ? '▾' : '●', ACCENT);
    writeName(branch, x, y);
  }

  function drawChildren({ children }: SceneTree, x: number, y: number): void {
    let next = x;
    for (const [index, child] of children.entries()) {
      const width = pitch * countLeaves(child);
      const isLast = index === children.length - 1;
      if (children.length > 1) surface.text(next, y, isLast ? '┐' : '┬'.padEnd(width, '─'), MUTED);
      if (drop === 2) surface.put(next, y + 1, '│', MUTED);
      drawBranch(child, next, y + drop);
      next += width;
    }
  }

  /** The name must end before the column of the second child. */
  function writeName({ process, children }: SceneTree, x: number, y: number): void {
    const name = texts.name(process);
    const room = pitch * (children.length === 0 ? 1 : countLeaves(children[0]));
    const label = [` ${name} `, name].find((text) => widthOf(text.trimEnd()) + 2 <= room);
    if (label !== undefined) surface.text(x + 1, y, label, PLAIN);
  }

  drawBranch(tree, Math.max(0, (size.columns - pitch * countLeaves(tree)) >> 1), 0);
  return surface;
}
