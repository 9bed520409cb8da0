/**
 * Some parts of a property were written for its `check`, and are wrong for any other. A copy such as
 * `{ ...property, check: mine }` inherits them, and would skip `mine` or let the old check decide.
 */
import { unguard } from './boundary/hook.ts';

const PARTS = ['touchedBy', 'touchedByJudge', 'checkFully'] as const;

type Parts = { readonly [Key in 'check' | (typeof PARTS)[number]]?: unknown };

/** A spread copies the mark. The user's module may have another copy of Peerscope, so the key is a global symbol. */
const DEFINED = Symbol.for('peerscope.property');

const isSame = (one: unknown, other: unknown) => unguard(one) === unguard(other);
const definitionOf = (property: Parts) => (property as { [DEFINED]?: Parts })[DEFINED];

/** Records that the property's parts belong to its present check. */
export function bindPartsToCheck<Property extends Parts>(property: Property): Property {
  if (PARTS.every((key) => property[key] === undefined)) return property;
  const defined = definitionOf(property);
  if (defined !== undefined && (['check', ...PARTS] as const).every((key) => isSame(defined[key], property[key])))
    return property;
  return { ...property, [DEFINED]: { ...property, [DEFINED]: undefined } };
}

/**
 * The property without the parts that were written for another check.
 * @param siblings the properties beside it. If two new ones with different checks have the same
 * `touchedBy`, either may be a copy of the other, so it counts for neither.
 */
export function dropInheritedParts<Property extends Parts>(property: Property, siblings: readonly Parts[] = []) {
  const defined = definitionOf(property);
  const isInherited = (key: keyof Parts) => {
    const hasSamePart = (other: Parts) => isSame(other[key], property[key]) && !isSame(other.check, property.check);
    if (defined !== undefined) return hasSamePart(defined);
    return key === 'touchedBy' && siblings.some(hasSamePart);
  };
  const inherited: readonly string[] = PARTS.filter((key) => property[key] !== undefined && isInherited(key));
  if (inherited.length === 0) return property;
  return Object.fromEntries(Object.entries(property).filter(([key]) => !inherited.includes(key))) as Property;
}
