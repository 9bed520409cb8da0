/** Completions at the cursor, and hover help for keys. */
import { parseDocument, stringify, visit } from 'yaml';
import { type CursorContext, cursorContextAt, declaredSystem, yamlPath } from './cursor.ts';
import { allowedKeys, findDescription, type Schema, schemasAt, suggestValues } from './schema.ts';

export interface Completions {
  readonly from: number;
  readonly to: number;
  readonly options: readonly CompletionOption[];
}

export interface CompletionOption {
  readonly kind: 'key' | 'value';
  readonly label: string;
  /** What is inserted; `#{}` is where the cursor goes, and a tab is one step of indentation. */
  readonly insert: string;
  readonly detail: string;
  readonly description: string;
}

export function completionsAt(text: string, cursor: number, schema: Schema): Completions | null {
  const context = cursorContextAt(text, cursor);
  if (context === null) return null;
  // An example is no completion of a value such as `5ms` or `n1`.
  const wantsValue = context.isValue && !/\d/.test(text.slice(context.from, cursor));
  const options = [...keyOptions(context, schema), ...(wantsValue ? valueOptions(context, schema) : [])];
  return { from: context.from, to: context.to, options };
}

function keyOptions({ system, path, siblings, hasColon }: CursorContext, schema: Schema): readonly CompletionOption[] {
  if (siblings === null) return [];
  return allowedKeys(schemasAt(schema, system, path), siblings).map((key) => {
    const schemas = schemasAt(schema, system, [...path, key]);
    const [standard] = suggestValues(schemas).filter(({ detail }) => detail === 'default');
    return {
      kind: 'key',
      label: key,
      insert: hasColon ? key : key + valueSnippet(schemas, path.length === 0),
      detail: standard === undefined ? '' : flow(standard.value),
      description: findDescription(schemas),
    };
  });
}

/** Top-level lists and maps use block style; nested ones use flow style. */
function valueSnippet(schemas: readonly Schema[], isTop: boolean): string {
  const types = new Set(schemas.flatMap(({ type = [] }) => type));
  const [isList, isMap] = [types.delete('array'), types.delete('object')];
  if (types.size > 0) return ': #{}';
  if (isList) return isTop ? ':\n\t- #{}' : ': [#{}]';
  if (isMap) return isTop ? ':\n\t#{}' : ': { #{} }';
  return ': #{}';
}

function valueOptions({ system, path, siblings }: CursorContext, schema: Schema): readonly CompletionOption[] {
  const schemas = schemasAt(schema, system, path);
  const options = suggestValues(schemas).map(({ value, detail, description }): CompletionOption => {
    const text = flow(value);
    return { kind: 'value', label: text, insert: text, detail, description };
  });
  const canBeMap = siblings === null && schemas.some(({ properties }) => properties !== undefined);
  return canBeMap ? [...options, MAP] : options;
}

const MAP: CompletionOption = { kind: 'value', label: '{ … }', insert: '{ #{} }', detail: 'settings', description: '' };

/** A value on one line. */
const flow = (value: unknown) => stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();

export interface Hover {
  readonly from: number;
  readonly to: number;
  readonly description: string;
}

/** Explains the key at an offset. */
export function hoverAt(text: string, offset: number, schema: Schema): Hover | null {
  const document = parseDocument(text, { prettyErrors: false });
  let found: Hover | null = null;
  visit(document, {
    Scalar(role, node, ancestors) {
      const [from, to] = node.range ?? [0, 0];
      if (role !== 'key' || offset < from || offset > to) return undefined;
      const path = yamlPath([...ancestors, node]);
      found = { from, to, description: findDescription(schemasAt(schema, declaredSystem(document), path)) };
      return visit.BREAK;
    },
  });
  return found;
}
