import { capitalize } from '../../../sim/base/format.ts';
import type { RichText } from '../../../sim/index.ts';

/** Times as people read them: `1:43.6`. */
export function formatClock(us: number, decimals = 1): string {
  // Rounded first, or 59.96 s would be 0:60.0.
  const seconds = Number((us / 1e6).toFixed(decimals));
  const minutes = Math.floor(seconds / 60);
  const rest = (seconds - minutes * 60).toFixed(decimals).padStart(decimals === 0 ? 2 : 3 + decimals, '0');
  return minutes < 60
    ? `${minutes}:${rest}`
    : `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}:${rest}`;
}

/** The name of a system as a heading: `Chord`. One such as `dns-plans` stays as it is written. */
export function formatSystem(name: string): string {
  return /^\p{L}+$/u.test(name) ? capitalize(name) : name;
}

/**
 * Moves a full stop or a comma into the coloured part before it. In a heading, a line may break
 * after such a part, and the next line would then begin with the punctuation.
 */
export function attachPunctuation(words: RichText): RichText {
  const leading = (part: RichText[number] | undefined) => (typeof part === 'string' ? /^[.,]/.exec(part)?.[0] : null);
  return words.map((part, index) => {
    if (typeof part !== 'string') return [part[0] + (leading(words[index + 1]) ?? ''), part[1]];
    return typeof words[index - 1] === 'object' && leading(part) ? part.slice(1) : part;
  });
}

interface Named {
  readonly about: { readonly file: string };
  readonly events: number;
}

const baseName = ({ about }: Named) => about.file.replace(/^.*[\\/]/, '').replace(/\.\w+$/, '');

/** A file name for the current position, without an extension: `chord-ring-1204`. */
export const fileName = (page: Named) => `${baseName(page)}-${page.events}`;

/** The same for an HTML file. That of a lecture has no position. */
export const htmlFileName = (page: Named & { readonly lecture: unknown }) =>
  page.lecture === null ? fileName(page) : baseName(page);
