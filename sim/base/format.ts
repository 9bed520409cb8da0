/** Formats numbers for people, without a locale, so that the text is the same on every platform. */
import { formatDuration, SECOND } from './time.ts';

/** `12,345`, `3.142`, `0.00012`: whole numbers in full, others with `digits` significant digits. */
export function formatNumber(value: number, digits = 4): string {
  if (!Number.isFinite(value)) return String(value);
  if (Number.isInteger(value)) return Math.abs(value) < 1e15 ? groupThousands(String(value)) : String(value);
  const whole = String(Math.trunc(Math.abs(value))).length;
  const decimals = Math.abs(value) < 1 ? digits : Math.max(0, digits - whole);
  const text = Math.abs(value) < 1 ? Number(value.toPrecision(digits)).toString() : value.toFixed(decimals);
  return text.includes('e') ? text : groupThousands(trimZeros(text));
}

/** `99.7%`, with more decimals if it would otherwise be rounded to `100%` or `0%`. */
export function formatShare(ratio: number, decimals = 3): string {
  const percent = ratio * 100;
  if (Math.abs(percent) < 1e-4) return `${formatNumber(percent, 2)}%`;
  const text = trimZeros(percent.toFixed(decimals));
  if ((text === '100' && ratio < 1) || Number(text) === 0) {
    return decimals < 12 ? formatShare(ratio, decimals + 2) : `${percent}%`;
  }
  return `${groupThousands(text)}%`;
}

/** A value with its unit: `us` as a duration, `ratio` in percent, `1/s` as a rate. */
export function formatValue(value: number, unit: string, digits = 4): string {
  switch (unit) {
    case 'us':
      // Fractions of a microsecond are shown only for very short durations.
      return formatDuration(Math.abs(value) < 1000 ? value : Math.round(value));
    case 'ratio':
      return formatShare(value);
    case '':
    case 'count':
      return formatNumber(value, digits);
    default:
      return unit.startsWith('1/')
        ? `${formatNumber(value, digits)}${unit.slice(1)}`
        : `${formatNumber(value, digits)} ${value === 1 ? singularOf(unit) : unit}`;
  }
}

function singularOf(unit: string): string {
  return unit.replace(/(?<=[a-z]{2})ies$/, 'y').replace(/(?<=ch)es$|(?<=[a-z]{2}[^s])s$/, '');
}

/** An exact virtual time for an option: `12.000001s`. */
export function exactSeconds(us: number): string {
  const fraction = String(us % SECOND).padStart(6, '0');
  return `${Math.floor(us / SECOND)}${us % SECOND === 0 ? '' : `.${fraction.replace(/0+$/, '')}`}s`;
}

/** A number with its noun: `1 lookup`, `2 lookups`. */
export function counted(count: number, singular: string, plural = `${singular}s`): string {
  return `${formatNumber(count)} ${count === 1 ? singular : plural}`;
}

function groupThousands(text: string): string {
  const [whole, fraction] = text.split('.');
  const separated = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return fraction === undefined ? separated : `${separated}.${fraction}`;
}

function trimZeros(text: string): string {
  return text.includes('.') ? text.replace(/\.?0+$/, '') : text;
}

/** `a, b and c`. */
export function joinWithAnd(phrases: readonly string[]): string {
  return phrases.length < 2 ? phrases.join() : `${phrases.slice(0, -1).join(', ')} and ${phrases.at(-1)}`;
}

/** The text with its first letter in upper case. */
export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

interface Titled {
  readonly title: string;
  readonly file: string;
}

/** A scenario without a title has the end of its file's path instead, and a path keeps its case. */
export function formatTitle({ title, file }: Titled): string {
  return file.endsWith(title) ? title : capitalize(title);
}

/** The title without the full stop that it has if it comes from the head of the file. */
export function headline(scenario: Titled): string {
  return formatTitle(scenario).replace(/\.$/, '');
}

export function formatBandwidth(bitsPerSecond: number): string {
  if (bitsPerSecond >= 1e6) return `${bitsPerSecond / 1e6}Mbit/s`;
  return bitsPerSecond >= 1e3 ? `${bitsPerSecond / 1e3}kbit/s` : `${bitsPerSecond}bit/s`;
}
