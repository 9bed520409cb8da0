/** Tells a study from a scenario, also in JSON, and in a file with syntax errors. */
import { isMap, isScalar } from 'yaml';
import { parseYaml } from './syntax/document.ts';

/** The question of a study; null for a scenario. */
export function findStudyQuestion(text: string): string | null {
  return findTopLevelValue(text, 'study');
}

export function isScenarioText(text: string): boolean {
  return findStudyQuestion(text) === null && findTopLevelValue(text, 'system') !== null;
}

/** Null without that key; empty if its value is not a scalar. */
function findTopLevelValue(text: string, key: string): string | null {
  // Most files need not be parsed.
  if (!new RegExp(`${key}["']?\\s*:`).test(text)) return null;
  const root = parseYaml(text).contents;
  const value = isMap(root) ? root.get(key, true) : undefined;
  if (value !== undefined) return isScalar(value) ? String(value.value ?? '').trim() : '';
  // A syntax error may hide the key from the parser.
  return new RegExp(`^${key}: *(.+)$`, 'm').exec(text)?.[1] ?? null;
}
