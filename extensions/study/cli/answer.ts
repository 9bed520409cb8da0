/** The answer of a study: what its settings did to the main measure in one sentence. */
import { maxOf, minOf } from '../../../sim/base/collections.ts';
import { LEDGER_METRICS } from '../../../sim/contract/ledger.ts';
import { listSome } from '../../../sim/files/reading.ts';
import { displayEstimate } from '../format.ts';
import type { Results } from '../results.ts';
import { adviseRepeat, type Change, findLargest, mergeVerdicts } from './changes.ts';
import { type Column, listChanges, type Summary, sortByWeight } from './summary.ts';

/** Of a longer sweep, the answer names both ends, the minimum and the maximum. */
const MAX_LEVELS = 5;
const MAX_OTHERS = 3;

/** Empty for a study that has only the shares of a distribution. */
export function stateAnswer(summary: Summary, results: Results): string {
  const { all, subjects } = summary;
  if (all.length === 0) return '';
  const [main] = subjects;
  const text =
    describeShares(summary, results) ??
    (main === undefined ? describeNoChange(all) : describeMain(main)) + describeReservation(summary, results);
  return `${results.missing().length > 0 ? 'Answer so far' : 'Answer'}: ${text}.`;
}

/**
 * What would mislead a reader of the main measure alone: results that got better or worse, or a
 * change elsewhere if it has none. May be empty. The table has all other changes.
 */
function describeReservation({ all, subjects: [main, ...others] }: Summary, { study }: Results): string {
  const hasChanged = (column: Column) => hasVerdict(column, 'change');
  const isFlat = main === undefined || (listChanges(main).length > 0 && !hasChanged(main));
  const changed = sortByWeight(all).filter((each) => each !== main && hasChanged(each));
  const other = changed.find(({ ratesResults }) => ratesResults) ?? (isFlat ? changed.at(0) : undefined);
  if (other !== undefined)
    return `${isFlat ? ', but' : ';'} ${other.name} changes${isFlat ? '' : ' too'} (${mergeVerdicts(listChanges(other))})`;
  if (!isFlat) return '';
  const unclear = study.repeat.atMost > 1 && others.find((each) => hasVerdict(each, 'unclear'));
  if (unclear) return `; a change in ${unclear.name} is unclear`;
  return study.distributions.length > 0 || study.cells[0].timesUs.length > 0 ? '; the curves may still differ' : '';
}

/** The ledger's shares add up, so they have one answer, unless the user has named a measure. */
function describeShares({ all }: Summary, { study }: Results): string | null {
  const [correct, wrong] = [LEDGER_METRICS.correct, LEDGER_METRICS.wrong].map((name) =>
    all.find((each) => each.name === name),
  );
  const isKnown = (column?: Column): column is Column =>
    column?.rows.every(({ estimate }) => estimate !== null) === true;
  if (study.named.length > 0 || study.cells.length < 2 || !isKnown(correct) || !isKnown(wrong)) return null;
  const [[least, most], [, worst]] = [correct, wrong].map((column) =>
    findExtremeRows(column).map((row) => describeCell(column, row)),
  );
  const isClear = [correct, wrong].some((column) => hasVerdict(column, 'change'));
  const ofWrong = wrong.rows.some(({ estimate }) => estimate?.max) ? `up to ${worst}` : 'none';
  return `from ${least} to ${most} of the requests are correct, and ${ofWrong} are wrong${isClear ? '' : ', but no difference is clear'}`;
}

/** The rows with the lowest and the highest value. */
function findExtremeRows({ rows, scale }: Column): readonly number[] {
  const values = rows.map(({ estimate }) => (estimate ? displayEstimate(estimate, scale).value : Number.NaN));
  const known = values.filter((value) => !Number.isNaN(value));
  return [values.indexOf(minOf(known)), values.lastIndexOf(maxOf(known))];
}

/** `48 % (nodes 8, gossip)`. A number says nothing without its factor. */
function describeCell({ rows, entries, scale, factors }: Column, row: number): string {
  const names = rows[row].levels.map(({ label, number }, factor) =>
    number === null ? label : `${factors[factor].name} ${label}`,
  );
  return `${formatQuantity(entries[row].value, scale.unit)} (${names.join(', ')})`;
}

const hasVerdict = (column: Column, verdict: Change['verdict']) =>
  listChanges(column).some((change) => change.verdict === verdict);

function describeNoChange(columns: readonly Column[]): string {
  const names = columns.filter((each) => hasVerdict(each, 'unclear')).map(({ name }) => name);
  if (names.length === 0) return 'all changes are negligible';
  return `these runs show no clear change, but cannot rule one out in ${listSome(names, MAX_OTHERS)}`;
}

