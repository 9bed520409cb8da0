/** Carries an author's comments from a draft or an edited recording into the recording that replaces it. */
import { CST, isMap, isNode, isScalar, isSeq, Lexer } from 'yaml';
import { parseYaml } from '../scenario/syntax/document.ts';
import { withDigest, withoutDigest } from './digest.ts';

/** The head that each release has written below the first line. The new text has its own. */
const OWN_COMMENT = /^# (A recording of Peerscope[.:] |The last line is a digest\. |others: after a change by hand, )/;

/** A key or an item of a list. */
interface Entry {
  /** The keys and indices that lead to it, each followed by a line feed. */
  readonly path: string;
  /** The offset of the line in which it begins. */
  readonly lineStart: number;
  /** Whether only dashes stand before it in that line, so that a comment can go above. */
  readonly isFirst: boolean;
}

/**
 * Each comment gets a line of its own, above the entry that it stood above or beside. If that entry
 * is gone, it goes above the nearest one around it.
 * @param text a recording with its digest, and without an author's comments.
 */
export function keepComments(old: string, text: string): string {
  const comments = listComments(old);
  if (comments.length === 0) return text;
  const body = withoutDigest(text);
  const oldEntries = listEntries(old);
  const places = listEntries(body).filter(({ isFirst }) => isFirst);
  const above = new Map<number, string[]>();
  for (const { comment, offset } of comments) {
    const lineStart = findLineStart(old, offset);
    const path = oldEntries.find((entry) => entry.lineStart >= lineStart)?.path ?? '';
    const place = places.findLast((entry) => path.startsWith(entry.path))?.lineStart ?? body.length;
    above.set(place, [...(above.get(place) ?? []), comment]);
  }
  let result = body;
  for (const [place, lines] of [...above].sort(([a], [b]) => b - a)) {
    const indent = ' '.repeat(Math.max(0, body.slice(place).search(/\S/)));
    result = result.slice(0, place) + lines.map((line) => `${indent}${line}\n`).join('') + result.slice(place);
  }
  return withDigest(result);
}

/** For a recording that is published: its author's comments are private. @param text a valid recording. */
export function removeComments(text: string): string {
  const comments = listComments(text);
  if (comments.length === 0) return text;
  let result = text;
  for (const { offset } of comments.toReversed())
    result = result.slice(0, findLineStart(text, offset)) + result.slice(result.indexOf('\n', offset) + 1);
  return withDigest(withoutDigest(`${result.trimEnd()}\n`));
}

/** Those of the author. The lexer knows that a `#` in quotes or in a block of text begins no comment. */
function listComments(text: string): readonly { readonly comment: string; readonly offset: number }[] {
  const comments = [];
  let offset = 0;
  let isScalarNext = false;
  for (const token of new Lexer().lex(text)) {
    if (token.startsWith('#') && !isScalarNext) comments.push({ comment: token.trimEnd(), offset });
    const isMark: boolean = !isScalarNext && [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR].includes(token);
    isScalarNext = isMark && token === CST.SCALAR;
    if (!isMark) offset += token.length;
  }
  return comments.filter(({ comment }) => !OWN_COMMENT.test(comment));
}

/** In the order of the text. */
function listEntries(text: string): readonly Entry[] {
  const entries: Entry[] = [];
  const add = (path: string, start: unknown, value: unknown) => {
    if (!isNode(start) || start.range == null) return;
    const [offset] = start.range;
    const lineStart = findLineStart(text, offset);
    entries.push({ path, lineStart, isFirst: /^[ -]*$/.test(text.slice(lineStart, offset)) });
    addChildren(path, value);
  };
  const addChildren = (path: string, node: unknown) => {
    if (isMap(node))
      for (const { key, value } of node.items) add(`${path}${isScalar(key) ? key.value : ''}\n`, key, value);
    if (isSeq(node)) for (const [index, item] of node.items.entries()) add(`${path}${index}\n`, item, item);
  };
  addChildren('', parseYaml(text).contents);
  return entries;
}

const findLineStart = (text: string, offset: number) => (offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1);
