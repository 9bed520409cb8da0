/** Units in data files: behind a number, in the name of a column, or in a title. */
import { wordsOf } from './names.ts';
import { type Row, refuse } from './reading.ts';

/** Light needs 5 us for a kilometre of fibre. */
export const UNITS_US = { ns: 0.001, us: 1, ms: 1e3, s: 1e6, min: 6e7, h: 3.6e9, d: 8.64e10, km: 5 };

export type Unit = keyof typeof UNITS_US;

const SPELLINGS: Readonly<Record<Unit, string>> = {
  ns: 'ns|nsecs?|nanos(?:econds?)?',
  us: '[u\u00b5\u03bc]s(?:ecs?)?|micros(?:econds?)?',
  ms: 'ms|msecs?|millis(?:econds?)?',
  s: 's|secs?|seconds?',
  min: 'mins?|minutes?',
  h: 'h|hours?',
  d: 'd|days?',
  km: 'km|kilomet(?:re|er)s?',
};

/** The source of a regular expression for all spellings. */
export const UNIT_PATTERN = Object.values(SPELLINGS).join('|');

const PATTERNS = Object.entries(SPELLINGS).map(
  ([unit, all]) => [unit as Unit, new RegExp(`^(?:${all})$`, 'i')] as const,
);

export function parseUnit(word: string): Unit | undefined {
  return PATTERNS.find(([, pattern]) => pattern.test(word))?.[0];
}

/** `delay (us)`, `delay [us]`, `delay_us`, `delayUs` or `us`. */
function unitInName(name: string, allowed: readonly Unit[]): Unit | undefined {
  const [, inBrackets = ''] = /(?:^|\/)[^([/]*[([]([^/]*)[)\]]/.exec(name) ?? [];
  const words = [...wordsOf(inBrackets), ...wordsOf(name).slice(-1)];
  return words.map(parseUnit).find((unit) => unit !== undefined && allowed.includes(unit));
}

/** Where the unit of a column may be stated. */
export interface UnitSources {
  readonly allowed: readonly Unit[];
  /** The name of the column, and its place. */
  readonly name: string;
  readonly header: Row | undefined;
  readonly cell: number;
  /** Titles and comments, from the first line. */
  readonly above: readonly string[];
  readonly setting: Unit | undefined;
  readonly byDefault: Unit;
}

/** The unit that the file or the scenario states; undefined if neither does. */
export function findUnit(sources: UnitSources): Unit | undefined {
  const { allowed, name, header, cell, setting } = sources;
  const named = unitInName(name, allowed);
  const place = { row: header, cell, found: `"${name}"` };
  if (named !== undefined && setting !== undefined && named !== setting)
    refuse({ ...place, expected: `${setting}, as the scenario says`, setting: `\`unit: ${named}\`` });
  if (named === undefined && setting === undefined && OTHER_UNIT.test(name))
    refuse({ ...place, expected: `one of the units ${allowed.join(', ')}`, setting: '`unit`' });
  return named ?? setting ?? unitAbove(sources);
}

const OTHER_UNIT = /[([_]\s*(m|mi|miles|met(re|er)s|%|hops|ticks|\w*(bps|\/s))\s*([)\]]|$)/i;

/** `Delays (us)`, `# unit: us` or `# us`. */
const STATED = new RegExp(`(?:\\s[([]|\\b[Uu]nits?[:=] ?|^\\W*)(${UNIT_PATTERN})(?:[)\\]]|\\W*$)`, 'g');
/** In a sentence the unit may belong to something else. */
const MENTIONED = new RegExp(`\\bin (${UNIT_PATTERN})(?![\\w-])`, 'g');

function unitAbove({ above, allowed, byDefault }: UnitSources): Unit | undefined {
  const find = (pattern: RegExp) =>
    above.flatMap((text, index) =>
      Array.from(text.matchAll(pattern), ([, word]) => parseUnit(word) as Unit)
        .filter((unit) => allowed.includes(unit))
        .map((unit) => ({ unit, row: { line: index + 1, text, cells: [] } })),
    );
  const stated = find(STATED);
  if (stated.length > 0 && stated.every(({ unit }) => unit === stated[0].unit)) return stated[0].unit;
  const all = [...stated, ...find(MENTIONED)];
  if (all.length === 0 || all.some(({ unit }) => unit === byDefault)) return undefined;
  const [{ unit, row }] = all;
  const setting = `\`unit: ${unit}\` or \`unit: ${byDefault}\``;
  return refuse({ row, found: `a text that mentions ${unit}`, expected: 'a unit that is certain', setting });
}
