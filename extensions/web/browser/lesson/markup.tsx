/** A text of a lesson, translated, with its bold words, code and links. */
import { parseMarkup, type Segment } from '../../../../player/lesson/markup.ts';
import { t } from '../language/t.ts';

interface MarkupProps {
  readonly text: string;
  /** False inside a button, which must not contain a link. */
  readonly hasLinks?: boolean;
}

export function Markup({ text, hasLinks = true }: MarkupProps) {
  return parseMarkup(t(text)).map((segment, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: segments have no other identity
    <Styled key={index} segment={segment} hasLinks={hasLinks} />
  ));
}

function Styled({ segment, hasLinks }: { readonly segment: Segment; readonly hasLinks: boolean }) {
  const { kind, text } = segment;
  if (kind === 'bold') return <strong>{text}</strong>;
  if (kind === 'emphasis') return <i>{text}</i>;
  if (kind === 'code') return <code>{text}</code>;
  if (segment.kind !== 'link' || !hasLinks) return text;
  return (
    <a href={segment.url} title={segment.url} target="_blank" rel="noopener noreferrer">
      {text}
    </a>
  );
}
