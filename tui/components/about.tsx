/** What the scenario shows, what to look at, and what to expect. */
import { keyOf } from '../keys/bindings.ts';
import { scrollOf } from '../model/ui.ts';
import { ACCENT, MUTED, PLAIN, type Span } from '../screen/style.ts';
import { wrapped } from '../screen/width.ts';
import { Panel, type PanelProps, Scrolled } from './panel.tsx';

export function About(props: PanelProps) {
  const { ui, moment, size } = props;
  const parts = moment.about.parts.map(([name, text]) => ({
    name,
    lines: wrapped(`${name}: ${text}`, size.columns - 2),
  }));
  // Beside the picture, each part gets its share of the rows.
  const isCut = ui.main !== 'about' && parts.flatMap(({ lines }) => lines).length > size.rows;
  const most = isCut ? Math.floor(size.rows / parts.length) : Infinity;
  const rows = parts.flatMap(({ name, lines }) =>
    lines.slice(0, most).map((line, row): Span[] => {
      const head = row === 0 ? name.length + 1 : 0;
      return [
        [line.slice(0, head), ACCENT],
        [line.slice(head) + (row === most - 1 && lines.length > most ? '…' : ''), PLAIN],
      ];
    }),
  );
  const note = parts.length === 0 ? 'the scenario says nothing' : isCut ? `${keyOf('show about')} shows all` : '';
  return (
    <Panel {...props} name="about" title="About" note={note === '' ? [] : [[note, MUTED]]}>
      <Scrolled lines={rows} first={scrollOf(ui, 'about')} size={size} />
    </Panel>
  );
}
