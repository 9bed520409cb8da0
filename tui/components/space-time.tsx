/** The last events of the processes concerned, as a space-time diagram. */
import type { LogEntry } from '../../session/playback/log-entry.ts';
import { isFiltering } from '../../session/view/log-filter.ts';
import { chooseLanes, latestRows } from '../../session/view/space-time.ts';
import { keyLabel } from '../keys/bindings.ts';
import { FAINT, MUTED } from '../screen/style.ts';
import { Surface } from '../screen/surface.ts';
import { Diagram, maxLanes, placeLanes } from './diagram.ts';
import { Panel, type PanelProps } from './panel.tsx';
import { Drawing } from './text.tsx';

/** In a large network, few of the latest events are among the nodes that have a lane. */
const MAX_CANDIDATES = 1000;

export function SpaceTime(props: PanelProps) {
  const { ui, view, size } = props;
  const surface = new Surface(size);
  const chosen = [...(ui.selected === null ? [] : [ui.selected]), ...ui.marked];
  const page = latestRows(ui.filter, view, size.rows - 2);
  const keepsAllRows = isFiltering(ui.filter) || chooseLanes(page, chosen, Infinity).length <= maxLanes(size);
  const latest = keepsAllRows ? page : latestRows(ui.filter, view, MAX_CANDIDATES);
  // Unless the user has chosen, the diagram is about the nodes of the picture's steps.
  const steps = chosen.length > 0 || keepsAllRows ? [] : (view.scene.steps ?? []);
  const followed = new Set(steps.flatMap(({ from, to }) => [from, to]).filter((address) => address >= 0));
  const shown = chooseLanes(latest, [...chosen, ...followed].slice(0, maxLanes(size)), maxLanes(size));
  const lanes = placeLanes(shown, size);
  const isDrawn = ({ process, peer }: LogEntry) =>
    chosen.includes(process) || (shown.includes(process) && (peer < 0 || shown.includes(peer)));
  // A filter gets all its matches, and each step its row.
  const rows = latest.filter((entry) => keepsAllRows || entry.event === view.events || isDrawn(entry));
  const hidesNodes = latest.some(({ process }) => !shown.includes(process));
  if (size.rows < 4 || size.columns < 20) surface.text(1, 0, 'Too little room.', MUTED);
  else if (lanes.length === 0) surface.text(1, 0, 'No events yet.', MUTED);
  else new Diagram(surface, rows, lanes, props, view.flights).draw();
  return (
    <Panel
      {...props}
      name="space-time"
      title="Space-time"
      note={hidesNodes ? [['other nodes are hidden', FAINT]] : []}
      keys={[
        ['↑↓', 'node'],
        [keyLabel('filter'), 'filter'],
      ]}
    >
      <Drawing surface={surface} />
    </Panel>
  );
}
