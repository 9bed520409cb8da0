import type { Palette } from '../shell/colour.ts';
import { hanging } from './layout.ts';

/** The layout of a report. */
export interface Page {
  readonly palette: Palette;
  readonly width: number;
  /** Whether to print all tables. */
  readonly details: boolean;
  /** Whether each name in them is followed by what it means. */
  readonly definitions: boolean;
}

/** The definition of a name, if `--definitions` is set. */
export function definitionLines(name: string, description: string, page: Page): readonly string[] {
  if (!page.definitions || description === '') return [];
  return hanging(`${name}: `, description, 4, page.width).map(page.palette.dim);
}
