import { withoutCycles } from './cycles.ts';
import { escapeLine } from './escape.ts';

/** A plain value in YAML's flow style: easier to read and to wrap than JSON. */
export function formatFlow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatFlow).join(', ')}]`;
  if (typeof value === 'string') return /^[\w.-]+$/.test(value) ? value : escapeLine(JSON.stringify(value));
  if (typeof value !== 'object' || value === null) return escapeLine(String(value));
  const printable = '$bytes' in value ? formatPrintableBytes(String(value.$bytes)) : null;
  if (printable !== null) return printable;
  const entries = Object.entries(value).map(([key, entry]) => `${escapeLine(key)}: ${formatFlow(entry)}`);
  return `{${entries.join(', ')}}`;
}

/**
 * Like `formatFlow`, but truncated at the end of an entry, after at most `maxLength` characters.
 */
export function formatFlowWithin(value: unknown, maxLength: number): string {
  const text = formatFlow(value);
  if (text.length <= maxLength) return text;
  const end = text.lastIndexOf(', ', maxLength);
  return `${text.slice(0, end < 0 ? maxLength : end + 2)}…`;
}

/** JSON for the values of a user's code, in which a bigint is a text of digits, and a cycle is cut. */
export function toJson(value: unknown, indent?: number): string {
  try {
    return JSON.stringify(value, null, indent);
  } catch {
    // A replacer is several times slower, so only values that need it get one.
    const replace = (_key: string, part: unknown) => (typeof part === 'bigint' ? String(part) : part);
    return JSON.stringify(withoutCycles(value), replace, indent);
  }
}

const MAX_SHOWN_BYTES = 60;

/** The beginning of some bytes as text in quotes; null if it is not printable UTF-8. */
export function formatPrintableBytes(hex: string): string | null {
  const isCut = hex.length > 2 * MAX_SHOWN_BYTES;
  const bytes = Uint8Array.from(hex.slice(0, 2 * MAX_SHOWN_BYTES).match(/../g) ?? [], (pair) => Number(`0x${pair}`));
  const text = new TextDecoder().decode(bytes, { stream: isCut });
  if (text === '' || /[\p{C}\uFFFD]/u.test(text.replace(/[\n\r\t]/g, ''))) return null;
  return `'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"')}${isCut ? '…' : ''}'`;
}
