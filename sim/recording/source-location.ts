/** Finds the line and column of a value in the text of a recording, for an error. */
import { isMap, isNode, isScalar } from 'yaml';
import type { SourceLocation } from '../scenario/plan.ts';
import { createLocator, parseYaml } from '../scenario/syntax/document.ts';

/**
 * A problem in a recording that shows only when it is played. The caller has the text, and adds the
 * location.
 */
export interface RecordingProblem {
  readonly path: readonly PropertyKey[];
  readonly what: string;
  /** The location within the value, if that is a block scalar. */
  readonly inside?: SourceLocation;
}

/**
 * The location of the value at this path, or of its nearest ancestor.
 * @param key a key of that value, to locate instead.
 */
export function locatePath(text: string, path: readonly PropertyKey[], key?: unknown): SourceLocation {
  const document = parseYaml(text);
  for (let length = path.length; length >= 0; length--) {
    const value: unknown = document.getIn(path.slice(0, length), true);
    const pair = isMap(value) ? value.items.find((each) => isScalar(each.key) && each.key.value === key) : undefined;
    const node = pair?.key ?? value;
    if (!isNode(node) || node.range == null) continue;
    return createLocator(text)(node.range[0]);
  }
  return { line: 1, column: 1 };
}

/** `a.recording:12:5: lesson.exercise: …` */
export function formatRecordingProblem(file: string, text: string, { path, what, inside }: RecordingProblem): string {
  const { line, column } = locateInBlock(text, locatePath(text, path), inside);
  return `${file}:${line}:${column}: ${path.join('.')}: ${what}`;
}

/** The lines of a block begin below its `|`, and are indented. */
export function locateInBlock(text: string, block: SourceLocation, inside: SourceLocation | undefined): SourceLocation {
  const lines = text.split('\n');
  if (inside === undefined || lines[block.line - 1][block.column - 1] !== '|') return block;
  const indent =
    lines
      .slice(block.line)
      .find((line) => line.trim() !== '')
      ?.search(/\S/) ?? 0;
  return { line: block.line + inside.line, column: indent + inside.column };
}
