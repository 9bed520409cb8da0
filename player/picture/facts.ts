import type { ShownScene } from './scene.ts';
import type { SceneLayout } from './scene-layout.ts';

/** In the first row. A terminal has those of a ring in its heading, so that the ring can be larger. */
export function writeFacts({ facts = [], region, form }: ShownScene, layout: SceneLayout): void {
  const { width, isTerminal } = layout.viewport;
  if (layout.ring !== null && isTerminal) return;
  // A region has its title there.
  if (region !== undefined) {
    layout.reserve({ x: width / 2, y: 1 }, width / 2, 1);
    return;
  }
  const lines = facts.filter((words) => words.length > 0);
  const join = (gap: string) => lines.flatMap((words, index) => [index > 0 ? gap : '', ...words]);
  // Those of a matrix only explain it, so a narrow one does without the last.
  while (form === 'matrix' && lines.length > 1 && layout.measure({ words: join('  ') }) > width) lines.pop();
  const words = layout.measure({ words: join(' · ') }) > width ? join('  ') : join(' · ');
  if (lines.length > 0) layout.write({ words, x: 1, y: 1, align: 0 });
}
