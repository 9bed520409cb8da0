/**
 * What the selected node knows, in its system's terms: a finger table, an index, its files. Without
 * a selection, the routing tables of all nodes of a small ring.
 */

import { findTable, splitCard } from '../../player/picture/scene-tables.ts';
import { listActors } from '../../player/picture/step-rows.ts';
import { maxOf } from '../../sim/base/collections.ts';
import type { Scene } from '../../sim/index.ts';
import { keyLabel } from '../keys/bindings.ts';
import { scrollOf } from '../model/ui.ts';
import { toSpans } from '../picture/glyphs.ts';
import { drawExtras, drawOverview, drawTable, explainSymbols } from '../picture/routing-tables.ts';
import { spansWidth } from '../screen/spans.ts';
import { MUTED, type Span } from '../screen/style.ts';
import { pad, widthOf } from '../screen/width.ts';
import { titleSpans } from './inspector.tsx';
import { Panel, type PanelProps, ScrollView } from './panel.tsx';

export function NodeCard(props: PanelProps) {
  const { ui, view, size } = props;
  const { scene, inspected } = view;
  if (inspected === null && scene.showsAllTables === true) return <AllTables {...props} />;
  const table = findTable(scene, ui.selected);
  const { before, after } = splitCard(scene, table);
  const names = Math.min(
    Math.floor(size.columns * 0.45),
    Math.max(0, maxOf((scene.card ?? []).map(([name]) => widthOf(name)))),
  );
  const [above, below] = [before, after].map((rows) => drawCard(rows, names, size.columns));
  const own = table === undefined ? [] : drawTable(table, size.rows - above.length - Number(below.length > 0));
  const hint: Span[] = [[`${keyLabel('next node')} selects a node.`, MUTED]];
  return (
    <Panel {...props} name="node" title="Node" note={inspected === null ? [] : titleSpans(inspected)}>
      <ScrollView
        lines={inspected === null ? [hint] : [...above, ...own, ...below]}
        first={scrollOf(ui, 'node')}
        size={size}
      />
    </Panel>
  );
}

function drawCard(card: NonNullable<Scene['card']>, names: number, columns: number): readonly (readonly Span[])[] {
  return card.flatMap(([name, words]): (readonly Span[])[] => {
    const value = toSpans(words);
    const versions = [pad(name, names), name].map((text): Span[] => [[`${text} `, MUTED], ...value]);
    const fitting = versions.find((spans) => spansWidth(spans) < columns);
    return fitting === undefined ? [[[name, MUTED]], [['  ', MUTED], ...value]] : [fitting];
  });
}

function AllTables(props: PanelProps) {
  const { view, size } = props;
  const { tables = [] } = view.scene;
  const nameOf = (process: number) => view.texts.name(process);
  const room = { columns: size.columns - 1, rows: size.rows - 1 };
  const { lines, shown } = drawOverview(tables, nameOf, room, view.isDemonstration ? listActors(view.scene) : []);
  const count = shown.length;
  const extras = view.isDemonstration ? drawExtras(shown, nameOf) : [];
  const note: Span[] = count < tables.length ? [[`${count} of ${tables.length}`, MUTED]] : [];
  return (
    <Panel {...props} name="node" title={`${tables[0]?.title ?? 'Table'}s`} note={note}>
      <ScrollView lines={[...lines, explainSymbols(tables), ...extras]} first={0} size={size} />
    </Panel>
  );
}
