/** The tags of a box, such as the areas of a service, as a list that is never cut: what has no room is counted. */
import type { ShownBox } from '../../../player/scene/scene-parts.ts';
import { counted } from '../../../sim/index.ts';
import { MUTED, type Span } from '../../screen/style.ts';
import { TONE_STYLES } from '../glyphs.ts';

/** No box has room for more. */
const MAX_NAMED = 30;
/** Without colours, these tell the tone. */
const SYMBOLS: Readonly<Record<string, string>> = { right: '✓', wrong: '✗' };

interface Form {
  readonly spans: readonly Span[];
  /** How many tags it names. */
  readonly named: number;
}

/** From the longest form to the shortest. A further name counts more than the word before the list. */
export function listForms({ names, noun }: NonNullable<ShownBox['tags']>, word: string): readonly Form[] {
  const forms: Form[] = [];
  for (let named = Math.min(names.length, MAX_NAMED); named > 0; named--) {
    const spans = names
      .slice(0, named)
      .map(
        ([name, tone], index): Span => [
          ` ${SYMBOLS[tone] ?? ''}${name}${index < named - 1 ? ',' : ''}`,
          TONE_STYLES[tone],
        ],
      );
    if (named < names.length) spans.push([` +${counted(names.length - named, noun)}`, MUTED]);
    if (word !== '') forms.push({ spans: [[` ${word}`, MUTED], ...spans], named });
    forms.push({ spans, named });
  }
  return [...forms, { spans: [[` ${counted(names.length, noun)}`, TONE_STYLES[names[0][1]]]], named: 0 }];
}
