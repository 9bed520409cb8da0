/** Chooses the lines of the log: `node:n3 kind:loss,fault time-out`. */
import { ENTRY_KINDS, type EntryKind, type LogEntry } from '../timeline/log-entry.ts';
import type { Texts } from '../wording/texts.ts';

export interface Filter {
  /** Names of nodes. An entry must concern one of them. */
  readonly nodes: readonly string[];
  /** Empty for all kinds. */
  readonly kinds: readonly EntryKind[];
  /** An entry must contain all of these words. */
  readonly words: readonly string[];
}

export const NO_FILTER: Filter = { nodes: [], kinds: [], words: [] };

export function isFiltering({ nodes, kinds, words }: Filter): boolean {
  return nodes.length + kinds.length + words.length > 0;
}

export function filterText({ nodes, kinds, words }: Filter): string {
  const parts = [
    nodes.length === 0 ? '' : `node:${nodes.map((name) => (name.includes(' ') ? `"${name}"` : name)).join(',')}`,
    kinds.length === 0 ? '' : `kind:${kinds.join(',')}`,
    ...words,
  ];
  return parts.filter((part) => part !== '').join(' ');
}

/**
 * Reads a filter from text, or says what is wrong with the text. Quotes keep a name with spaces
 * together.
 */
export function parseFilter(text: string): Filter | { readonly error: string } {
  const nodes: string[] = [];
  const kinds: EntryKind[] = [];
  const words: string[] = [];
  for (const word of text.match(/(?:"[^"]*"|\S)+/g) ?? []) {
    if (word.startsWith('node:')) nodes.push(...splitList(word.slice(5).replaceAll('"', '')));
    else if (word.startsWith('kind:')) {
      for (const kind of splitList(word.slice(5))) {
        const meant =
          ENTRY_KINDS.find((known) => known === kind) ?? ENTRY_KINDS.find((known) => known.startsWith(kind));
        if (meant === undefined)
          return { error: `there is no kind "${kind}"; expected one of ${ENTRY_KINDS.join(', ')}` };
        kinds.push(meant);
      }
    } else words.push(word);
  }
  return { nodes, kinds, words };
}

const unquote = (word: string) => word.replace(/^"(.*)"$/, '$1');

function splitList(text: string): readonly string[] {
  return text.split(',').filter((each) => each !== '');
}

function matchesFilter(filter: Filter, entry: LogEntry, texts: Texts): boolean {
  const { nodes, kinds, words } = filter;
  if (kinds.length > 0 && !kinds.includes(entry.kind)) return false;
  if (nodes.length > 0) {
    const names = [texts.name(entry.process), texts.name(entry.peer)];
    if (!nodes.some((node) => names.includes(node))) return false;
  }
  if (words.length === 0) return true;
  const line =
    `${texts.name(entry.process)} ${texts.name(entry.peer)} ${entry.kind} ${texts.entry(entry)}`.toLowerCase();
  return words.every((word) => [word, unquote(word)].some((each) => line.includes(each.toLowerCase())));
}

/** Whether it only opens a TCP connection. */
export function isConnectionSetup({ kind, detail }: LogEntry): boolean {
  return kind === 'network' && (detail === 'connect' || detail === 'accept');
}

/** The last `count` entries that pass the filter, oldest first. */
export function lastMatching(
  filter: Filter,
  entries: readonly LogEntry[],
  texts: Texts,
  count: number,
): readonly LogEntry[] {
  if (!isFiltering(filter)) return count >= entries.length ? entries : entries.slice(entries.length - count);
  const found: LogEntry[] = [];
  for (let i = entries.length - 1; i >= 0 && found.length < count; i--) {
    if (matchesFilter(filter, entries[i], texts)) found.push(entries[i]);
  }
  return found.reverse();
}

/** The time of the oldest entry, if the log has forgotten earlier ones; otherwise null. */
export function findLogStartUs(view: { readonly entries: readonly LogEntry[]; readonly firstEvent: number }) {
  const [oldest] = view.entries;
  return oldest?.event > view.firstEvent + 1 ? oldest.timeUs : null;
}
