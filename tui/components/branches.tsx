/** The trunk and its branches. */
import { Box } from 'ink';
import { formatNumber } from '../../sim/base/format.ts';
import { keyOf } from '../keys/bindings.ts';
import { ACCENT, bold, FAINT, MUTED, PLAIN, STRONG, WARN } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { padded } from '../screen/width.ts';
import { Panel, type PanelProps } from './panel.tsx';
import { Lines, TextRow } from './text.tsx';

export function Branches(props: PanelProps) {
  const { ui, moment, size } = props;
  const cursor = ui.focus === 'branches' ? Math.min(ui.branch, moment.lines.length - 1) : -1;
  return (
    <Panel
      {...props}
      name="branches"
      title="Branches"
      note={[
        ['fingerprint ', MUTED],
        [moment.fingerprint, PLAIN],
        [` after #${formatNumber(moment.events)}`, MUTED],
      ]}
      keys={[
        ['⏎', 'go there'],
        [keyOf('compare'), 'compare'],
        [keyOf('save branch'), 'save'],
        [keyOf('to the trunk'), 'trunk'],
      ]}
    >
      {moment.lines.map(({ line, parent, frontier, isCurrent }, index) => {
        const spans: readonly Span[] = [
          [isCurrent ? ' ● ' : ' ○ ', isCurrent ? ACCENT : MUTED],
          [padded(line.name, 10), isCurrent ? bold(ACCENT) : STRONG],
          [`  seen up to #${formatNumber(frontier)}`, MUTED],
          [parent === null ? '' : `  from ${parent}`, FAINT],
        ];
        return (
          <Box key={line.id} flexDirection="column" flexShrink={0}>
            <Lines lines={[spans]} columns={size.columns} cursor={index === cursor ? 0 : -1} />
            {line.injections.map(({ label, afterEvent }) => (
              <TextRow
                key={`${afterEvent} ${label}`}
                spans={[
                  ['      ▾ ', WARN],
                  [label, PLAIN],
                  [`  after #${formatNumber(afterEvent)}`, MUTED],
                ]}
              />
            ))}
          </Box>
        );
      })}
      {moment.lines.length === 1 && (
        <Box flexDirection="column" marginTop={1}>
          <TextRow spans={[['  What if …? Change the world, and a branch starts here:', MUTED]]} />
          <TextRow
            spans={[
              [`  ${keyOf('what if')}`, ACCENT],
              [' crash a node, cut a link, drop a message, start an operation', MUTED],
            ]}
          />
        </Box>
      )}
    </Panel>
  );
}
