import { nameIn } from '../selector.ts';
import { type Path, type Tree, treeAt, type ValueSource } from '../syntax/tree.ts';

interface WordLocation {
  readonly path: Path;
  readonly source: ValueSource;
}

/**
 * The location of the word at or below this path, as a value or a key; else that of the path.
 * The path may have keys that are only in the parsed settings.
 */
export function locateWord(root: Tree, path: Path, word: string): WordLocation {
  const tree = treeAt(root, path);
  if (tree === undefined) return locateWord(root, path.slice(0, -1), word);
  const [first = { path, source: tree.source }] = findOccurrences(word, tree, path);
  return first;
}

function* findOccurrences(word: string, tree: Tree, path: Path): Generator<WordLocation> {
  if (tree.kind === 'list') {
    for (const [index, item] of tree.items.entries()) yield* findOccurrences(word, item, [...path, index]);
  } else if (tree.kind === 'map') {
    for (const [key, { keySource, tree: below }] of tree.entries) {
      if (key === word) yield { path: [...path, key], source: keySource };
      yield* findOccurrences(word, below, [...path, key]);
    }
  } else if (withoutSpaces(nameIn(tree.value)) === withoutSpaces(word)) yield { path, source: tree.source };
}

/** A range may be written with spaces: `0 - 9`. */
const withoutSpaces = (text: string): string => text.replaceAll(' ', '');
