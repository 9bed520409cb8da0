/** The forms of a scene (circle, columns, lanes, plot), and where each one places the nodes. */
import type { Arrow } from '../../sim/index.ts';
import { clipText } from './legend.ts';
import type { ShownNode, ShownScene } from './scene.ts';
import { between, distance, heading, type Point, type SceneLayout, straight } from './scene-layout.ts';

const [UP, RIGHT, DOWN] = [0, 0.25, 0.5].map(heading);

export function circle({ form, marks: nodes, arrows }: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height, isGrid } = layout.viewport;
  const processes = nodes.filter(({ process }) => process !== undefined);
  const longest = processes.reduce((limit, { label, out = 1 }) => Math.max(limit, out > 0.6 ? label.length : 0), 4);
  // A few processes that show what they hold need room for it, above and below the circle.
  const rows =
    form === 'circle' && processes.length <= 6 && processes.every(({ out }) => out === undefined)
      ? Math.max(0, ...processes.map(({ lines = [] }) => lines.length))
      : 0;
  const held = Math.min(2 * rows, height / 5);
  const top = form === 'ring' && isGrid ? 0 : 2;
  const across = Math.max(2, width / 2 - Math.min(rows === 0 ? longest + 3 : 14, width / 5));
  const down = Math.max(
    2,
    Math.min(across * (form === 'ring' ? 1 : 1.3), (height - top) / 2 - (isGrid ? 2.5 : 5.5) - held),
  );
  const radii = { x: Math.min(across, down * (form === 'ring' ? 1 : 1.6)), y: down };
  const centre = { x: width / 2, y: (height + top) / 2 };
  const inner = processes.filter(({ out = 1 }) => out <= 0.6).length;
  for (const node of nodes) {
    const { at, out = 1, process } = node;
    const { x, y } = heading(at);
    // A sought key stands inside the ring, so that no peer hides it.
    const inset = process === undefined && node.label !== '' ? 2.4 : 0;
    const outward = rows === 0 ? { x, y } : y < -0.1 ? UP : DOWN;
    const side = process === undefined ? { x: -x, y: -y } : out > 0.6 ? outward : out > 0 && y < 0 ? UP : DOWN;
    const space = (Math.PI * (radii.x + radii.y)) / (out > 0.6 ? processes.length - inner : 2 * inner);
    layout.put(
      node,
      { x: centre.x + x * (radii.x * out - inset), y: centre.y + y * (radii.y * out - inset) },
      side,
      space,
    );
  }
  // Long lines are nearly straight. Short ones bow inwards, past the nodes in between.
  if (inner === 0) layout.bend = (a, b) => between(between(a, b, 0.5), centre, distance(a, b) < down ? 0.35 : 0.2);
  // Otherwise a line across the middle would seem to pass through the node there.
  else
    layout.bend = (a, b) => {
      const middle = between(a, b, 0.5);
      return distance(middle, centre) < 2 ? { x: middle.x + (b.y - a.y) / 3, y: middle.y - (b.x - a.x) / 3 } : middle;
    };
  if (form === 'ring') layout.ring = { ...centre, radius: down };
  return arrows;
}

export function columns({ marks: nodes, axis = [], arrows }: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height } = layout.viewport;
  const count = nodes.reduce((limit, { at }) => Math.max(limit, at + 1), axis.length);
  const each = width / count;
  for (const { label, at } of axis)
    layout.write({ words: clipText([[label, 'quiet']], each + 2), x: each * (at + 0.5), y: 3, align: 0.5 });
  for (let column = 0; column < count; column++) {
    const own = nodes.filter(({ at }) => at === column);
    const isList = own.length * 4 > height - 4 && own[0]?.shape === 'dot';
    if (isList) placeBlock(own, { x: each * column + 1.5, y: 4 }, { x: each - 2, y: height - 4 }, layout);
    else {
      const space = (height - 5) / own.length;
      // Labels of neighbouring columns take turns, because they are often wider than a column.
      for (const [row, node] of own.entries())
        layout.put(
          node,
          { x: each * (column + 0.5), y: 4.5 + space * (row + 0.5) },
          space < 4 ? RIGHT : column % 2 === 1 ? UP : DOWN,
          space,
        );
    }
  }
  // A line that passes a column bends around it.
  layout.bend = (a, b) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 + (Math.abs(a.node.at - b.node.at) > 1 ? 7 : 0) });
  return arrows;
}

/** A row for each node, or a block of dots if they are too many. */
function placeBlock(nodes: readonly ShownNode[], corner: Point, size: Point, layout: SceneLayout): void {
  const isList = nodes.length * 2 <= size.y;
  const space = Math.max(
    0.1,
    isList ? size.y / nodes.length : Math.min(2, Math.sqrt(Math.abs(size.x * size.y) / nodes.length) * 0.9),
  );
  const rows = Math.max(1, Math.floor(size.y / space + 1e-9));
  for (const [index, node] of nodes.entries()) {
    const at = { x: corner.x + Math.floor(index / rows) * space, y: corner.y + ((index % rows) + 0.5) * space };
    layout.put(isList || node.weight >= 2 || !layout.viewport.isGrid ? node : { ...node, label: '' }, at, RIGHT, space);
  }
}

