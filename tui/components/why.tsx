/** An explanation: the reason, and the events that led there as a diagram of those concerned. */
import { Box } from 'ink';
import { busiestProcesses } from '../../session/view/space-time.ts';
import { ACCENT, bold, PLAIN, STRONG } from '../screen/style.ts';
import { type Span, Surface } from '../screen/surface.ts';
import { wrap } from '../screen/width.ts';
import { Diagram, maxLanes, placeLanes } from './diagram.ts';
import { Panel, type PanelProps } from './panel.tsx';
import { Drawing, Lines } from './text.tsx';

export function Why(props: PanelProps) {
  const { ui, size } = props;
  const { explanation } = ui;
  if (explanation === null)
    return (
      <Panel {...props} name="why" title="Why?">
        {null}
      </Panel>
    );
  const { question, sentences, steps, processes, isFinal } = explanation;
  const columns = size.columns - 2;
  const asked = wrap(question, columns);
  const tries = sentences.some(({ without }) => without !== undefined) ? ['Y shows the run without a cause.'] : [];
  const texts = [...sentences.map(({ text }) => text), ...(isFinal ? tries : ['Looking for more…'])];
  const apart = texts.flatMap((text) => wrap(text, columns));
  const body = asked.length + apart.length > size.rows ? wrap(texts.join(' '), columns) : apart;

  const rows = Math.max(0, Math.min(steps.length + 3, size.rows - asked.length - body.length - 1));
  const surface = new Surface({ columns: size.columns, rows });
  const entries = steps.map(({ entry }) => entry).slice(-Math.max(0, rows - 2));
  const shown = busiestProcesses(entries, processes, maxLanes(size));
  if (rows > 3) new Diagram(surface, entries, placeLanes(shown, size), props).draw();
  return (
    <Panel {...props} name="why" title="Why?" keys={[['esc', 'close']]}>
      <Lines
        lines={[
          ...asked.map((line) => [[` ${line}`, bold(ACCENT)]] satisfies Span[]),
          ...body.map((line, row) => [[` ${line}`, row === 0 ? STRONG : PLAIN]] satisfies Span[]),
        ]}
        columns={size.columns}
      />
      <Box height={1} />
      <Drawing surface={surface} />
    </Panel>
  );
}
