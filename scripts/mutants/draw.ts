/** Draws mutants at random. Each line of code that can have one is equally likely. */
import seedrandom from 'seedrandom';
import { type Change, changesIn } from './changes.ts';
import type { Sources } from './sources.ts';

export interface Mutant {
  readonly path: string;
  /** Counted from 1. */
  readonly line: number;
  /** The first changed character, counted from 0. */
  readonly start: number;
  readonly before: string;
  readonly after: string;
  readonly original: string;
  /** The file with the mutant. */
  readonly text: string;
}

interface SourceLine {
  readonly path: string;
  readonly number: number;
  readonly changes: Change[];
}

/** @param folders the path of each mutant begins with one of them */
export function* draw(sources: Sources, folders: readonly string[], seed: string): Generator<Mutant> {
  const random = seedrandom(seed);
  const take = <T>(list: T[]): T => list.splice(Math.floor(random() * list.length), 1)[0];
  const lines = linesOf(sources).filter(({ path }) => folders.some((folder) => path.startsWith(folder)));
  while (lines.length > 0) {
    const { path, number, changes } = take(lines);
    while (changes.length > 0) {
      const mutant = createMutant(take(changes), path, number, sources);
      if (!sources.compiles(path, mutant.text)) continue;
      yield mutant;
      break;
    }
  }
}

function linesOf(sources: Sources): SourceLine[] {
  return [...sources.files].flatMap(([path, file]) => {
    const lines = new Map<number, Change[]>();
    for (const change of changesIn(file)) {
      const number = file.text.slice(0, change.start).split('\n').length;
      lines.set(number, [...(lines.get(number) ?? []), change]);
    }
    return [...lines].map(([number, changes]) => ({ path, number, changes }));
  });
}

function createMutant({ start, end, text }: Change, path: string, line: number, sources: Sources): Mutant {
  const file = sources.files.get(path);
  if (file === undefined) throw new Error(`${path} is no source file`);
  return {
    path,
    line,
    start,
    before: file.text.slice(start, end),
    after: text,
    original: file.text,
    text: file.text.slice(0, start) + text + file.text.slice(end),
  };
}
