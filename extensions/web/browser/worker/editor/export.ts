/** Writes the seed and the overrides of the editor into the user's text, and changes no other line. */

import { dequal } from 'dequal';
import {
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parse,
  parseDocument,
  stringify,
  type YAMLMap,
} from 'yaml';
import { branchScenario, type Edits } from '../../../../../player/recording/branch-scenario.ts';
import type { RunData } from '../../../../../player/recording/run-data.ts';
import { TRUNK } from '../../../../../player/timeline/timeline.ts';
import { isRawMap, type RawMap } from '../../../../../sim/scenario/syntax/raw.ts';

/** Replaces a range of a text. */
interface Splice {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

const NO_EDITS: Edits = { overrides: [], seed: undefined };

export function exportScenario({ run: { scenario, seed, overrides } }: { readonly run: RunData }): string {
  if (seed === null && overrides.length === 0) return scenario.text;
  const text = scenario.text.replace(/^\ufeff/, '');
  const mark = text === scenario.text ? '' : '\ufeff';
  // `007` is another seed than 7, so it stays a text.
  const edits = {
    overrides,
    seed: seed !== null && /^(0|[1-9]\d{0,14})$/.test(seed) ? Number(seed) : (seed ?? undefined),
  };
  const edited = tryToEdit(text, edits) ?? editSections(text, edits);
  // What is written again has LF, whatever the file had.
  const hasOnlyCrLf = text.includes('\r\n') && !/(^|[^\r])\n/.test(text);
  return mark + (hasOnlyCrLf ? edited.replace(/\r?\n/g, '\r\n') : edited);
}

/** Null if the text has a syntax error. */
function tryToEdit(text: string, edits: Edits): string | null {
  try {
    const rewrite = (text: string, edits = NO_EDITS) => branchScenario(text, TRUNK, edits);
    const rewritten = rewrite(text, edits);
    const wanted = parse(rewritten);
    const spliced = listSplices(text, parseDocument(text).contents, parse(rewrite(text)), wanted)
      .sort((a, b) => a.from - b.from)
      .reduceRight((all, { from, to, text }) => all.slice(0, from) + text + all.slice(to), text);
    // An alias or a list that has changed its length needs the whole text to be written again.
    const isRight = parseDocument(spliced).errors.length === 0 && dequal(parse(rewrite(spliced)), wanted);
    return isRight ? spliced : rewritten;
  } catch {
    return null;
  }
}

/** @param before what `node` means. @param after what it must mean. */
function listSplices(text: string, node: unknown, before: unknown, after: unknown): Splice[] {
  if (dequal(before, after) || !isNode(node)) return [];
  if (isMap(node) && isRawMap(before) && isRawMap(after)) return listMapSplices(text, node, before, after);
  if (isSeq(node) && Array.isArray(before) && Array.isArray(after))
    return node.items.flatMap((item, index) => listSplices(text, item, before[index], after[index]));
  const [from, to] = rangeOf(node);
  // A key without a value has an empty range, directly after its colon or before its comment.
  const gaps = from === to ? [text[from - 1] === ':' ? ' ' : '', text[to] === '#' ? ' ' : ''] : ['', ''];
  return [{ from, to, text: gaps.join(inOneLine(after)) }];
}

function listMapSplices(text: string, map: YAMLMap, before: RawMap, after: RawMap): Splice[] {
  const changed = map.items.flatMap((pair) => {
    const key = String(pair.key);
    return key in after ? listSplices(text, pair.value, before[key], after[key]) : [removeLines(text, pair)];
  });
  const added = Object.keys(after).flatMap((key) =>
    key in before ? [] : `${inOneLine(key)}: ${inOneLine(after[key])}`,
  );
  if (added.length === 0) return changed;
  const last = map.items.at(-1);
  if (map.flow) {
    const at = last === undefined ? rangeOf(map)[0] + 1 : endOf(last);
    return [...changed, { from: at, to: at, text: `${last === undefined ? '' : ', '}${added.join(', ')}` }];
  }
  const [start] = rangeOf(map);
  const indent = ' '.repeat(start - startOfLine(text, start));
  const at = endOfLine(text, last === undefined ? start : endOf(last));
  return [...changed, { from: at, to: at, text: added.map((line) => `${lineBreakOf(text)}${indent}${line}`).join('') }];
}

function removeLines(text: string, pair: Pair): Splice {
  const end = endOfLine(text, endOf(pair));
  return { from: startOfLine(text, rangeOf(pair.key as Node)[0]), to: end + lineBreakOf(text).length, text: '' };
}

/** Where the last value of an entry ends. The range of a block may include the comments after it. */
function endOf({ key, value }: Pair): number {
  let node = value ?? key;
  while ((isMap(node) || isSeq(node)) && !node.flow) node = isMap(node) ? node.items.at(-1)?.value : node.items.at(-1);
  const [, end] = rangeOf((node ?? key) as Node);
  return isScalar(node) && node.type?.startsWith('BLOCK') ? end - 1 : end;
}

const rangeOf = (node: Node) => node.range ?? [0, 0];
const startOfLine = (text: string, at: number) => text.slice(0, at).lastIndexOf('\n') + 1;
const endOfLine = (text: string, at: number) => at + text.slice(at).search(/\r?\n|$/);
const lineBreakOf = (text: string) => (text.includes('\r\n') ? '\r\n' : '\n');
const inOneLine = (value: unknown) => stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();

/** Makes a valid scenario of one section, or of none. */
const HEAD = 'edited: true\n';

/**
 * For a text with a syntax error: each edit goes into the section of its top-level key. If the error
 * is in that section, a comment keeps the edit.
 */
function editSections(text: string, { overrides, seed }: Edits): string {
  const sections = (text.endsWith('\n') ? text : text + lineBreakOf(text)).split(/^(?=[\w-]+:)/m);
  const unapplied: string[] = [];
  const editSection = (edit: string, edits: Partial<Edits>) => {
    const [key] = edit.split(/[.=]/);
    const found = sections.findIndex((section) => section.startsWith(`${key}:`));
    const index = found < 0 ? sections.push('') - 1 : found;
    const edited = tryToEdit(HEAD + sections[index], { ...NO_EDITS, ...edits })?.slice(HEAD.length);
    if (edited !== undefined) sections[index] = edited;
    else unapplied.push(`# Not applied, because of a syntax error: ${edit.replaceAll('\n', ' ')}\n`);
  };
  for (const edit of overrides) editSection(edit, { overrides: [edit] });
  if (seed !== undefined) editSection(`seed=${seed}`, { seed });
  return [...sections, ...unapplied].join('');
}
