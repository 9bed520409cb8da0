/**
 * The whole screen. It depends on its props alone: the terminal, casts, documents and tests draw
 * the same tree.
 */

import { Box } from 'ink';
import { Fragment, useSyncExternalStore } from 'react';
import { sumOf } from '../sim/base/collections.ts';
import { Comparison } from './components/comparison.tsx';
import { Compositor } from './components/compositor.tsx';
import { Message, PromptDialog, WhatIf } from './components/dialogs.tsx';
import { ExpectationsSummary } from './components/expectations.tsx';
import { Footer } from './components/footer.tsx';
import { Header } from './components/header/header.tsx';
import { selectHeaderForm } from './components/header/props.ts';
import { Definitions, Help } from './components/help.tsx';
import { LectureNote } from './components/lecture-note.tsx';
import type { PanelProps } from './components/panel.tsx';
import { PANELS } from './components/panels.ts';
import { Results } from './components/results.tsx';
import { Tabs } from './components/tabs.tsx';
import { Lines, TextRow } from './components/text.tsx';
import type { Controls } from './controls.ts';
import { arrangePanels, MIN_SIZE } from './layout/layout.ts';
import type { Column } from './layout/lists.ts';
import type { Overlay } from './model/ui.ts';
import { faint, muted, strong, warn } from './screen/spans.ts';
import type { Size } from './screen/surface.ts';
import type { Theme } from './screen/theme.ts';

export interface DashboardProps {
  readonly session: Controls;
  readonly size: Size;
  /** Colours come from our theme, because those of Ink ignore `NO_COLOR`. */
  readonly theme: Theme;
  /** Gets the rows of each frame, with their escape sequences. */
  readonly onFrame: (rows: readonly string[]) => void;
}

const HEADING_ROWS = 1;

export function Dashboard({ session, size, theme, onFrame }: DashboardProps) {
  const snapshot = useSyncExternalStore(session.subscribe, session.getSnapshot, session.getSnapshot);
  const isTooSmall = size.columns < MIN_SIZE.columns || size.rows < MIN_SIZE.rows;
  return (
    <Compositor size={size} onFrame={(frame) => onFrame(frame.styledRows(theme))}>
      {isTooSmall ? <TooSmall size={size} /> : <Screen {...snapshot} size={size} />}
    </Compositor>
  );
}

/** The rows of the screen, from top to bottom. `arrangePanels` decides which of them fit. */
function Screen({ ui, state, size }: ReturnType<Controls['getSnapshot']> & { readonly size: Size }) {
  const { view } = state;
  const layout = arrangePanels(size, ui, view);
  return (
    <Box flexDirection="column" width={size.columns} height={size.rows}>
      <Header ui={ui} view={view} activity={state} columns={size.columns} form={selectHeaderForm(layout.headerRows)} />
      <PanelGrid ui={ui} view={view} columns={layout.columns} />
      {layout.bottom && <PanelGrid ui={ui} view={view} columns={layout.bottom} />}
      {layout.hasResults && <Results ui={ui} view={view} size={size} />}
      {layout.hasTabs && <Tabs ui={ui} />}
      {layout.hasExpectations && <ExpectationsSummary ui={ui} view={view} size={size} />}
      {ui.lecture !== null && <LectureNote ui={ui} lecture={ui.lecture} />}
      {layout.hasFooter && <Footer ui={ui} view={view} size={size} hasTabs={layout.hasTabs} />}
      <OverlayLayer ui={ui} view={view} size={size} headerRows={layout.headerRows} />
    </Box>
  );
}

/** Columns of panels side by side, with dividers between them. */
function PanelGrid({ ui, view, columns }: Omit<PanelProps, 'size'> & { readonly columns: readonly Column[] }) {
  const rows = sumOf(columns[0].panels, (panel) => panel.rows);
  return (
    <Box height={rows} flexShrink={0}>
      {columns.map((column, index) => (
        <Fragment key={column.panels[0].name}>
          {index > 0 && <Divider rows={rows} />}
          <PanelColumn ui={ui} view={view} column={column} />
        </Fragment>
      ))}
    </Box>
  );
}

function PanelColumn({ ui, view, column }: Omit<PanelProps, 'size'> & { readonly column: Column }) {
  return (
    <Box flexDirection="column" width={column.width} flexShrink={0}>
      {column.panels.map(({ name, rows, ...layoutHints }) => {
        const Panel = PANELS[name];
        const size = { columns: column.width, rows: rows - HEADING_ROWS, ...layoutHints };
        return <Panel key={name} ui={ui} view={view} size={size} />;
      })}
    </Box>
  );
}

function Divider({ rows }: { readonly rows: number }) {
  const line = [faint('│')];
  return (
    <Box width={1} flexShrink={0}>
      <Lines lines={Array.from({ length: rows }, () => line)} columns={1} />
    </Box>
  );
}

/** An open dialog lies over the panels, below the header. It never covers the last row. */
function OverlayLayer({ ui, view, size, headerRows }: PanelProps & { readonly headerRows: number }) {
  if (ui.overlay === null) return null;
  const coverableRows = size.rows - 1;
  const dialogSize = { columns: size.columns, rows: coverableRows - headerRows };
  return (
    <Box position="absolute" width={size.columns} height={coverableRows} justifyContent="center" alignItems="flex-end">
      <OverlayView overlay={ui.overlay} ui={ui} view={view} size={dialogSize} />
    </Box>
  );
}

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
      return <Comparison {...props} comparison={overlay} scroll={overlay.scroll} />;
    case 'divergence':
      return <Message {...props} title="The run differs from the recording" lines={overlay.lines} />;
    case 'violation':
      return <Message {...props} title="The run ends here: contract violation" lines={overlay.lines} />;
  }
}

function TooSmall({ size }: { readonly size: Size }) {
  return (
    <Box flexDirection="column" flexShrink={0}>
      <TextRow spans={[strong('This window is too small.')]} />
      <TextRow spans={[warn(`needs ${MIN_SIZE.columns}×${MIN_SIZE.rows}`)]} />
      <TextRow spans={[muted(`has ${size.columns}×${size.rows}`)]} />
    </Box>
  );
}
