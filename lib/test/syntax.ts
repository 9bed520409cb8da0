/**
 * Reads a user's function as a syntax tree, for mistakes that no run can show. The only names that count
 * are those of JavaScript's methods and of the world's fields. In doubt, each rule is silent.
 */
import type { AnyNode, Function as FunctionNode } from 'acorn';
import { full } from 'acorn-walk';
import { parseAs } from '../../loader/typescript/parse.ts';
import type { PropertySyntax } from '../../sim/contract/property.ts';

export interface ParsedFunction {
  /** The text to which the positions of the nodes refer. */
  readonly text: string;
  readonly root: FunctionNode & AnyNode;
  readonly nodes: readonly AnyNode[];
}

/** A method is no expression, so it is parsed in an object. A bound function has no source. */
export function parseFunction(given: unknown): ParsedFunction | null {
  for (const text of [`(${given})`, `({${given}})`]) {
    const program = parseAs('script', text);
    const root = program instanceof Error ? undefined : listNodes(program).findLast(isFunction);
    if (root !== undefined) return { text, root, nodes: listNodes(root) };
  }
  return null;
}

/** @param observe feeds the memory of the check, if it has one. */
export function readSyntax(check: unknown, observe?: unknown): PropertySyntax {
  const parseAll = (given: readonly unknown[]) => given.flatMap((each) => parseFunction(each) ?? []);
  return {
    check,
    dropsVerdict: (calls) => parseAll([check, ...calls.map(({ problemOf }) => problemOf)]).some(dropsVerdict),
    mayDropFinding: ({ problemOf, found }) =>
      parseAll([check]).some((parsed) => discardsCallWith(problemOf, parsed)) &&
      (found || parseAll([problemOf]).some(({ root }) => returnsVerdict(root))),
    listCompared: (field, calls) =>
      parseAll([check, observe, ...calls.map(({ problemOf }) => problemOf)]).flatMap((each) =>
        listCompared(field, each),
      ),
  };
}

/** Inner nodes come first. */
function listNodes(root: AnyNode): readonly AnyNode[] {
  const nodes: AnyNode[] = [];
  full(root, (node) => nodes.push(node));
  return nodes;
}

const isFunction = (node?: AnyNode): node is FunctionNode & AnyNode => node !== undefined && 'params' in node;

/** `b` for `a.b` and `a?.b`. */
export function nameMember(node: AnyNode): string {
  if (node.type === 'ChainExpression') return nameMember(node.expression);
  return node.type === 'MemberExpression' && !node.computed && 'name' in node.property ? node.property.name : '';
}

const listDiscarded = (nodes: readonly AnyNode[]) =>
  nodes.flatMap((node) => (node.type === 'ExpressionStatement' && !('directive' in node) ? node.expression : []));

/** Whether it computes a verdict that nobody gets, as in `{ peers.every(isFine); }`. */
function dropsVerdict({ root: { body }, nodes }: ParsedFunction): boolean {
  if (body.type !== 'BlockStatement') return isIdleLoop(body, ['forEach'], true);
  const [last] = listDiscarded(body.body.slice(-1));
  const drops = (node: AnyNode) => isVerdict(node) || isIdleLoop(node, ['forEach', 'map', 'every', 'some'], true);
  return listDiscarded(nodes).some(drops) || (last !== undefined && isIdleLoop(last, ['every', 'some', 'find'], false));
}

function isVerdict(node: AnyNode): boolean {
  if (node.type === 'ConditionalExpression') return [node.consequent, node.alternate].some(isVerdict);
  if (node.type === 'LogicalExpression') return isVerdict(node.right);
  if (node.type === 'Literal') return typeof node.value === 'string' || node.value === false;
  return node.type === 'TemplateLiteral' || node.type === 'BinaryExpression';
}

function returnsVerdict({ body }: FunctionNode): boolean {
  const returned = listNodes(body).flatMap((node) => (node.type === 'ReturnStatement' && node.argument) || []);
  return [body, ...returned].some(isVerdict);
}

/** A call of one of these methods that has no effect. Any call whose value is unused may be an assertion. */
function isIdleLoop(node: AnyNode, methods: readonly string[], needsVerdict: boolean): boolean {
  if (node.type !== 'CallExpression' || !methods.includes(nameMember(node.callee))) return false;
  const [callback] = node.arguments;
  if (!isFunction(callback)) return !needsVerdict;
  const hasEffect = listNodes(callback).some(({ type }) => /^(Throw|Assignment|Update|ExpressionStatement)/.test(type));
  // `expect(a).toBe(b)`.
  const mayAssert = 'callee' in callback.body && listNodes(callback.body.callee).some((each) => 'callee' in each);
  return !hasEffect && (returnsVerdict(callback) || (!needsVerdict && !mayAssert));
}

/** Whether it has a statement `f(world, …, callback);`. */
function discardsCallWith(callback: { readonly name: string }, { text, root, nodes }: ParsedFunction): boolean {
  const textOf = (node?: AnyNode) => node && text.slice(node.start, node.end);
  const isMadeElsewhere = callback.name === '' && !text.includes(String(callback));
  return listDiscarded(nodes).some((call) => {
    if (call.type !== 'CallExpression' || textOf(call.arguments[0]) !== textOf(root.params[0])) return false;
    const last = call.arguments.at(-1) ?? call;
    if (last.type === 'CallExpression') return isMadeElsewhere;
    return isFunction(last) ? textOf(last) === String(callback) : (nameMember(last) || textOf(last)) === callback.name;
  });
}

/** The texts that it compares with a field, such as `role` or `outcome.kind`. */
function listCompared(field: string, { nodes }: ParsedFunction): readonly string[] {
  const patterns = nodes.flatMap((node) => (node.type === 'ObjectPattern' ? node.properties : []));
  const keys = new Map(
    patterns.flatMap((each) => ('key' in each ? [[Object(each.value).name, Object(each.key).name]] : [])),
  );
  const pathOf = (node: AnyNode): string => {
    if (node.type === 'ChainExpression') return pathOf(node.expression);
    return 'object' in node
      ? `${pathOf(node.object)}.${nameMember(node)}`
      : `.${'name' in node && keys.get(node.name)}`;
  };
  return nodes.flatMap((node) => {
    if (node.type !== 'BinaryExpression' || !/^[!=]=/.test(node.operator)) return [];
    const sides = [node.left, node.right];
    const texts = sides.flatMap((side) =>
      side.type === 'Literal' && typeof side.value === 'string' ? side.value : [],
    );
    return sides.some((side) => pathOf(side).endsWith(`.${field}`)) ? texts : [];
  });
}
