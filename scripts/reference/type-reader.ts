/** Writes the compiler's types as text for the manual, and collects the named ones that it meets. */
import { type Checker, SymbolFlags, type Type, TypeFlags, type Symbol as TypeSymbol } from 'typescript/sync';

/** A larger union is a message or a statement, which only gets its name. */
const MAX_KINDS = 3;

export interface Field {
  /** With a `?` if it may be missing. */
  readonly name: string;
  readonly type: string;
  readonly comment: string;
}

export const alternativesOf = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type]);

export function required<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('the types of a system have an unexpected form');
  return value;
}

export class TypeReader {
  /** The types that `listFields` has named, by that name. */
  readonly named = new Map<string, Type>();
  private readonly checker: Checker;

  constructor(checker: Checker) {
    this.checker = checker;
  }

  typeOf(type: Type, field: string): Type {
    return required(this.checker.getTypeOfSymbol(required(this.checker.getPropertyOfType(type, field))));
  }

  /** The texts that a field can be; none if the type lacks it. */
  literalsOf(type: Type, field: string): readonly string[] {
    if (this.checker.getPropertyOfType(type, field) === undefined) return [];
    return alternativesOf(this.typeOf(type, field)).flatMap((each) => (each.isStringLiteralType() ? each.value : []));
  }

  /** The comment on a field; empty without one. */
  commentOn(type: Type, field: string): string {
    const symbol = required(this.checker.getPropertyOfType(type, field));
    return symbol.getDocumentationComment(this.checker).replace(/\s+/g, ' ');
  }

  /** The comment before a member of a union, such as one kind of result. */
  commentOnMember(type: Type): string {
    const kind = required(this.checker.getPropertyOfType(type, 'kind')?.valueDeclaration?.resolve());
    const before = kind.getSourceFile().text.slice(0, kind.getStart());
    const [, comment = ''] = /^\/\*\*([\s\S]*?)\*\/\s*\|[\s({]*$/.exec(before.slice(before.lastIndexOf('/**'))) ?? [];
    return comment.replace(/\s+(\* )?/g, ' ').trim();
  }

  /** Without the fields that the package does not publish. */
  listFields(type: Type, except = ''): readonly Field[] {
    return this.checker
      .getPropertiesOfType(type)
      .filter((field) => field.name !== except && !isInternal(field))
      .map((field) => ({
        name: field.name + (field.flags & SymbolFlags.Optional ? '?' : ''),
        type: nameAddresses(this.format(this.typeOf(type, field.name)), field),
        comment: this.commentOn(type, field.name),
      }));
  }

  private format(type: Type): string {
    const { checker } = this;
    const alias = type.getAliasSymbol()?.name;
    if (alias === 'TrieMap' || alias === 'ByKey') return this.formatTrie(type);
    if (type.isTypeReference() && checker.isArrayType(type)) {
      const item = this.format(checker.getTypeArguments(type)[0]);
      return item.includes(' | ') && !item.endsWith('}') ? `(${item})[]` : `${item}[]`;
    }
    if (type.flags & TypeFlags.Union && !(type.flags & TypeFlags.Boolean)) return this.formatUnion(type);
    if (type.flags & (TypeFlags.Object | TypeFlags.Intersection)) return this.formatObject(type);
    return checker.typeToString(type).replaceAll('"', "'");
  }

  private formatUnion(type: Type): string {
    const parts = alternativesOf(type).filter(({ flags }) => !(flags & TypeFlags.Undefined));
    const objects = parts.filter(({ flags }) => flags & (TypeFlags.Object | TypeFlags.Intersection));
    if (objects.length > MAX_KINDS) return type.getAliasSymbol()?.name ?? '{ kind, … }';
    const texts = parts.map((each) => this.format(each)).sort((a, b) => Number(a === 'null') - Number(b === 'null'));
    return texts.join(' | ').replace('false | true', 'boolean');
  }

  private formatObject(type: Type): string {
    const { checker } = this;
    if (checker.getPropertiesOfType(type).length === 0) return checker.typeToString(type);
    const name = type.getAliasSymbol()?.name ?? type.getSymbol()?.name ?? '__type';
    if (['__type', 'Pick', 'Omit'].includes(name)) {
      const fields = this.listFields(type).map((field) => `${field.name}: ${field.type}`);
      return `{ ${fields.join(', ')} }`;
    }
    const isGeneric = checker.typeToString(type).includes('<');
    const [argument] = type.isTypeReference() ? checker.getTypeArguments(type) : type.getAliasTypeArguments();
    const text = isGeneric ? `${name}<${this.format(argument)}>` : name;
    // `mapOf` reads a table.
    if (name !== 'Table') this.named.set(text, type);
    return text;
  }

  /** Its alternatives are null, and intersections of a node with the mark of the key's type. */
  private formatTrie(trie: Type): string {
    const marked = required(alternativesOf(trie).find((each) => each.isIntersectionType()));
    const node = required(marked.isIntersectionType() ? marked.getTypes()[0] : undefined);
    const value = required(node.isTypeReference() ? this.checker.getTypeArguments(node)[0] : undefined);
    return `TrieMap<${this.format(this.typeOf(marked, '~key'))}, ${this.format(value)}>`;
  }
}

const isInternal = ({ valueDeclaration }: TypeSymbol) =>
  /@internal/.test(valueDeclaration?.resolve()?.getFullText() ?? '');

/** The compiler forgets an alias of `number`, and a reader must not take an address for an identifier. */
function nameAddresses(text: string, { valueDeclaration }: TypeSymbol): string {
  const written = (valueDeclaration?.resolve()?.getText() ?? '').replace(/^[^:]*:/, '');
  if (written.includes('TrieMap<Address')) return text.replace('number', 'Address');
  return /\bAddress\b/.test(written) && !/\b(number|\w+Id)\b/.test(written)
    ? text.replace(/\bnumber\b/g, 'Address')
    : text;
}
