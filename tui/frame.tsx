/** One frame without a terminal, for casts, documents and tests. */
import { renderToString } from 'ink';
import { Dashboard } from './components/dashboard.tsx';
import type { Controls } from './controls.ts';

/** The rows of the screen. */
export function renderFrame(controls: Controls): readonly string[] {
  const { size } = controls.ui;
  const frame = <Dashboard session={controls} size={size} theme={controls.theme} />;
  return renderToString(frame, { columns: size.columns }).split('\n');
}
