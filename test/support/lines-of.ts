/** Any data as lines that a person can read and compare. */

/** Longer lists of numbers lose their end. */
const MOST_NUMBERS = 12;

/** A line for each item or field. */
export function linesOf(name: string, value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null || isNumbers(value)) return [`${name}: ${inLine(value)}`];
  const fields = Array.isArray(value)
    ? value.map((item) => `- ${inLine(item)}`)
    : Object.entries(value).flatMap(([key, field]) => linesOf(key, field));
  return [`${name}:`, ...fields.map((line) => `  ${line}`)];
}

export function inLine(value: unknown): string {
  if (typeof value === 'string') return value;
  if (isNumbers(value) && value.length > MOST_NUMBERS)
    return `${inLine(value.slice(0, MOST_NUMBERS))} and ${value.length - MOST_NUMBERS} more`;
  if (Array.isArray(value)) return `[${value.map(inLine).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return fields.length === 0 ? '{}' : `{ ${fields.map(([key, field]) => `${key}: ${inLine(field)}`).join(', ')} }`;
}

function isNumbers(value: unknown): value is readonly number[] {
  return Array.isArray(value) && value.length > 0 && value.every((item) => typeof item === 'number' || item === null);
}
