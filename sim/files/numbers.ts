/** Numbers in cells: with a decimal point or comma, with groups of digits, and with a unit. */
import type { DelayOptions } from './options.ts';
import { type Row, refuse } from './reading.ts';
import type { Separator } from './separator.ts';
import { parseUnit, UNIT_PATTERN, type Unit } from './units.ts';

/** As R, pandas, spreadsheets and databases write a missing value. */
export function isMissing(cell: string): boolean {
  return /^(|[-\u2013\u2014]+|[?.]|na|#?n\/a|<na>|nan|nat|null|none|nil|\\N)$/i.test(cell);
}

const PLAIN = '(?:\\d+(?:[.,]\\d*)?|[.,]\\d+)(?:e[+-]?\\d+)?';
/** Three groups after points would be an IP address. */
const GROUPED =
  "[1-9]\\d{0,2}(?:(?:,\\d{3})+(?:\\.\\d+)?|(?:\\.\\d{3}){1,2}(?:,\\d+)?|(?:[\\s'\u2019]\\d{3})+(?:[.,]\\d+)?)";
const QUANTITY = new RegExp(`^([+\u2212-]?)(${PLAIN}|${GROUPED})\\s?(${UNIT_PATTERN})?$`, 'i');

export function isNumber(cell = ''): boolean {
  return QUANTITY.test(cell);
}

/** Neither a number nor a missing value. */
export function isWord(cell = ''): boolean {
  return !isNumber(cell) && !isMissing(cell);
}

/** Enough to compare cells, before their form is known. 0 for a cell without a number. */
export function estimate(cell = ''): number {
  return Number.parseFloat(cell.replace(',', '.')) || 0;
}

export interface Quantity {
  readonly value: number;
  /** If the cell has one. */
  readonly unit: Unit | undefined;
}

type Mark = '.' | ',';

/** Parses the numbers of one file, in which `1,234` has one meaning. */
export class NumberParser {
  private readonly allCells: () => readonly string[];
  private readonly separator: Separator;
  private readonly decimal: Mark | undefined;
  /** For each mark, whether it is the decimal separator in a cell such as `1,234`. */
  private readonly isDecimal = new Map<Mark, boolean>();

  /** @param allCells the cells with values, which are searched only if one is ambiguous. */
  constructor(allCells: () => readonly string[], separator: Separator, decimal: DelayOptions['decimal']) {
    this.allCells = allCells;
    this.separator = separator;
    this.decimal = decimal && (decimal === 'point' ? '.' : ',');
  }

  /** @returns null if the cell has no number. */
  parse(row: Row, cell: number): Quantity | null {
    const text = row.cells[cell] ?? '';
    if (/^\d+$/.test(text)) return { value: Number(text), unit: undefined };
    const [, sign, digits, unit] = QUANTITY.exec(text) ?? [];
    if (digits === undefined) return null;
    const mark = AMBIGUOUS.test(digits) ? this.decide(digits.at(-4) as Mark, row, cell) : decimalMarkOf(digits);
    const plain = digits.replace(/[.,\s'\u2019]/g, (each) => (each === mark ? '.' : ''));
    return {
      value: sign === '' || sign === '+' ? Number(plain) : -Number(plain),
      unit: unit ? parseUnit(unit) : undefined,
    };
  }

  /** @returns the mark if it is the decimal separator, and null if it groups thousands. */
  private decide(mark: Mark, row: Row, cell: number): Mark | null {
    const isDecimal =
      this.decimal === undefined ? (this.isDecimal.get(mark) ?? this.infer(mark)) : mark === this.decimal;
    if (isDecimal === null) {
      const expected = 'a number that shows whether these are decimals or thousands';
      refuse({ row, cell, expected, setting: '`decimal: point` or `decimal: comma`' });
    }
    this.isDecimal.set(mark, isDecimal);
    return isDecimal ? mark : null;
  }

  /** Other numbers decide, such as `48,2`. Without them, the separator of the cells may. */
  private infer(mark: Mark): boolean | null {
    const marks = new Set<Mark | null>();
    let hasIntegers = false;
    for (const cell of this.allCells()) {
      const [, sign, digits = '0'] = QUANTITY.exec(cell) ?? [];
      if (!AMBIGUOUS.test(digits)) marks.add(decimalMarkOf(digits));
      hasIntegers ||= sign === '' && /^[1-9]\d*$/.test(digits);
    }
    if (marks.has('.') !== marks.has(',')) return marks.has(mark);
    if (mark === (this.separator === ';' ? ',' : '.')) return true;
    return marks.has('.') || hasIntegers || mark === this.separator ? null : true;
  }
}

const AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}$/;

/** The last mark, unless it is there twice. */
function decimalMarkOf(digits: string): Mark | null {
  const at = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
  return at >= 0 && digits.indexOf(digits[at]) === at ? (digits[at] as Mark) : null;
}
