/** What the column beside the picture shows. The layout places it, and some keys depend on it. */
import type { ViewModel } from '../../player/view-model/view-model.ts';
import type { Ui } from './ui.ts';

/** From this width on, there is room for a column beside the picture. */
export const COLUMNS_FOR_SIDE = 78;

/** Of the screen, for each side of a partition that has a panel beside it. */
const COLUMNS_FOR_REGION = 34;

const COLUMNS_FOR_RINGS_AND_TABLES = 110;

/** Whether the side has the table of files or the routing tables. The projector mode has only the files. */
export function hasTables({ size, main, large }: Ui, { scene }: ViewModel): boolean {
  if (size.columns < COLUMNS_FOR_SIDE || main !== 'picture') return false;
  if (scene.files !== undefined) return true;
  // Beside the rings of a partition, finger tables are a second subject. With files, a key has asked for them.
  const isCrowded = scene.split !== undefined && size.columns < COLUMNS_FOR_RINGS_AND_TABLES && !scene.hasFiles;
  if (large || isCrowded || needsWholeWidth(size, scene)) return false;
  return scene.showsAllTables === true && Boolean(scene.tables?.length);
}

/** On a small screen, more than two sides of a partition leave no room for a panel that the user has not asked for. */
export const needsWholeWidth = ({ columns }: Ui['size'], { split }: ViewModel['scene']) =>
  (split?.regions.length ?? 0) * COLUMNS_FOR_REGION > columns;

/** Whether the card of the selected node takes the place of the tables. */
export const hasCard = ({ selected, large }: Ui) => selected !== null && !large;
