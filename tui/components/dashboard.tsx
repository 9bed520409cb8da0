/**
 * The whole screen. It depends on its props alone: the terminal, casts, documents and tests draw
 * the same tree.
 */
import { Box } from 'ink';
import { useSyncExternalStore } from 'react';
import type { Controls } from '../controls.ts';
import type { Overlay } from '../model/ui.ts';
import { arrangePanels, MIN_SIZE } from '../screen/layout.ts';
import { MUTED, STRONG, WARN } from '../screen/style.ts';
import type { Size } from '../screen/surface.ts';
import type { Theme } from '../screen/theme.ts';
import { Comparison, Message, PromptDialog, WhatIf } from './dialogs.tsx';
import { Footer } from './footer.tsx';
import { Header } from './header.tsx';
import { Definitions, Help } from './help.tsx';
import type { PanelProps } from './panel.tsx';
import { PANELS } from './panels.ts';
import { TextRow, ThemeContext } from './text.tsx';

export interface DashboardProps {
  readonly session: Controls;
  readonly size: Size;
  readonly theme: Theme;
}

export function Dashboard({ session, size, theme }: DashboardProps) {
  const { ui, state } = useSyncExternalStore(session.subscribe, session.getSnapshot, session.getSnapshot);
  const { view } = state;
  const { columns, rows } = size;
  if (columns < MIN_SIZE.columns || rows < MIN_SIZE.rows) return <TooSmall size={size} />;
  const layout = arrangePanels(size, ui, view);
  const { overlay } = ui;
  return (
    <ThemeContext value={theme}>
      <Box flexDirection="column" width={columns} height={rows}>
        <Header ui={ui} view={view} activity={state} columns={columns} rows={layout.expectationRows} />
        <Box columnGap={1} height={layout.rows} flexShrink={0}>
          {layout.columns.map((column) => (
            <Box key={column.panels[0].name} flexDirection="column" width={column.width} flexShrink={0}>
              {column.panels.map(({ name, rows: height }) => {
                const Shown = PANELS[name];
                // One row is the heading.
                return <Shown key={name} ui={ui} view={view} size={{ columns: column.width, rows: height - 1 }} />;
              })}
            </Box>
          ))}
        </Box>
        <Footer ui={ui} view={view} size={size} />
        {overlay !== null && (
          <Box position="absolute" width={columns} height={rows - 1} justifyContent="center" alignItems="flex-end">
            <OverlayView overlay={overlay} ui={ui} view={view} size={{ columns, rows: layout.rows }} />
          </Box>
        )}
      </Box>
    </ThemeContext>
  );
}

/** What lies over the panels. */
function OverlayView({ overlay, ...props }: PanelProps & { readonly overlay: Overlay }) {
  switch (overlay.kind) {
    case 'help':
      return <Help {...props} scroll={overlay.scroll} />;
    case 'definitions':
      return <Definitions {...props} scroll={overlay.scroll} />;
    case 'prompt':
      return <PromptDialog {...props} prompt={overlay.prompt} />;
    case 'what-if':
      return <WhatIf {...props} />;
    case 'difference':
      return <Comparison {...props} difference={overlay.difference} />;
    case 'divergence':
      return <Message {...props} title="The run differs from the recording" lines={overlay.lines} />;
    case 'violation':
      return <Message {...props} title="The run ends here: the system broke a rule" lines={overlay.lines} />;
  }
}

function TooSmall({ size }: { readonly size: Size }) {
  return (
    <Box flexDirection="column" width={size.columns} height={size.rows} overflow="hidden">
      <TextRow spans={[['This window is too small.', STRONG]]} />
      <TextRow spans={[[`needs ${MIN_SIZE.columns}×${MIN_SIZE.rows}`, WARN]]} />
      <TextRow spans={[[`has ${size.columns}×${size.rows}`, MUTED]]} />
    </Box>
  );
}
