/** Reads our JSON Schema: which keys and values are allowed at a path of a scenario. */
import type { Path } from './cursor.ts';

export interface Schema {
  readonly $ref?: string;
  readonly description?: string;
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
  readonly maxProperties?: number;
  readonly items?: Schema | readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly default?: unknown;
  readonly examples?: readonly unknown[];
  readonly definitions?: Readonly<Record<string, Schema>>;
}

/** The schemas of the value at a path: each of them may describe it. */
export function schemasAt(root: Schema, system: unknown, path: Path): readonly Schema[] {
  const { definitions = {} } = root;
  const top = definitions[String(system)] ?? root;
  return path.reduce(
    (schemas: readonly Schema[], step) => schemas.flatMap((each) => childSchemas(each, step)).flatMap(parts),
    parts(top),
  );

  /** The schema itself, and those that it refers to. */
  function parts(schema: Schema): readonly Schema[] {
    const { $ref, allOf = [], anyOf = [], oneOf = [] } = schema;
    const named = $ref === undefined ? [] : [definitions[$ref.replace('#/definitions/', '')] ?? {}];
    return [schema, ...[...named, ...allOf, ...anyOf, ...oneOf].flatMap(parts)];
  }
}

function childSchemas({ properties, additionalProperties, items }: Schema, step: string | number): readonly Schema[] {
  const isTuple = Array.isArray(items);
  const child =
    typeof step === 'number' ? (isTuple ? items[step] : items) : (properties?.[step] ?? additionalProperties);
  return typeof child === 'object' ? [child] : [];
}

export function findDescription(schemas: readonly Schema[]): string {
  return schemas.find(({ description }) => description !== undefined)?.description ?? '';
}

/** The keys that may be added to a map with these entries. */
export function allowedKeys(schemas: readonly Schema[], siblings: ReadonlyMap<string, unknown>): readonly string[] {
  const fitting = schemas.filter((schema) => fits(schema, siblings));
  const keys = fitting.flatMap(({ properties = {} }) => Object.keys(properties));
  const excluded = schemas.flatMap(({ oneOf = [] }) => excludedKeys(oneOf, siblings));
  return [...new Set(keys)].filter((key) => !siblings.has(key) && !excluded.includes(key));
}

function fits({ properties = {}, maxProperties = Infinity }: Schema, siblings: ReadonlyMap<string, unknown>): boolean {
  if (siblings.size >= maxProperties) return false;
  return [...siblings].every(([key, value]) => {
    const wanted = properties[key]?.const;
    return key in properties && (wanted === undefined || wanted === value);
  });
}

/** An action is one of `crash`, `join`, …: after the first, the others cannot follow. */
function excludedKeys(oneOf: readonly Schema[], siblings: ReadonlyMap<string, unknown>): readonly string[] {
  const names = oneOf.filter(({ type }) => type === undefined).flatMap(({ required = [] }) => required);
  return names.some((name) => siblings.has(name)) ? names : [];
}

export interface Value {
  readonly value: unknown;
  readonly detail: string;
  readonly description: string;
}

/** The values that the schemas name: the default first, then all others, without empty maps and lists. */
export function suggestValues(schemas: readonly Schema[]): readonly Value[] {
  const values = schemas.flatMap((schema) => [
    ...('default' in schema ? [{ value: schema.default, detail: 'default', description: '' }] : []),
    ...[...(schema.enum ?? []), ...('const' in schema ? [schema.const] : [])].map((value) => toValue(value, schema)),
    ...(schema.type === 'boolean' ? [true, false].map((value) => toValue(value, {})) : []),
    ...(schema.examples ?? []).map((value) => ({ value, detail: 'example', description: '' })),
  ]);
  const texts = values.map(({ value }) => JSON.stringify(value));
  return values.filter((_, at) => texts.indexOf(texts[at]) === at && !['{}', '[]'].includes(texts[at]));
}

const toValue = (value: unknown, { description = '' }: Schema): Value => ({ value, detail: '', description });
