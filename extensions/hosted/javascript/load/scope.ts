/** Scope analysis for strict code: which uses of a name no declaration shadows. */
import type { AnyNode, Identifier, Pattern, Program } from 'acorn';
import { ancestor } from 'acorn-walk';

export interface Reference {
  readonly node: Identifier;
  /** From the program to the node itself. */
  readonly path: readonly AnyNode[];
}

const BLOCK = /^(Program|BlockStatement|StaticBlock|SwitchStatement|For(In|Of)?Statement)$/;

/**
 * The expressions that read one of these names where no variable, function, class or parameter has
 * that name. Imports do not count as declarations, and targets of `=` do not count as reads.
 */
export function findFreeReferences(tree: Program, names: ReadonlySet<string>): readonly Reference[] {
  const references: Reference[] = [];
  const scopes = new Map(Array.from(names, (name) => [name, new Set<AnyNode>()]));
  const declare = (pattern: Pattern | null | undefined, scope: AnyNode) => {
    // The discriminant of a `switch` is outside of its scope.
    const nodes = scope.type === 'SwitchStatement' ? scope.cases : [scope];
    for (const name of listBoundNames(pattern)) for (const node of nodes) scopes.get(name)?.add(node);
  };
  ancestor(tree, {
    Identifier(node, _, path) {
      if (names.has(node.name)) references.push({ node, path: [...path] });
    },
    VariableDeclaration({ kind, declarations }, _, path) {
      for (const { id } of declarations) declare(id, kind === 'var' ? findFunctionBody(path) : findBlock(path));
    },
    Function(node, _, path) {
      declare(node.id, node.type === 'FunctionDeclaration' ? findBlock(path) : (node as AnyNode));
      for (const parameter of node.params) declare(parameter, node as AnyNode);
    },
    ClassDeclaration: ({ id }, _, path) => declare(id, findBlock(path)),
    ClassExpression: (node) => declare(node.id, node),
    CatchClause: (node) => declare(node.param, node),
  });
  return references.filter(({ node, path }) => !path.some((outer) => scopes.get(node.name)?.has(outer)));
}

function findBlock(path: readonly AnyNode[]): AnyNode {
  return path.findLast(({ type }) => BLOCK.test(type))!;
}

function findFunctionBody(path: readonly AnyNode[]): AnyNode {
  return path.findLast(({ type }, i) => i === 0 || type === 'StaticBlock' || path[i - 1].type.includes('Function'))!;
}

export function listBoundNames(pattern: Pattern | null | undefined): readonly string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((each) => listBoundNames(each.type === 'Property' ? each.value : each));
    case 'ArrayPattern':
      return pattern.elements.flatMap(listBoundNames);
    case 'AssignmentPattern':
      return listBoundNames(pattern.left);
    case 'RestElement':
      return listBoundNames(pattern.argument);
    default:
      return [];
  }
}
