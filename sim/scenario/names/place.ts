import { type Path, type SourceSpot, type Tree, treeAt } from '../tree.ts';

interface WordPlace {
  readonly path: Path;
  readonly spot: SourceSpot;
}

/**
 * Where the word stands at or below this path, as a value or as a key; otherwise the path itself. The
 * path may have keys that are only in the parsed settings.
 */
export function placeOfWord(root: Tree, path: Path, word: string): WordPlace {
  const tree = treeAt(root, path);
  if (tree === undefined) return placeOfWord(root, path.slice(0, -1), word);
  const [first = { path, spot: tree.spot }] = placesOf(word, tree, path);
  return first;
}

function* placesOf(word: string, tree: Tree, path: Path): Generator<WordPlace> {
  if (tree.kind === 'list') {
    for (const [index, item] of tree.items.entries()) yield* placesOf(word, item, [...path, index]);
  } else if (tree.kind === 'map') {
    for (const [key, { keySpot, tree: below }] of tree.entries) {
      if (key === word) yield { path: [...path, key], spot: keySpot };
      yield* placesOf(word, below, [...path, key]);
    }
  } else if (withoutSpaces(String(tree.value)) === withoutSpaces(word)) yield { path, spot: tree.spot };
}

/** A range may be written with spaces: `0 - 9`. */
const withoutSpaces = (text: string): string => text.replaceAll(' ', '');
