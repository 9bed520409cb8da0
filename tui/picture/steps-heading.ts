/** The heading above the list of steps, and the route that stands in for a missing list. */

import { listCaptions } from '../../player/coordinates/partitions.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { plainText } from '../../player/wording/rich-text.ts';
import { firstFitting, flowGroups, ruleSpans, spansWidth, wrapSpans } from '../screen/spans.ts';
import { ACCENT, BAD, DIMMED, MUTED, PLAIN, type Span, STRONG } from '../screen/style.ts';
import { type Size, Surface } from '../screen/surface.ts';
import { widthOf } from '../screen/width.ts';
import { isDrawnWithBoxes } from './boxes/boxes.ts';
import { describeAsked } from './boxes/search.ts';
import { toSpans } from './glyphs.ts';
import { countStepRows, drawSteps } from './steps.ts';

const ROUTE_TITLE = 'route: ';

/** @param size without the heading, which counts the rows that are left out. */
export function drawStepsWithHeading(view: ViewModel, size: Size): Surface {
  const surface = new Surface({ columns: size.columns, rows: size.rows + 1 });
  if (view.scene.steps === undefined) return drawDetail(view, surface);
  const omitted = countStepRows(view) - size.rows;
  const count = omitted > 0 ? ` ${omitted} more` : '';
  const room = size.columns - count.length;
  surface.spans(0, 0, headSteps(view, room, omitted > 0), room);
  surface.text(room, 0, count, MUTED);
  surface.blit(drawSteps(view, size), 0, 1);
  if (view.scene.isRequestDimmed) surface.restyle('accent', DIMMED);
  return surface;
}

/** A scene without steps, such as a flood, has its route or its own text in their place. */
function drawDetail(view: ViewModel, surface: Surface): Surface {
  surface.spans(0, 0, ruleSpans([['Steps', STRONG]], surface.columns));
  const spans = detailSpans(view, (surface.rows - 1) * (surface.columns - 2));
  const lines =
    spansWidth(spans) === 0 ? [[['  No messages to show.', MUTED] as const]] : wrapSpans(spans, surface.columns - 2);
  // The last row has all the rest, so that it ends with an ellipsis.
  for (let row = 1; row < surface.rows; row++)
    surface.spans(
      1,
      row,
      row < surface.rows - 1 ? (lines[row - 1] ?? []) : flowGroups(lines.slice(row - 1), Infinity, ' ')[0],
    );
  return surface;
}

/**
 * Above the steps: the system's own text, or else the request, which the headline may not name.
 * @param isCut some steps are left out, so the heading also names the servers that a search has asked.
 */
function headSteps(view: ViewModel, columns: number, isCut: boolean): readonly Span[] {
  const { scene, followed, texts } = view;
  const title: Span = ['Steps', STRONG];
  const hasOwn = scene.detail.length > 0 && (!scene.hasRoute || scene.route !== undefined);
  if (!isDrawnWithBoxes(scene, columns) && listCaptions(scene).length > 0 && !scene.showsChanges)
    return ruleSpans(detailSpans(view, columns - 1), columns);
  const hasRequest = followed !== null && scene.steps?.every(({ message }) => message !== undefined);
  const text: readonly Span[] = hasOwn
    ? toSpans(scene.detail)
    : [[hasRequest ? `${texts.name(followed.issuer)}: ${texts.operation(followed.operation)}` : '', MUTED]];
  const both: readonly Span[] = [title, [' ', PLAIN], ...text];
  const choose = (...versions: (readonly Span[])[]) => ruleSpans(firstFitting(versions, columns - 1), columns);
  const asked = isCut ? describeAsked(view) : null;
  const servers: Span = [`  ${asked}`, ACCENT];
  if (asked !== null && spansWidth([title, servers]) < columns) return choose([...both, servers], [title, servers]);
  return spansWidth(text) === 0 ? choose([title]) : choose(both, text);
}

/** The partitions, and the route of the followed request. They share a row. */
export function detailSpans(view: ViewModel, columns: number): readonly Span[] {
  const { detail, arrows, hasRoute } = view.scene;
  const isRoute = arrows.length > 0 && hasRoute;
  const title = isRoute ? ROUTE_TITLE : '';
  // The end of a system's own route says more than the plain title.
  const isTight = view.scene.route !== undefined && widthOf(title + plainText(detail)) > columns;
  const route: readonly Span[] = [[isTight ? '' : title, MUTED], ...toSpans(detail)];
  const captions = listCaptions(view.scene);
  if (captions.length === 0) return route;
  const room = arrows.length > 0 ? Math.max(columns / 2, columns - 2 - widthOf(plainText(detail))) : columns - 2;
  return [[`${captions.find((caption) => widthOf(caption) <= room) ?? captions.at(-1)}  `, BAD], ...route];
}
