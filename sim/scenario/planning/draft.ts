import { type Table, tableOf } from '../../files/table.ts';
import { formatDuration } from '../../time.ts';
import { contentOf } from '../data.ts';
import type { Place, ReadFile } from '../plan.ts';
import { type Problems, shown } from '../problem.ts';
import { type Path, plainOf, spotOf, type Tree, treeAt } from '../tree.ts';
import { isEarlier } from '../version.ts';

/** A scenario that fits the schema, while its parts are checked against each other. */
export class Draft {
  readonly root: Tree;
  readonly problems: Problems;
  readonly durationUs: number;
  /** What was found in the files that the scenario names. */
  readonly files: ReadFile[];
  private readonly data: Readonly<Record<string, string>>;
  private readonly version: string | null;

  /**
   * @param data the content of files, by the names that the scenario has for them.
   * @param version the version of Peerscope whose run it is; null for this one.
   */
  constructor(
    root: Tree,
    problems: Problems,
    durationUs: number,
    data: Readonly<Record<string, string>>,
    files: ReadFile[],
    version: string | null,
  ) {
    this.root = root;
    this.problems = problems;
    this.durationUs = durationUs;
    this.data = data;
    this.files = files;
    this.version = version;
  }

  /** Whether the run should be as it was before this version of Peerscope. */
  isBefore(version: string): boolean {
    return this.version !== null && isEarlier(this.version, version);
  }

  /** The content of the file that the scenario names at this path; null if it is missing. */
  content(path: Path, file: string): string | null {
    return contentOf(this.data, file, path, this.problems);
  }

  /** The table in that file; null if it is missing. */
  table(path: Path, file: string): Table | null {
    const content = this.content(path, file);
    if (content === null) return null;
    const table = tableOf(file, content);
    if (table.rows.length === 0) this.problems.value(path, null, `${file} has no rows`);
    return table;
  }

  /** The place of an entry in the file; null if it comes from an override. */
  place(path: Path): Place | null {
    const spot = spotOf(this.root, path);
    return spot.kind === 'file' ? { line: spot.line, column: spot.column } : null;
  }

  /** The value at a path as the user wrote it; undefined if there is none. */
  written(path: Path): unknown {
    const tree = treeAt(this.root, path);
    return tree === undefined ? undefined : plainOf(tree);
  }

  says(path: Path): boolean {
    return treeAt(this.root, path) !== undefined;
  }

  /** Reports that a value contradicts the rest of the scenario. */
  contradiction(path: Path, expected: string, hint: string | null = null): void {
    this.problems.value(path, shown(this.written(path)), expected, hint);
  }

  /** The entries of a list, or the single entry in its place, each with its path. */
  entries<T>(key: string, value: T | readonly T[]): readonly { readonly entry: T; readonly path: Path }[] {
    const isList = Array.isArray(value);
    const list = (isList ? value : [value]) as readonly T[];
    return list.map((entry, index) => ({ entry, path: isList ? [key, index] : [key] }));
  }

  /** `from` and `until` of an entry, by default the whole run. */
  window(
    path: Path,
    from: number | undefined,
    until: number | undefined,
  ): { readonly fromUs: number; readonly untilUs: number } {
    const fromUs = from ?? 0;
    const untilUs = until ?? this.durationUs;
    if (untilUs > this.durationUs) this.contradiction([...path, 'until'], this.beforeTheEnd('at or before'));
    else if (fromUs >= untilUs && until === undefined)
      this.contradiction([...path, 'from'], this.beforeTheEnd('before'));
    else if (fromUs >= untilUs)
      this.contradiction([...path, 'until'], `a time after \`from\`, which is ${formatDuration(fromUs)}`);
    return { fromUs, untilUs };
  }

  /** Checks that a time is before the end of the run. */
  instant(path: Path, us: number): number {
    if (us >= this.durationUs) this.contradiction(path, this.beforeTheEnd('before'));
    return us;
  }

  private beforeTheEnd(relation: string): string {
    return `a time ${relation} the end of the run, which is ${formatDuration(this.durationUs)}`;
  }
}
