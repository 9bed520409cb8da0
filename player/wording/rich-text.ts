/** Measures, cuts and wraps text whose parts have tones. */
import type { RichText } from '../../sim/index.ts';

export const plainText = (words: RichText) => words.map((each) => (typeof each === 'string' ? each : each[0])).join('');

export function clipText(words: RichText, length: number): RichText {
  if (plainText(words).length <= length) return words;
  let left = Math.floor(length) - 1;
  const kept = words.map((each): RichText[number] => {
    const [text, tone] = typeof each === 'string' ? ([each, 'plain'] as const) : each;
    left -= text.length;
    return [text.slice(0, Math.max(0, left + text.length)), tone];
  });
  return [...kept, ['…', 'quiet']];
}

/** Cuts a sentence after a whole word, unless that would leave less than half of the length. */
export function clipSentence(text: string, length: number): string {
  if (text.length <= length) return text;
  const space = text.lastIndexOf(' ', length - 1);
  const kept = text.slice(0, space < length / 2 ? length - 1 : space);
  return `${kept.replace(/[,;:]$/, '')}…`;
}

/** Breaks a line between its parts, and a part that is too long before its spaces, which then indent the rows. */
export function wrapText(words: RichText, length: number): readonly RichText[] {
  const pieces = words.flatMap((part): RichText => {
    const [text, tone] = typeof part === 'string' ? ([part, 'plain'] as const) : part;
    return text.length < length - 1 ? [part] : text.split(/(?= )/).map((word) => [word, tone]);
  });
  const rows: RichText[number][][] = [[]];
  for (const piece of pieces) {
    const row = rows[rows.length - 1];
    if (plainText(row).trim() === '' || plainText([...row, piece]).length <= length) row.push(piece);
    else rows.push([piece]);
  }
  return rows.map((row) => clipText(row, length));
}
