/** Which routing tables of a scene the UIs show. */
import type { Address, Scene, SceneGridCell, SceneTable } from '../../sim/index.ts';
import type { ShownGridRow } from './scene-parts.ts';
import type { ShownScene } from './shown-scene.ts';

/** A longer table does not fit into a picture. */
const MAX_ROWS_IN_PICTURE = 8;

export function findTable({ tables }: Scene, process: Address | null | undefined): SceneTable | undefined {
  return tables?.find((table) => table.process === process);
}

/**
 * A lesson has only the table of the process that its step looks at. It lies on its side below the
 * nodes, so that it can be large.
 */
export function withLessonTable(scene: ShownScene, viewer: Address | null, name: string): ShownScene {
  if (scene.tables === undefined) return scene;
  const table = findTable(scene, viewer);
  const rest = { ...scene, showsAllTables: false };
  if (table === undefined || table.rows.length > MAX_ROWS_IN_PICTURE || scene.grid !== undefined) return rest;
  const rows = table.columns.slice(1).map((label, index): ShownGridRow => {
    const isLast = index === table.columns.length - 2;
    const cells = table.rows.map(({ cells, isUsed, state }): SceneGridCell => {
      const text = cells[index + 1];
      return isLast && (isUsed || state === 'stale')
        ? { text, state: state === 'stale' ? 'wrong' : 'followed' }
        : { text };
    });
    return { label, cells, state: 'up', tone: isLast ? 'plain' : 'quiet' };
  });
  return {
    ...rest,
    grid: { title: `${table.title} of ${name}`, columns: table.rows.map(({ cells }) => cells[0]), rows },
  };
}

/** The rows of the card before and after a table. Its place is the row with its title, or the end. */
export function splitCard({ card = [] }: Scene, table: SceneTable | undefined) {
  const at = card.findIndex(([name]) => name === table?.title);
  return at < 0 ? { before: card, after: [] } : { before: card.slice(0, at), after: card.slice(at + 1) };
}
