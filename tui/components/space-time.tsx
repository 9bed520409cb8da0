/** The last events of the processes concerned, as a space-time diagram. */
import { chooseLanes, latestRows } from '../../session/view/space-time.ts';
import { keyLabel } from '../keys/bindings.ts';
import { FAINT, MUTED } from '../screen/style.ts';
import { Surface } from '../screen/surface.ts';
import { Diagram, maxLanes, placeLanes } from './diagram.ts';
import { Panel, type PanelProps } from './panel.tsx';
import { Drawing } from './text.tsx';

export function SpaceTime(props: PanelProps) {
  const { ui, view, size } = props;
  const surface = new Surface(size);
  const rows = latestRows(ui.filter, view, size.rows - 2);
  const all = new Set(rows.flatMap(({ process, peer }) => [process, peer]).filter((address) => address >= 0));
  const chosen = [...(ui.selected === null ? [] : [ui.selected]), ...ui.marked];
  const lanes = placeLanes(chooseLanes(rows, chosen, maxLanes(size)), size);
  const hidden = [...all].filter((address) => !lanes.some((lane) => lane.address === address)).length;
  if (size.rows < 4 || size.columns < 20) surface.text(1, 0, 'Too little room.', MUTED);
  else if (lanes.length === 0) surface.text(1, 0, 'No events yet.', MUTED);
  else new Diagram(surface, rows, lanes, props, view.flights).draw();
  return (
    <Panel
      {...props}
      name="space-time"
      title="Space-time"
      note={hidden > 0 ? [[`${hidden} of ${all.size} nodes hidden`, FAINT]] : []}
      keys={[
        ['↑↓', 'node'],
        [keyLabel('filter'), 'filter'],
      ]}
    >
      <Drawing surface={surface} />
    </Panel>
  );
}
