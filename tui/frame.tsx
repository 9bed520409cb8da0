/** One frame without a terminal, for casts, documents and tests. */
import { renderToString } from 'ink';
import type { Controls } from './controls.ts';
import { Dashboard } from './dashboard.tsx';

/** The rows of the screen. */
export function renderFrame(controls: Controls): readonly string[] {
  const { size } = controls.ui;
  let rows: readonly string[] = [];
  const onFrame = (frame: readonly string[]) => {
    rows = frame;
  };
  renderToString(<Dashboard session={controls} size={size} theme={controls.theme} onFrame={onFrame} />);
  return rows;
}
