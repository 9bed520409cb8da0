/** Parses the YAML of a recording or a draft to plain data, which `read.ts` then validates. */
import { type Document, isScalar, visit, type YAMLError, YAMLParseError } from 'yaml';
import type { SourceLocation } from '../scenario/plan.ts';
import { findSyntaxCause } from '../scenario/syntax/cause.ts';
import { createLocator, parseYaml } from '../scenario/syntax/document.ts';
import { isProseKey } from '../scenario/syntax/prose.ts';

export type ParsedContent =
  { readonly content: unknown } | { readonly what: string; readonly location: SourceLocation };

export function parseContent(text: string): ParsedContent {
  const document = parseYaml(text);
  const error = document.errors.at(0) ?? findAlias(document);
  if (error !== undefined) {
    const { what, offset } = findSyntaxCause(text, error) ?? { what: error.message, offset: error.pos[0] };
    return { what, location: createLocator(text)(offset) };
  }
  visit(document, {
    Pair(_, { key, value }) {
      // As a number, the title `1.10` would lose its last digit.
      const isProse = isScalar(key) && isProseKey(key.value) && isScalar(value);
      if (isProse && ['number', 'boolean'].includes(typeof value.value)) value.value = value.source;
    },
  });
  return { content: document.toJS() };
}

/** A few aliases can stand for millions of values. */
function findAlias(document: Document): YAMLError | undefined {
  let found: YAMLError | undefined;
  visit(document, {
    Alias(_, { range }) {
      const [start = 0] = range ?? [];
      found ??= new YAMLParseError([start, start], 'BAD_ALIAS', 'a recording cannot have an alias');
    },
  });
  return found;
}