/** How to decide the unclear changes of the main measure; may be empty. Other measures often have no effect to find. */
export function stateAdvice({ subjects: [main] }: Summary, results: Results): string {
  if (main === undefined || results.missing().length > 0) return '';
  const unclear = listChanges(main).filter(({ verdict }) => verdict === 'unclear');
  const repeat = adviseRepeat(unclear, maxOf(main.rows.map(({ result }) => result.needed)));
  if (repeat !== null) return `Try --repeat ${repeat} to decide the unclear changes in ${main.name}.`;
  const isCensored = unclear.some(({ before, after }) => before.estimate?.unended || after.estimate?.unended);
  return isCensored ? 'Runs ended before the event. A longer duration may decide what is unclear.' : '';
}

function describeMain(column: Column): string {
  const { rows, factors, scale } = column;
  const name = scale.isMedian ? `the median of ${column.name}` : column.name;
  if (rows.every(({ estimate }) => estimate === null)) return `${name} has no value`;
  if (rows.length === 1) return `${name} is ${describeRow(column, 0)}`;
  const varied = [...new Set(listChanges(column).map(({ factor }) => factor))].sort((a, b) => a - b);
  const extremes = findExtremeRows(column);
  if (varied.length > 1) {
    const hasCaveat = column.entries.some(({ caveat, marks }) => caveat !== '' || marks.length > 0);
    const caveat = hasCaveat ? '; see the caveats in the table' : '';
    // Levels such as systems have no order, so a change from the first one says little.
    const isUnordered = varied.some(
      (factor) => factors[factor].levels.filter(({ number }) => number === null).length > 2,
    );
    if (isUnordered && hasVerdict(column, 'change'))
      return `${name} ranges from ${extremes.map((row) => describeCell(column, row)).join(' to ')}${caveat}`;
    return `the change in ${column.name} is ${joinClauses(varied.map((factor) => describeFactor(column, factor)))}${caveat}`;
  }
  if (varied.length === 0 || factors.some(({ levels }) => levels.length === 0)) {
    const [from, to] = extremes.map((row) => describeRow(column, row, rows[row].result.cell.name));
    return `${name} ranges from ${from} to ${to}; sampled cells are not tested against noise`;
  }
  const [factor] = varied;
  const clauses = rows.flatMap(({ levels }, row) => {
    if (rows.length > MAX_LEVELS && ![0, rows.length - 1, ...extremes].includes(row)) return [];
    return describeRow(
      column,
      row,
      row === 0 ? `${factors[factor].name} ${levels[factor].label}` : levels[factor].label,
    );
  });
  return `${name} is ${joinClauses(clauses)}`;
}

/** `2.39 hops with 32 (+81%)`. A single cell has no level, and shows its interval. */
function describeRow({ rows, entries, scale }: Column, row: number, level?: string): string {
  const { value, interval, caveat, marks, changes } = entries[row];
  const number = rows[row].estimate === null ? 'unknown' : formatQuantity(value, scale.unit);
  const remarks = [
    level === undefined && interval,
    caveat,
    ...changes.map(({ text, verdict, paired, isEqual }) => {
      if (verdict === 'unclear' && isEqual) return 'equal so far, but unclear';
      return scale.isMedian && verdict === 'change' && paired ? `mean ${text}` : text;
    }),
    marks.length > 0 && 'see the warning',
  ].filter(Boolean);
  return `${number}${level === undefined ? '' : ` with ${level}`}${remarks.length > 0 ? ` (${remarks.join(', ')})` : ''}`;
}

const formatQuantity = (value: string, unit: string) =>
  value === 'never' ? '"never"' : `${value} ${unit === 'count' ? '' : unit}`.trim();

/** The largest change by a factor, and the one between the same two levels that is least like it. */
function describeFactor(column: Column, factor: number): string {
  const { name } = column.factors[factor];
  const changes = listChanges(column).filter((change) => change.factor === factor);
  const largest = findLargest(changes);
  if (largest.verdict !== 'change')
    return `${changes.some(({ verdict }) => verdict === 'unclear') ? 'unclear' : 'negligible'} for ${name}`;
  const sign = Math.sign(largest.size);
  const other = changes
    .filter((each) => each !== largest && each.after.levels[factor] === largest.after.levels[factor])
    .sort((a, b) => sign * (a.size - b.size))
    .at(0);
  const nameOthers = ({ after }: Change) =>
    after.levels
      .map(({ label }, index) => `${column.factors[index].name} ${label}`)
      .toSpliced(factor, 1)
      .join(', ');
  const [from, to] = [largest.before, largest.after].map(({ levels }) => levels[factor].label);
  const contrast = other === undefined ? '' : ` (${other.text} with ${nameOthers(other)})`;
  return `${largest.text} from ${name} ${from} to ${to} with ${nameOthers(largest)}${contrast}`;
}

const joinClauses = (clauses: readonly string[]) => `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`;
