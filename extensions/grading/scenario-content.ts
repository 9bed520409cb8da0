import { parseDocument } from 'yaml';
import { parseYaml } from '../../sim/scenario/syntax/document.ts';

/**
 * What a scenario says, without its comments and layout: two texts with the same content give the
 * same run. The order of keys counts. A text that is not valid YAML is its own content.
 */
export function scenarioContent(text: string): string {
  try {
    if (parseYaml(text).errors.length > 0) return text;
    const values = [parseDocument(text, { intAsBigInt: true, uniqueKeys: false }).toJS({ mapAsMap: true })];
    return JSON.stringify(values, (_, value: unknown) => {
      if (value instanceof Map) return { entries: [...value] };
      // JSON has no big integers and no infinity.
      return typeof value === 'bigint' || typeof value === 'number' ? { number: String(value) } : value;
    });
  } catch {
    return text;
  }
}
