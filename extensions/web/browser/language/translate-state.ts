/**
 * Translates a frame. The worker sends English, and the UI translates it before it lays out the
 * picture. Names of processes and files stay.
 */

import type { ShownGrid } from '../../../../player/scene/scene-parts.ts';
import type { ShownScene } from '../../../../player/scene/shown-scene.ts';
import type { ShownRegion } from '../../../../player/scene/shown-split.ts';
import { plainText } from '../../../../player/wording/rich-text.ts';
import type { RichText, SceneTable } from '../../../../sim/index.ts';
import type { PageState } from '../worker/page-state.ts';
import { ENGLISH, language, t, tRun } from './t.ts';
import { respaceThousands } from './translator.ts';

export function translateState(page: PageState): PageState {
  if (language() === ENGLISH) return page;
  const { about, scene, sentence, story, held, notice } = page;
  return {
    ...page,
    about: { ...about, title: t(about.title) },
    scene: translateScene(scene),
    sentence: tRun(sentence),
    story: story && { ...story, sentences: story.sentences.map(translateRichText) },
    held: held && tRun(held),
    notice: notice && { ...notice, text: tRun(notice.text) },
  };
}

/** The `word` of a node or a link stays English: it is a key, and the legend translates it. */
export function translateScene(scene: ShownScene): ShownScene {
  const { marks, arrows, now, detail, axis, facts, card, hint, list, bars, table, grid, cuts, messages } = scene;
  return {
    ...scene,
    marks: marks.map((node) => ({
      ...node,
      label: node.process === undefined ? tRun(node.label) : node.label,
      ...(node.note && { note: tRun(node.note) }),
      ...(node.callout && { callout: [` ${tRun(node.callout[0].trim())}`, node.callout[1]] as const }),
      ...(node.status && { status: tRun(node.status) }),
      ...(node.cells && {
        cells: node.cells.map((cell) => ({
          ...cell,
          ...(cell.text && { text: tRun(cell.text) }),
          ...(cell.lines && { lines: cell.lines.map(translateRichText) }),
        })),
      }),
      ...(node.lines && { lines: node.lines.map(translateRichText) }),
    })),
    arrows: arrows.map((arrow) => ({ ...arrow, words: arrow.words.map(tRun) })),
    now: translateRichText(now),
    detail: translateRichText(detail),
    ...(grid && { grid: translateGrid(grid) }),
    ...(cuts && {
      cuts: cuts.map((cut) => ({
        ...cut,
        word: tRun(cut.word),
        exceptions: cut.exceptions?.map(tRun),
        texts: cut.texts.map((text) => text.replace(/\d+ nodes?/g, tRun)),
      })),
    }),
    ...(scene.split && { split: { ...scene.split, regions: scene.split.regions.map(translateRegion) } }),
    ...(messages && { messages: messages.map((message) => ({ ...message, label: tRun(message.label) })) }),
    ...(axis && { axis: axis.map((each) => ({ ...each, label: tRun(each.label) })) }),
    ...(facts && { facts: facts.map(translateFact) }),
    ...(card && { card: card.map(([name, words]) => [tRun(name), translateRichText(words)] as const) }),
    ...(scene.tables && { tables: scene.tables.map(translateTable) }),
    ...(scene.tableNote && { tableNote: translateRichText(scene.tableNote) }),
    ...(scene.curves?.title && { curves: { ...scene.curves, title: tRun(scene.curves.title) } }),
    ...(hint && { hint: tRun(hint) }),
    ...(list && { list: list.map(translateRichText) }),
    ...(bars && { bars: bars.map((bar) => ({ ...bar, text: tRun(bar.text) })) }),
    ...(table && { table: { ...table, columns: table.columns.map(tRun) } }),
  };
}

/** In a fact, `2 crashed` counts peers. Anywhere else it is about the peer with the name 2. */
function translateFact(words: RichText): RichText {
  const reword = (text: string) => text.replace(/^(\d+) crashed$/, 'crashed: $1');
  return translateRichText(words.map((each) => (typeof each === 'string' ? reword(each) : [reword(each[0]), each[1]])));
}

const translateRegion = (region: ShownRegion) => ({ ...region, titles: region.titles.map(translateParts) });

function translateTable(table: SceneTable): SceneTable {
  const rows = table.rows.map((row) => ({ ...row, ...(row.note && { note: translateRichText(row.note) }) }));
  return { ...table, title: tRun(table.title), columns: table.columns.map(tRun), rows };
}

function translateGrid(grid: ShownGrid): ShownGrid {
  const { title, columns, rows } = grid;
  return {
    ...grid,
    ...(title && { title: tRun(title) }),
    ...(columns && { columns: columns.map(tRun) }),
    rows: rows.map((row) => ({
      ...row,
      label: row.process === undefined ? tRun(row.label) : row.label,
      ...(row.note && { note: translateRichText(row.note) }),
    })),
  };
}

const translateParts = (words: RichText): RichText =>
  words.map((each) => (typeof each === 'string' ? tRun(each) : [tRun(each[0]), each[1]]));

/**
 * Translates the whole sentence, then restores the colours of its parts. An operation with its
 * response (`a → b`), or a sentence without a translation, is translated part by part.
 */
export function translateRichText(words: RichText): RichText {
  const parts = translateParts(words);
  const english = plainText(words);
  const whole = tRun(english);
  if (whole === respaceThousands(english) || words.includes(' → ') || whole === plainText(parts)) return parts;
  return parts.reduce<RichText>((so, part) => (typeof part === 'string' ? so : applyColour(so, part)), [whole]);
}

/** Colours the first occurrence of the part as whole words. */
function applyColour(words: RichText, part: Exclude<RichText[number], string>): RichText {
  const text = part[0].trim();
  const alone = new RegExp(`(?<![\\p{L}\\d-])${RegExp.escape(text)}(?![\\p{L}\\d-])`, 'u');
  const index = text === '' ? -1 : words.findIndex((each) => typeof each === 'string' && alone.test(each));
  const plain = words[index];
  if (typeof plain !== 'string') return words;
  const at = plain.search(alone);
  return words.toSpliced(index, 1, plain.slice(0, at), [text, part[1]], plain.slice(at + text.length));
}
