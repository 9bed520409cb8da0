/**
 * A frame of the run in the reader's language. The worker knows no language: it sends English, and the
 * page translates that before it lays out the picture. Names of processes and files stay.
 */
import type { ShownScene } from '../../session/picture/scene.ts';
import { plainText } from '../../session/picture/signs.ts';
import type { Words } from '../../sim/index.ts';
import type { PageState } from '../worker/page-state.ts';
import { ENGLISH, language, said, t } from './t.ts';

export function translated(page: PageState): PageState {
  if (language() === ENGLISH) return page;
  const { about, scene, sentence, held, notice } = page;
  return {
    ...page,
    about: { ...about, title: t(about.title) },
    scene: translatedScene(scene),
    sentence: said(sentence),
    held: held && said(held),
    notice: notice && { ...notice, text: said(notice.text) },
  };
}

/** The `word` of a mark or a link stays: it tells them apart, and the legend translates it. */
function translatedScene(scene: ShownScene): ShownScene {
  const { marks, arrows, now, detail, axis, facts, card, hint, list, bars, table } = scene;
  return {
    ...scene,
    marks: marks.map((mark) => ({
      ...mark,
      label: mark.process === undefined ? said(mark.label) : mark.label,
      ...(mark.note && { note: said(mark.note) }),
      ...(mark.lines && { lines: mark.lines.map(saidWords) }),
    })),
    arrows: arrows.map((arrow) => ({ ...arrow, words: arrow.words.map(said) })),
    now: saidWords(now),
    detail: saidWords(detail),
    ...(axis && { axis: axis.map((each) => ({ ...each, label: said(each.label) })) }),
    ...(facts && { facts: facts.map(saidWords) }),
    ...(card && { card: card.map(([name, words]) => [said(name), saidWords(words)] as const) }),
    ...(hint && { hint: said(hint) }),
    ...(list && { list: list.map(saidWords) }),
    ...(bars && { bars: bars.map((bar) => ({ ...bar, text: said(bar.text) })) }),
    ...(table && { table: { ...table, columns: table.columns.map(said) } }),
  };
}

/**
 * Translates the whole sentence, and gives its coloured parts their colours again. A question with its
 * answer is no sentence: there, and in an unknown sentence, each part is translated by itself.
 */
export function saidWords(words: Words): Words {
  const parts = words.map((each) => (typeof each === 'string' ? said(each) : ([said(each[0]), each[1]] as const)));
  const english = plainText(words);
  const whole = said(english);
  if (whole === english || words.includes(' → ') || whole === plainText(parts)) return parts;
  return parts.reduce<Words>((so, part) => (typeof part === 'string' ? so : coloured(so, part)), [whole]);
}

/** Colours the first place where the part stands as whole words. */
function coloured(words: Words, part: Exclude<Words[number], string>): Words {
  const [text] = part;
  const alone = new RegExp(`(?<![\\p{L}\\d-])${text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')}(?![\\p{L}\\d-])`, 'u');
  const index = text === '' ? -1 : words.findIndex((each) => typeof each === 'string' && alone.test(each));
  const plain = words[index];
  if (typeof plain !== 'string') return words;
  const at = plain.search(alone);
  return words.toSpliced(index, 1, plain.slice(0, at), part, plain.slice(at + text.length));
}
