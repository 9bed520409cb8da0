/**
 * Small mistakes that a person could make: each change replaces a piece of the text by another one.
 * Types, imports and assertions get none. Some of the changes do not compile; `sources.ts` finds those.
 */
import {
  type Expression,
  isArrowFunction,
  isBinaryExpression,
  isBlock,
  isCallExpression,
  isConditionalExpression,
  isExpressionStatement,
  isIfStatement,
  isImportDeclaration,
  isNewExpression,
  isNoSubstitutionTemplateLiteral,
  isNumericLiteral,
  isPropertyAccessExpression,
  isReturnStatement,
  isStringLiteral,
  isTemplateExpression,
  isThrowStatement,
  isTypeNode,
  isWhileStatement,
  type Node,
  type SourceFile,
} from 'typescript/unstable/ast';

export interface Change {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const OPERATORS: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '&&': '||',
  '||': '&&',
  '+': '-',
  '-': '+',
  '*': '/',
  '/': '*',
  '+=': '-=',
  '-=': '+=',
};

const RESULTS = ['true', 'false', '0', '[]', 'undefined'];

export function changesIn(file: SourceFile): readonly Change[] {
  const changes: Change[] = [];
  const visit = (node: Node): void => {
    if (isTypeNode(node) || isImportDeclaration(node) || isAssertion(node)) return;
    const replace = (part: Node, text: string): number =>
      changes.push({ start: part.getStart(file), end: part.end, text });
    changesOf(node, file, replace);
    node.forEachChild(visit);
  };
  visit(file);
  return changes;
}

/** Lists the changes of one node, without those of its parts. */
function changesOf(node: Node, file: SourceFile, replace: (part: Node, text: string) => void): void {
  const text = node.getText(file);
  if (isBinaryExpression(node)) {
    const operator = node.operatorToken.getText(file);
    if (operator in OPERATORS) replace(node.operatorToken, OPERATORS[operator]);
    if (operator === '??') replace(node, node.left.getText(file));
  }
  if (isIfStatement(node) || isWhileStatement(node)) replaceCondition(node.expression);
  if (isConditionalExpression(node)) replaceCondition(node.condition);
  if (isReturnStatement(node) && node.expression !== undefined) replaceResult(node.expression);
  if (isArrowFunction(node) && !isBlock(node.body)) replaceResult(node.body);
  if (isExpressionStatement(node) && !text.startsWith('Object.freeze(')) replace(node, '{}');
  if (isCallExpression(node) && isSort(node.expression)) replace(node, `${text}.reverse()`);
  if (isNumericLiteral(node)) for (const other of otherNumbers(Number(text.replaceAll('_', '')))) replace(node, other);
  if (isSentence(node, text)) for (const changed of ["''", "'another text'"]) replace(node, changed);

  function replaceCondition(condition: Expression): void {
    for (const changed of [`!(${condition.getText(file)})`, 'true', 'false']) replace(condition, changed);
  }
  function replaceResult(result: Expression): void {
    for (const changed of RESULTS) if (result.getText(file) !== changed) replace(result, changed);
  }
}

/** A user never sees the message of a plain `Error`, and no test can reach it: some assumption is broken. */
function isAssertion(node: Node): boolean {
  if (isIfStatement(node) && node.elseStatement === undefined) return isAssertion(node.thenStatement);
  return isThrowStatement(node) && isNewExpression(node.expression) && node.expression.expression.getText() === 'Error';
}

/** A large limit that is off by one changes nothing that matters, so large numbers change more. */
function otherNumbers(value: number): readonly string[] {
  return (value <= 10 ? [value + 1, value - 1] : [value * 2, Math.floor(value / 2)]).map(String);
}

function isSort(called: Expression): boolean {
  return isPropertyAccessExpression(called) && ['sort', 'toSorted'].includes(called.name.text);
}

/** Texts with a space are for users; others are names. */
function isSentence(node: Node, text: string): boolean {
  const isText = isStringLiteral(node) || isNoSubstitutionTemplateLiteral(node) || isTemplateExpression(node);
  return isText && text.includes(' ');
}
