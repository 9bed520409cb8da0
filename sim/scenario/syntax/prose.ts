/**
 * Ordinary prose is not always a YAML text. ` #` begins a comment, a colon begins a map, and `*`, `&`
 * or `[` at its start have meanings too. This file finds such values in any YAML file, and gives the
 * quoted form that keeps them. It knows prose by its key.
 */
import { isMap, isScalar, isSeq, type Scalar, visit, type YAMLError } from 'yaml';
import { sumOf } from '../../base/collections.ts';
import type { Problem } from '../errors/problem.ts';
import { createLocator, parseYaml } from './document.ts';

/** In scenarios, studies, lectures and lessons. */
const KEYS = 'title|study|bookmark|inject|note|ask|text|because|topic|task|hint|solved|label';
const KEY = new RegExp(`^(?:${KEYS})$`);
/** The key of an entry on a line of its own. The first group is its indentation. */
const BLOCK_KEY = new RegExp(`^( *(?:- +)?)(${KEYS}): +(?=[^\\s#]|#\\S)`);
/** In braces, a value ends before the next key or the next map, or at the last braces of its line. */
const FLOW_END = /(?: *\}[ \]}]*)?, *[a-z][\w-]*: | *\}[ \]}]*, *\{| *\}[ ,\]}]*(?:$|#)/.source;
/** A pair of braces inside the value does not end it. */
const FLOW_VALUE = /(?:\{[^{}]*\}|\{(?![^{}]*\})|[^{])+?/.source;
const FLOW_ENTRY = new RegExp(`[{,] *(${KEYS}): +(?!["'{ ])(${FLOW_VALUE})(?=${FLOW_END})`, 'g');
/** No entry of prose is longer, and a search in a longer one could be slow. */
const MAX_LENGTH = 2000;

export const isProseKey = (key: unknown) => typeof key === 'string' && KEY.test(key);

/** Single quotes where double ones would need escapes. */
function adviseQuotes(before: string, prose: string): string {
  const quoted = /["\\]/.test(prose) ? `'${prose.replaceAll("'", "''")}'` : `"${prose}"`;
  return `put the text in quotes: ${before} ${quoted}`;
}

// --- Prose that causes an error ---

/** The parser notices an open quote or bracket only in a later line. So many lines above are searched. */
const MAX_LINES_ABOVE = 200;

/** A value that YAML does not read as a text, if it stands alone. Inside a `|` block, it is valid. */
interface BrokenProse {
  readonly key: string;
  readonly value: string;
  /** Where the value begins, both from 0. */
  readonly line: number;
  readonly column: number;
}

/** Offsets in the text: of the entry's line without its indentation, and of its value. */
interface Suspect {
  readonly entry: number;
  readonly start: number;
  readonly end: number;
  /** Whether the error is in one of its own lines. */
  readonly hasError: boolean;
}

/** The prose that may have caused this syntax error, the nearest first. */
export function listBrokenProse(text: string, { code, pos }: YAMLError, limit: number): readonly Suspect[] {
  const last = createLocator(text)(pos[0]).line - 1;
  // A line keeps its carriage return, so that its length counts all characters.
  const lines = text.split('\n', last + 1 + MAX_LINES_ABOVE);
  const first = code === 'MISSING_CHAR' || code === 'BAD_INDENT' ? Math.max(0, last - MAX_LINES_ABOVE) : last;
  const found: Suspect[] = [];
  for (let index = last; index >= first && found.length < limit; index--) {
    const prose = findBrokenProse(lines, index);
    if (prose === null) continue;
    const lineStart = sumOf(lines.slice(0, prose.line), (line) => line.length + 1);
    const [entry, start] = [lineStart + lines[prose.line].search(/\S/), lineStart + prose.column];
    found.push({ entry, start, end: start + prose.value.length, hasError: index === last });
    index = prose.line;
  }
  return found;
}

/** The advice for an error in this line, if the line belongs to prose that YAML does not read as a text. */
export function findQuoteHint(lines: readonly string[], index: number): string | null {
  const broken = findBrokenProse(lines, index);
  if (broken === null) return null;
  const prose = broken.value.replace(/\s*\n\s*/g, ' ').trim();
  // In `'it's'`, the outer quotes are no part of the text.
  return adviseQuotes(`${broken.key}:`, /^(["']).*\1$/.test(prose) ? prose.slice(1, -1) : prose);
}

function findBrokenProse(lines: readonly string[], index: number): BrokenProse | null {
  const entry = findBlockEntry(lines, index);
  if (entry === null) return findInBraces(lines, index);
  return entry.value.length > MAX_LENGTH || isValid(`${entry.key}: ${entry.value}\n`) ? null : entry;
}

/** The entry of prose that has this line. Its further lines are indented more than its key. */
function findBlockEntry(lines: readonly string[], index: number): BrokenProse | null {
  const first = Math.max(0, index - 20);
  const start = first + lines.slice(first, index + 1).findLastIndex((line) => BLOCK_KEY.test(line));
  const [head, indent, key] = BLOCK_KEY.exec(lines[start] ?? '') ?? [];
  if (head === undefined) return null;
  let end = start + 1;
  // A deeper line that looks like an entry has a wrong indentation, which quotes would not fix.
  while (lines[end]?.search(/\S/) > indent.length && !/^ *[a-z]\w*: /.test(lines[end])) end++;
  const value = lines.slice(start, end).join('\n').slice(head.length);
  return index < end ? { key, value, line: start, column: head.length } : null;
}

function findInBraces(lines: readonly string[], index: number): BrokenProse | null {
  const line = (lines[index] ?? '').trimEnd();
  const entries = line.length > MAX_LENGTH ? [] : [...line.matchAll(FLOW_ENTRY)];
  const found = entries.find(([, key, value]) => !isValid(`{ ${key}: ${value} }`));
  if (found === undefined) return null;
  const [whole, key, value] = found;
  return { key, value, line: index, column: found.index + whole.length - value.length };
}

/**
 * Whether this is a valid map of one key, with a scalar as its value. A system may use such a key for
 * an operation or a setting, so a map with values and a list of words count too: `ask: { node: n1 }`.
 */
function isValid(entry: string): boolean {
  const { contents, errors, warnings } = parseYaml(entry);
  const [first, second] = isMap(contents) ? contents.items : [];
  if (errors.length + warnings.length > 0 || first === undefined || second !== undefined) return false;
  const { key, value } = first;
  if (isMap(value)) return value.items.every((each) => each.value !== null);
  return isScalar(value) ? value.value !== null : isSeq(value) && !/^(title|bookmark|note|ask)$/.test(String(key));
}

// --- Prose that is changed without an error ---

/** A further load for each of so many values may show that it has a real comment. */
const MAX_TRIALS = 20;

/**
 * A problem for each text of which YAML drops or changes a part.
 * @param text valid YAML.
 * @param isValidFile tests the file with one value in quotes. If that is invalid, the value has only one reading.
 */
export function findChangedTexts(
  text: string,
  file: string,
  isValidFile: (edited: string) => boolean = () => true,
): readonly Problem[] {
  // Most files need no second parse.
  if (!/[#&!\\]/.test(text)) return [];
  const locate = createLocator(text);
  const found: Problem[] = [];
  let trials = 0;
  const check = (key: Scalar, value: Scalar, isItem: boolean) => {
    const change = findComment(text, key, value) ?? findProperty(text, key, value) ?? findEscape(text, key, value);
    if (change === null) return;
    const prose = change.prose.replace(/\s*\n\s*/g, ' ').trim();
    const start = value.range?.[0] ?? 0;
    const quoted = () => text.slice(0, start) + JSON.stringify(prose) + text.slice(start + change.prose.length);
    if (!isProseKey(key.value) && trials++ < MAX_TRIALS && !isValidFile(quoted())) return;
    const hint = adviseQuotes(isItem ? '-' : `${key.value}:`, prose);
    const notes = change.what === CUT ? ['for a comment, write a space after the #, and two before it'] : [];
    const place = { file, ...locate(change.offset), path: String(key.value) };
    found.push({ ...place, found: null, expected: change.what, hint, notes });
  };
  visit(parseYaml(text), {
    Pair(_, { key, value }) {
      if (!isScalar(key)) return;
      if (isScalar(value)) check(key, value, false);
      if (isSeq(value) && !value.flow && !isProseKey(key.value))
        for (const item of value.items) if (isScalar(item)) check(key, item, true);
    },
  });
  return found;
}

const CUT = 'YAML reads the rest of this line as a comment, so the text ends here';

interface Change {
  readonly offset: number;
  readonly what: string;
  /** What the author has probably meant. */
  readonly prose: string;
}

/** `#1` or `#A`, as in a name, but not `#1st step` or `#A comment`. */
const NUMBER_SIGN = /^#(?:\d+(?!\d|st\b|nd\b|rd\b|th\b)|\p{Lu}\d*(?!\s*[\p{L}\d]))/u;
const EXTENSION = /\S\.[a-z][a-z\d]{1,4}\s*$/i;

/** A `#` before words begins a comment. It may belong to the text only as a number sign, or within a file's name. */
function findComment(text: string, key: Scalar, { type, range, value }: Scalar): Change | null {
  if (type !== 'PLAIN' || !range || !key.range) return null;
  const [start, end] = range;
  const [whole, gap, comment] = /^([ \t]*(?:\r?\n *)?)(#.*)/.exec(text.slice(end, end + MAX_LENGTH)) ?? [];
  if (whole === undefined) return null;
  const offset = end + gap.length;
  const isGlued = /^#[^\s#]/.test(comment);
  const isClose = !/\s\s|\t/.test(text.slice(offset - 2, offset));
  const isProse = isProseKey(key.value);
  let isSuspect: boolean;
  if (gap.includes('\n')) {
    const isIndented = columnOf(text, offset) > columnOf(text, key.range[0]);
    isSuspect = isProse && isIndented && NUMBER_SIGN.test(comment);
  } else if (isProse) {
    isSuspect = NUMBER_SIGN.test(comment) || (isClose && comment.startsWith('# of '));
  } else {
    const isName = typeof value === 'string' && !EXTENSION.test(value) && !/^[\d.]+ ?\S*$/.test(value);
    const endsName = EXTENSION.test(comment) && /^#(\S| \d+\.)/.test(comment);
    isSuspect = isClose && isName && (NUMBER_SIGN.test(comment) || endsName);
  }
  if (!isSuspect || isAligned(text, offset, isGlued)) return null;
  return { offset, what: CUT, prose: text.slice(start, end + whole.length) };
}

const columnOf = (text: string, offset: number) => offset - text.lastIndexOf('\n', offset) - 1;

/** Whether a line nearby has a comment of the same style in this column, set off by two spaces. */
function isAligned(text: string, offset: number, isGlued: boolean): boolean {
  const column = columnOf(text, offset);
  const above = text.slice(Math.max(0, offset - column - MAX_LENGTH), offset - column).split('\n');
  const below = text
    .slice(offset, offset + MAX_LENGTH)
    .split('\n')
    .slice(1);
  return [...above, ...below].some(
    (line) => line.startsWith('  #', column - 2) && /\S/.test(line[column + 1] ?? '') === isGlued,
  );
}

/** YAML drops an anchor or a tag before a text: `&c. and more`, `!important`. */
function findProperty(text: string, key: Scalar, { type, range, anchor }: Scalar): Change | null {
  if (!isProseKey(key.value) || type !== 'PLAIN' || !range || !key.range) return null;
  const prose = text.slice(key.range[1], range[1]).replace(/^\s*:\s*/, '');
  if (!/^(&|!(?!!))/.test(prose) || (anchor !== undefined && text.includes(`*${anchor}`))) return null;
  const what = `YAML reads the first word as ${prose.startsWith('&') ? 'an anchor' : 'a tag'}, and drops it`;
  return { offset: range[1] - prose.length, what, prose };
}

/** In double quotes, the `\t` of `\times` is a tab. */
function findEscape(text: string, key: Scalar, { type, range }: Scalar): Change | null {
  if (!isProseKey(key.value) || type !== 'QUOTE_DOUBLE' || !range) return null;
  const prose = text.slice(range[0] + 1, range[1] - 1);
  const found = [...prose.matchAll(/\\(.)[a-z]?/g)].find(([whole]) => /^\\[abefrtv][a-z]/.test(whole));
  if (found === undefined) return null;
  const what = `in double quotes, YAML reads \\${found[1]} as a control character`;
  return { offset: range[0] + 1 + found.index, what, prose };
}
