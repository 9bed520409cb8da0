/**
 * The part of Markdown that the texts of a lesson may use: `**bold**`, `*emphasis*`, code between
 * backticks, and `[links](https://…)`. Lessons come from strangers, so the result is data and never
 * HTML, and a link is always an absolute `http` or `https` URL. All else stays plain text.
 */

export type Segment =
  | { readonly kind: 'plain' | 'bold' | 'emphasis' | 'code'; readonly text: string }
  | { readonly kind: 'link'; readonly text: string; readonly url: string };

/**
 * A word may begin or end at any character of these scripts, or at their full-width punctuation: they
 * have no spaces between words, or, in Korean, none before a suffix.
 */
const UNSPACED =
  /[\p{scx=Hani}\p{scx=Hira}\p{scx=Kana}\p{sc=Hang}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}\uff01-\uff1f]/u.source;
const BETWEEN_WORDS = `${/[\s/→←\p{Quotation_Mark}\p{Pd}]/u.source}|${UNSPACED}`;

/**
 * Stars are markup only around whole words, so those of `2**(i-1) mod 2**m`, `(a+b)*c*(d+e)` and
 * `*.mp3,*.avi` are text. As in Markdown, the text between them has no space at its ends: `2 * 3 * 4`.
 */
const BEFORE_STARS = `(?<=^|[([¿¡]|${BETWEEN_WORDS})`;
const AFTER_STARS = String.raw`(?=$|[)\]]|${BETWEEN_WORDS}|[\p{Terminal_Punctuation}\u2026](?![\p{L}\p{N}]))`;
const BETWEEN_STARS = /(?![\s,;)/]|\.\w)[^*]+(?<![\s(^])/u.source;
const NOT_IN_WORD = String.raw`(?<=^|[^\p{L}\p{N}]|${UNSPACED})`;

const MARKUP = new RegExp(
  [
    NOT_IN_WORD + /`(?<code>[^`]+)`/.source,
    `${BEFORE_STARS}\\*\\*(?<bold>${BETWEEN_STARS})\\*\\*${AFTER_STARS}`,
    `${BEFORE_STARS}\\*(?<emphasis>${BETWEEN_STARS})\\*${AFTER_STARS}`,
    NOT_IN_WORD + /\[(?<label>[^[\]]+)\]\((?<url>https?:\/\/(?:[^\s()[\]]|\([^\s()[\]]*\))+)\)/.source,
  ].join('|'),
  'gu',
);

export function parseMarkup(text: string): readonly Segment[] {
  const segments: Segment[] = [];
  let end = 0;
  for (const match of text.matchAll(MARKUP)) {
    segments.push({ kind: 'plain', text: text.slice(end, match.index) }, toSegment(match.groups ?? {}));
    end = match.index + match[0].length;
  }
  segments.push({ kind: 'plain', text: text.slice(end) });
  return segments.filter((segment) => segment.text !== '');
}

function toSegment({ code, bold, emphasis, label = '', url = '' }: Partial<Record<string, string>>): Segment {
  if (code !== undefined) return { kind: 'code', text: code };
  if (bold !== undefined) return { kind: 'bold', text: bold };
  return emphasis === undefined ? { kind: 'link', text: label, url } : { kind: 'emphasis', text: emphasis };
}

/** For a terminal, where the reader needs the URL itself. */
export function segmentText(segment: Segment): string {
  return segment.kind === 'link' ? `${segment.text} (${segment.url})` : segment.text;
}

export const stripMarkup = (text: string): string => parseMarkup(text).map(segmentText).join('');
