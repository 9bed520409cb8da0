/** What the scenario shows, what to look at, and what to expect. */
import { keyLabel } from '../keys/bindings.ts';
import { scrollOf } from '../model/ui.ts';
import { ACCENT, MUTED, PLAIN, type Span } from '../screen/style.ts';
import { wrap } from '../screen/width.ts';
import { Panel, type PanelProps, ScrollView } from './panel.tsx';

export function About(props: PanelProps) {
  const { ui, view, size } = props;
  const parts = view.about.parts.map(([name, text]) => ({
    name,
    lines: wrap(`${name}: ${text}`, size.columns - 2),
  }));
  // Beside the picture, each part gets its share of the rows.
  const isCut = ui.main !== 'about' && parts.flatMap(({ lines }) => lines).length > size.rows;
  const limit = isCut ? Math.floor(size.rows / parts.length) : Infinity;
  const rows = parts.flatMap(({ name, lines }) =>
    lines.slice(0, limit).map((line, row): Span[] => {
      const head = row === 0 ? name.length + 1 : 0;
      return [
        [line.slice(0, head), ACCENT],
        [line.slice(head) + (row === limit - 1 && lines.length > limit ? '…' : ''), PLAIN],
      ];
    }),
  );
  const note = parts.length === 0 ? 'the scenario says nothing' : isCut ? `${keyLabel('show about')} shows all` : '';
  return (
    <Panel {...props} name="about" title="About" note={note === '' ? [] : [[note, MUTED]]}>
      <ScrollView lines={rows} first={scrollOf(ui, 'about')} size={size} />
    </Panel>
  );
}
