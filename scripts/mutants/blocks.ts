/**
 * The blocks of a source file: the file itself, each list of statements in braces or after a `case`, and
 * each arrow function without braces. If one statement of a block runs, all of them usually do, so one
 * probe for each block shows which tests execute which lines.
 */
import {
  isArrowFunction,
  isBlock,
  isCaseClause,
  isDefaultClause,
  type Node,
  type SourceFile,
} from 'typescript/unstable/ast';

export interface Block {
  readonly start: number;
  readonly end: number;
  /** An arrow function's result needs parentheses around it and its probe. */
  readonly isExpression: boolean;
}

export function blocksOf(file: SourceFile): readonly Block[] {
  const blocks: Block[] = [{ start: 0, end: file.end, isExpression: false }];
  const visit = (node: Node): void => {
    if (isBlock(node)) blocks.push({ start: node.getStart(file) + 1, end: node.end, isExpression: false });
    if ((isCaseClause(node) || isDefaultClause(node)) && node.statements.length > 0)
      blocks.push({ start: node.statements.pos, end: node.end, isExpression: false });
    if (isArrowFunction(node) && !isBlock(node.body))
      blocks.push({ start: node.body.getStart(file), end: node.body.end, isExpression: true });
    node.forEachChild(visit);
  };
  visit(file);
  return blocks;
}

/** The innermost block around a place. Blocks are listed from the outside to the inside. */
export function blockAt(place: number, blocks: readonly Block[]): number {
  return blocks.findLastIndex(({ start, end }) => start <= place && place < end);
}

/** In a browser, a probe writes its number to the console, once. `test/extensions/support/browser.ts` passes it on. */
const IN_BROWSER = `
function $inPage(block) {
  if (globalThis.$reached !== undefined) return globalThis.$reached(block);
  globalThis.$told ??= new Set();
  if (!globalThis.$told.has(block)) console.debug(String(block));
  globalThis.$told.add(block);
}`;

/** The same text, in which each block reports its number, counted from `first`. Lines keep their numbers. */
export function withProbes(text: string, blocks: readonly Block[], first: number, isPage: boolean): string {
  const inserts = blocks.flatMap(({ start, end, isExpression }, index) => {
    const probe = `${isPage ? '$inPage' : 'globalThis.$reached?.'}(${first + index})`;
    // The file's own probe is at its end, behind the imports.
    if (index === 0) return [{ at: end, text: `\n${probe};` }];
    if (!isExpression) return [{ at: start, text: ` ${probe};` }];
    return [
      { at: start, text: `(${probe}, ` },
      { at: end, text: ')' },
    ];
  });
  let result = text;
  for (const insert of inserts.sort((a, b) => b.at - a.at))
    result = result.slice(0, insert.at) + insert.text + result.slice(insert.at);
  return isPage ? result + IN_BROWSER : result;
}