/**
 * From the top: the members of each lane, its head, the messages between heads, and what each head
 * holds.
 */
export function lanes({ marks: nodes, arrows }: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height, isGrid } = layout.viewport;
  const heads = nodes.filter(({ shape }) => shape === 'square');
  const members = heads.map((head) => nodes.filter((node) => node.at === head.at && node !== head));
  const each = width / heads.length;
  const pitch = isGrid ? 2 : 2.6;
  const top = Math.min(2 * Math.floor(height * 0.18), pitch * Math.max(0, ...members.map(({ length }) => length)));
  // In the web UI, heads without members have more space: each is centred in its lane, below its
  // label.
  const isWide = !isGrid && heads.length === nodes.length && heads.length <= 6;
  const headY = top + (isWide ? 6 : isGrid ? 1 : 3);
  const defaultHeight = height < 44 ? 2 : isGrid ? 4 : height / 14;
  const [rowHeight, rows] = [isWide ? Math.max(2, (height - 18) / 4.5) : defaultHeight, height < 28 ? 3 : 4];
  const firstY = headY + rowHeight + (isGrid ? 0 : 1.5);
  const bottom = firstY + rowHeight * (rows - 1) + 1;
  heads.forEach((head, lane) => {
    const { x } = layout.snap({ x: each * lane + (isWide ? each / 2 : isGrid ? 1 : 2.5), y: 0 });
    const rise = Math.min(top, pitch * members[lane].length);
    placeBlock(members[lane], { x: x + 3, y: top - rise }, { x: each - 5, y: rise }, layout);
    layout.put(
      { ...head, lines: [], weight: heads.length > 8 && head.weight < 3 ? 1 : head.weight },
      { x, y: headY },
      isWide ? UP : RIGHT,
      each,
    );
    layout.strokes.push({ curve: straight({ x, y: headY }, { x, y: bottom - 0.5 }), kind: 'normal' });
    for (const [row, line] of (each < 8 ? [] : (head.lines ?? [])).slice(0, (height - bottom) / pitch).entries())
      layout.write({
        words: clipText(line, isWide ? each : each - 1),
        x: isWide ? x : x - 0.5,
        y: bottom + 1 + pitch * row,
        align: isWide ? 0.5 : 0,
      });
  });
  layout.bend = (a, b) =>
    a.y === b.y ? { x: (a.x + b.x) / 2, y: a.y + 6 } : { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y) };
  const isAcross = ({ from, to }: Arrow) => [from, to].every((end) => layout.findNode(end)?.node.shape === 'square');
  const across = arrows.filter(isAcross);
  // If there are too many, the first message and the one that misled keep their rows.
  const ranked = [...across.filter(({ isWrong }, index) => isWrong || index === 0), ...across.toReversed()];
  const steps = [...new Set(ranked.map(({ step }) => step))].slice(0, rows).sort((a, b) => a - b);
  for (const [row, step] of steps.entries())
    drawRow(
      across.filter((arrow) => arrow.step === step),
      firstY + row * rowHeight,
      rowHeight,
      layout,
    );
  return arrows.filter((arrow) => !isAcross(arrow));
}

/** Draws the copies of one multicast, with their text above or on the longest arrow. */
function drawRow(arrows: readonly Arrow[], y: number, rowHeight: number, layout: SceneLayout): void {
  const [{ from, words, isWrong }] = arrows;
  const xOf = (process: number) => layout.findNode(process)?.x ?? 0;
  const x = xOf(from);
  let longest = 0;
  for (const { to, fate } of arrows) {
    const length = xOf(to) - x - Math.sign(xOf(to) - x) * (fate === 'lost' ? 3 : 1);
    const curve = straight({ x, y }, { x: x + length, y });
    layout.strokes.push({ curve, kind: isWrong ? 'misleading' : fate, ends: [from, to] });
    if (Math.abs(length) > Math.abs(longest)) longest = length;
    layout.reserve({ x: x + length, y }, 0.5);
  }
  const at = { x: x + Math.sign(longest) * 1.5, y: y - (rowHeight > 2 ? 1.6 : 0), align: Number(longest < 0) };
  words.some((text) => layout.write({ words: [[text, isWrong ? 'wrong' : 'followed']], ...at }));
}

export function plot({ marks: nodes, axis = [], arrows }: ShownScene, layout: SceneLayout): readonly Arrow[] {
  const { width, height } = layout.viewport;
  const left = Math.max(0, ...axis.map(({ label }) => label.length)) + 2;
  const place = (at: number, out: number) => ({
    x: left + (width - left - 1) * at,
    y: height - 3 - (height - 8) * out,
  });
  for (const { label, at, isFollowed } of axis) {
    layout.write({ words: [[label, isFollowed ? 'followed' : 'quiet']], x: left - 1, y: place(0, at).y, align: 1 });
    layout.strokes.push({ curve: straight(place(0, at), place(1, at)), kind: 'normal' });
  }
  for (const node of nodes)
    layout.put(node, place(node.at, node.out ?? 1), UP, Math.max(1.3, (width - left) / nodes.length));
  return arrows;
}
