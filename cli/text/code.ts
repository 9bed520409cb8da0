import { escapeLine } from '../../sim/base/escape.ts';
import type { CodeReport } from '../../sim/report/code.ts';

const LABELS = { gallery: 'Code from the gallery', module: 'Code', program: 'Program' };

/** A report says whose code ran, unless the system is built in. */
export function codeLines(code?: CodeReport | null): readonly string[] {
  return code ? [escapeLine(`${LABELS[code.kind]}: ${code.name}`)] : [];
}
