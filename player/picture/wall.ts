/** The web page imports this file, so it must import no code of the simulator. */
import type { ShownScene } from './scene.ts';

/** What the wall means, for the legend. Null without one. */
export function explainWall({ split }: Pick<ShownScene, 'split'>): string | null {
  if (split === undefined || split.isHealed) return null;
  return split.oneWay ? 'messages pass only from B to A' : 'no message passes';
}
