/**
 * Where the boxes stand: tiers from left to right, or from the top down if the picture is narrow.
 * The areas depend on the size and the number of servers. What a box contains can only make it lower.
 */
import type { Size } from '../../screen/surface.ts';
import { widthOf } from '../../screen/width.ts';
import type { Area } from './board.ts';
import { measureBox } from './box.ts';
import { type Item, limitItems, type Model } from './model.ts';

export interface Placed {
  readonly item: Item;
  readonly area: Area;
}

const [MIN_COLUMNS, FULL_COLUMNS, MAX_COLUMNS] = [12, 19, 34];
/** Between two tiers side by side, for an arrow with its label. */
const [MIN_GAP, USUAL_GAP, MAX_GAP] = [7, 10, 26];
/** A box may always have so many empty rows, so that its height does not change with each new row. */
const MAX_EMPTY_ROWS = 2;

const hasBoxes = (tier: readonly Item[]) => tier.some(({ isBox }) => isBox);
const clamp = (value: number, low: number, high: number) => Math.max(low, Math.min(high, Math.floor(value)));
/** The mark of a selection must not move anything. */
const measureNames = (tier: readonly Item[]) =>
  tier.reduce((most, { node }) => Math.max(most, widthOf(node.label.replace(/^[▸◆]/, ''))), 0);

/** The tiers with the area of each item. Items that have no room at all are left out. */
export function placeTiers(model: Model, size: Size, hasClients: boolean): readonly (readonly Placed[])[] {
  const { tiers, needsPassage = false } = model;
  const placed =
    tiers.length === 1
      ? [placeServers(model, size, hasClients)]
      : (placeSideBySide(tiers, size, needsPassage) ?? placeTopDown(tiers, size));
  const fits = ({ item, area }: Placed) =>
    area.columns >= 4 && area.rows >= (item.isBox ? 2 : 1) && area.y + area.rows <= size.rows;
  return placed.map((tier) => tier.filter(fits));
}

/** Boxes in a row are as high as the fullest one needs, unless that leaves one of them mostly empty. */
export function shrinkBoxes(tier: readonly Placed[]): readonly Placed[] {
  const needs = tier.map(({ item, area }) => Math.min(area.rows, item.isBox ? measureBox(item, area.columns) : 0));
  return tier.map(({ item, area }, index) => {
    if (!item.isBox) return { item, area };
    const fullest = Math.max(...needs.filter((_, other) => tier[other].area.y === area.y));
    const common = area.rows - fullest > MAX_EMPTY_ROWS ? fullest : area.rows;
    const isMostlyEmpty = common - needs[index] > Math.max(MAX_EMPTY_ROWS, needs[index] - 2);
    return { item, area: { ...area, rows: isMostlyEmpty ? needs[index] : common } };
  });
}

/** One row of boxes, with room for arrows above it and for clients below. */
function placeServers(
  { tiers: [tier], needsPassage, isOrdered }: Model,
  { columns, rows }: Size,
  hasClients: boolean,
): readonly Placed[] {
  const y = needsPassage && !hasClients && rows >= 12 ? 5 : rows >= 16 ? 3 : rows >= 7 ? 2 : 0;
  const below = !hasClients ? 0 : rows >= 17 && columns >= 70 ? 7 : rows >= 14 ? 5 : rows >= 11 ? 4 : rows >= 9 ? 3 : 2;
  return fillRow(tier, { x: 0, y, columns, rows: rows - y - below }, isOrdered);
}

function fillRow(tier: readonly Item[], { y, columns, rows }: Area, isOrdered = false): readonly Placed[] {
  const names = measureNames(tier);
  const least = hasBoxes(tier) ? clamp(names + 2, MIN_COLUMNS, FULL_COLUMNS) : clamp(names + 4, 9, FULL_COLUMNS);
  const each =
    tier.length * least <= columns || !hasBoxes(tier) || columns < 3 * FULL_COLUMNS
      ? least
      : Math.max(FULL_COLUMNS, Math.min(24, columns / 5));
  const items = limitItems(tier, Math.max(1, Math.floor(columns / each)), isOrdered);
  const pitch = Math.floor(columns / items.length);
  const width = Math.min(MAX_COLUMNS, pitch - Number(pitch > least + 1 || !hasBoxes(tier)));
  const left = (columns - pitch * items.length + pitch - width + 1) >> 1;
  return items.map((item, index) => {
    const indent = item.isBox ? 0 : Math.max(0, (width - least - 8) >> 1);
    return { item, area: { x: left + index * pitch + indent, y, columns: width - indent, rows } };
  });
}

/** Null if the picture is too narrow. */
function placeSideBySide(
  tiers: Model['tiers'],
  { columns, rows }: Size,
  needsPassage: boolean,
): readonly (readonly Placed[])[] | null {
  const names = tiers.map((tier) =>
    hasBoxes(tier) ? 0 : clamp(measureNames(tier) + 3, tiers.length > 2 ? 10 : FULL_COLUMNS, FULL_COLUMNS),
  );
  const [boxes, gaps] = [tiers.filter(hasBoxes).length, tiers.length - 1];
  const room = columns - 1 - names.reduce((sum, each) => sum + each, 0);
  const width = clamp((room - gaps * Math.max(USUAL_GAP, (columns - 30) / 5)) / boxes, FULL_COLUMNS - 1, MAX_COLUMNS);
  const gap = Math.min(MAX_GAP, Math.floor((room - boxes * width) / gaps));
  if (!(gap >= MIN_GAP)) return null;
  let x = 1 + ((room - boxes * width - gaps * gap) >> 1);
  return tiers.map((tier, index) => {
    const area = {
      x,
      y: 0,
      columns: names[index] || width,
      rows: rows - Number(needsPassage && index > 0 && index < gaps),
    };
    x += area.columns + gap;
    return fillColumn(tier, area);
  });
}

function fillColumn(tier: readonly Item[], { x, columns, rows }: Area): readonly Placed[] {
  const items = limitItems(tier, Math.max(1, Math.floor(rows / (hasBoxes(tier) ? 3 : 2))));
  const pitch = Math.floor(rows / items.length);
  const height = Math.min(12, pitch - (pitch > 8 ? 2 : Number(pitch > 5)));
  const top = (rows - pitch * items.length + pitch - height) >> 1;
  return items.map((item, index) => {
    const indent = item.isBox ? 0 : (height - 1) >> 1;
    return { item, area: { x, y: top + index * pitch + indent, columns, rows: height - indent } };
  });
}

function placeTopDown(tiers: Model['tiers'], { columns, rows }: Size): readonly (readonly Placed[])[] {
  const boxes = tiers.filter(hasBoxes).length;
  const room = rows - (tiers.length - boxes);
  const gap = clamp((room - 3.5 * boxes) / (tiers.length - 1), 1, 2);
  let [y, left, waiting] = [0, room - gap * (tiers.length - 1), boxes];
  return tiers.map((tier) => {
    const area = { x: 0, y, columns, rows: hasBoxes(tier) ? clamp(left / waiting--, 2, 10) : 1 };
    if (hasBoxes(tier)) left -= area.rows;
    y += area.rows + gap;
    return fillRow(tier, area);
  });
}
