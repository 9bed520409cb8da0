/** Reads a schema: which keys it allows at a path, and what it says about them. */
import { z } from 'zod';
import { childOf, type Path, rawValueAt, type Tree, treeAt } from '../syntax/tree.ts';

export type Schema = z.core.$ZodType;

/** A key of a map, with the schema of its value. */
export type Field = readonly [key: string, schema: Schema];

/** The keys that a schema allows, in any option that is a map. */
export function fieldsOf(schema: Schema, tree?: Tree): readonly Field[] {
  return unwrapSchema(schema, tree).flatMap((option) =>
    option instanceof z.core.$ZodObject ? Object.entries(option._zod.def.shape) : [],
  );
}

export function fieldsAt(schema: Schema, root: Tree, path: Path): readonly Field[] {
  return schemasAt(schema, root, path).flatMap((each) => fieldsOf(each, treeAt(root, path)));
}

/** The schemas of the value at a path: one for each option that has the path. */
export function schemasAt(schema: Schema, tree: Tree | undefined, [key, ...rest]: Path): readonly Schema[] {
  if (key === undefined) return [schema];
  return unwrapSchema(schema, tree).flatMap((option) => {
    const child = childSchema(option, key);
    return child === undefined ? [] : schemasAt(child, tree && childOf(tree, key), rest);
  });
}

function childSchema(schema: Schema, key: PropertyKey): Schema | undefined {
  if (schema instanceof z.core.$ZodObject) {
    const { shape } = schema._zod.def;
    return Object.hasOwn(shape, key) ? shape[String(key)] : undefined;
  }
  if (schema instanceof z.core.$ZodRecord) return schema._zod.def.valueType;
  if (typeof key !== 'number') return undefined;
  if (schema instanceof z.core.$ZodArray) return schema._zod.def.element;
  return schema instanceof z.core.$ZodTuple ? schema._zod.def.items[key] : undefined;
}

/** The schemas that apply to a value, without wrappers and unions. */
export function unwrapSchema(schema: Schema, tree?: Tree): readonly Schema[] {
  if (schema instanceof z.core.$ZodDiscriminatedUnion) {
    const { discriminator, options } = schema._zod.def;
    const chosen = (tree && rawValueAt(tree, [discriminator])) as z.core.util.Primitive;
    const matching = options.filter((option) => option._zod.propValues?.[discriminator]?.has(chosen));
    return matching.length === 0 ? options : matching;
  }
  if (schema instanceof z.core.$ZodUnion)
    return schema._zod.def.options.flatMap((option) => unwrapSchema(option, tree));
  const inner = innerSchema(schema);
  return inner === undefined ? [schema] : unwrapSchema(inner, tree);
}

function innerSchema(schema: Schema): Schema | undefined {
  if (!(schema instanceof z.core.$ZodPipe)) return (schema._zod.def as { readonly innerType?: Schema }).innerType;
  const { in: first, out } = schema._zod.def;
  return first instanceof z.core.$ZodTransform ? out : first;
}

/** The description of a schema or of what it wraps; '' if there is none. */
export function descriptionOf(schema: Schema): string {
  const inner = innerSchema(schema);
  return z.globalRegistry.get(schema)?.description ?? (inner === undefined ? '' : descriptionOf(inner));
}

export function accepts(schema: Schema, value: unknown): boolean {
  return z.safeParse(schema, value).success;
}
