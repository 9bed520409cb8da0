import type { RichText } from '../../sim/index.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import type { SceneLayout } from './scene-layout.ts';

/** In the first row. A terminal has those of a ring in its heading, so that the ring can be larger. */
export function writeFacts({ facts = [], region, form }: ShownScene, layout: SceneLayout): void {
  const { width, isTerminal } = layout.viewport;
  if (layout.ring !== null && isTerminal) return;
  if (region !== undefined) {
    // Its title stands there. Lanes begin below their title, with the names of members.
    if (form !== 'lanes') layout.reserve({ x: width / 2, y: 1 }, width / 2, 1);
    return;
  }
  const lines = facts.filter((words) => words.length > 0);
  const join = (gap: string) => lines.flatMap((words, index) => [index > 0 ? gap : '', ...words]);
  // A narrow picture does without the last ones, but keeps bad news longest.
  const isHarmless = (words: RichText) => words.every((span) => typeof span === 'string' || span[1] !== 'wrong');
  while (lines.length > 1 && layout.measure({ words: join('  ') }) > width)
    lines.splice(lines.findLastIndex(isHarmless), 1);
  const words = layout.measure({ words: join(' · ') }) > width ? join('  ') : join(' · ');
  if (lines.length > 0) layout.write({ words, x: 1, y: 1, align: 0 });
}
