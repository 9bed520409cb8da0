/**
 * The part of Markdown that the texts of a lesson may use: `**bold**`, `*emphasis*`, code between
 * backticks, and `[links](https://…)`. Lessons come from strangers, so the result is data and never
 * HTML, and a link is always an absolute `http` or `https` URL. All else stays plain text.
 */

export type Segment =
  | { readonly kind: 'plain' | 'bold' | 'emphasis' | 'code'; readonly text: string }
  | { readonly kind: 'link'; readonly text: string; readonly url: string };

/**
 * Stars are markup only around whole words, so those of `2**(i-1) mod 2**m`, `(a+b)*c*(d+e)` and
 * `*.mp3,*.avi` are text. As in Markdown, the text between them has no space at its ends: `2 * 3 * 4`.
 */
const BEFORE_STARS = /(?<=^|[\s(["'¿¡/\p{Pi}\p{Pd}])/u.source;
const AFTER_STARS = /(?=$|[\s)\]"'/\p{Pf}\p{Pd}]|[.,;:!?…](?![\p{L}\p{N}]))/u.source;
const BETWEEN_STARS = /(?![\s,;)/]|\.\w)[^*]+(?<![\s(^])/u.source;
const NOT_IN_WORD = /(?<![\p{L}\p{N}])/u.source;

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
