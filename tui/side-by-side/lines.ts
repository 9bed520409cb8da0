/** The board of several runs as lines of text, for the dashboard and for the table that the command prints. */
import type { Board } from '../../player/side-by-side/board.ts';
import { formatLatency, formatMessages, formatPercent, formatTime } from '../../player/side-by-side/format.ts';
import { type Mark, markCell } from '../../player/side-by-side/marks.ts';
import type { BoardRow, Strip } from '../../player/side-by-side/rows.ts';
import { maxOf } from '../../sim/base/collections.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/base/time.ts';
import { CLASS_NAMES, ENDED_CLASSES } from '../../sim/report/requests.ts';
import { type Line, muted, plain, strong, styled, warn, wrapSpans } from '../screen/spans.ts';
import { ACCENT, BAD, bold, GOOD, inverted, MUTED, type Span, STRONG } from '../screen/style.ts';
import { clipAmong, pad, widthOf, wrapWithin } from '../screen/width.ts';

/** A label, with the cursor before it. Longer ones are cut. */
const LABEL_COLUMNS = { least: 10, most: 22 };
const SIDE_COLUMNS = 7;
/** Red and blue: the colour of warnings is too near to red. */
const STYLES = { correct: GOOD, wrong: bold(BAD), noResult: bold(ACCENT) };
const WIDTHS = { correct: 8, wrong: 6, noResult: 10, total: 6 };
const SHARE_COLUMNS = Object.values(WIDTHS).reduce((a, b) => a + b);
/** A narrow terminal has no room for it beside the shares. */
const formatPrice = (columns: number, latency = '', messages = '') =>
  columns < 76 ? '' : pad(latency, 8, 'right') + pad(messages, 7, 'right');
/** From this share on, the ring of "no result" is a capital. */
const MANY = 1 / 3;

function measureLabels(runs: readonly Pick<BoardRow, 'label'>[]): number {
  return Math.min(
    LABEL_COLUMNS.most,
    Math.max(LABEL_COLUMNS.least, 2 + maxOf(runs.map(({ label }) => widthOf(label)))),
  );
}

/** How many cells a strip may have, with its borders. */
export function countCells(runs: readonly Pick<BoardRow, 'label'>[], columns: number): number {
  return Math.max(8, columns - measureLabels(runs) - SIDE_COLUMNS - formatPrice(columns).length - SHARE_COLUMNS);
}

export class BoardLines {
  private readonly board: Board;
  private readonly columns: number;
  private readonly labelColumns: number;
  /** Up to the strips. */
  private readonly indent: number;
  private readonly stripColumns: number;

  constructor(board: Board, columns: number) {
    this.board = board;
    this.columns = columns;
    this.labelColumns = measureLabels(board.rows);
    this.stripColumns = board.phases.reduce((sum, { cells }) => sum + cells + 1, -1);
    this.indent = this.labelColumns + SIDE_COLUMNS;
  }

  /** What has happened, whether the comparison is fair, and the heads of the columns. */
  drawHead(leastSentenceRows = 0): readonly Line[] {
    const { faults, terms, conditions, isFair, phases, period, isJudged } = this.board;
    const sentences = (texts: readonly string[], paint: (text: string) => Span) =>
      selectFacts(texts, this.columns - 1, Infinity).map((line) => [plain(' '), paint(line)]);
    const heads = ENDED_CLASSES.map((name) =>
      styled(pad(name === 'correct' && !isJudged ? 'done' : CLASS_NAMES[name], WIDTHS[name], 'right'), STYLES[name]),
    );
    const margin = (text: string) => muted(pad(widthOf(text) < this.indent ? ` ${text}` : '', this.indent));
    const said = [
      ...sentences(faults, strong),
      ...sentences(terms, muted),
      ...sentences(conditions, isFair ? muted : warn),
    ];
    return [
      ...said,
      ...Array<Line>(Math.max(0, leastSentenceRows - said.length)).fill([]),
      [
        margin(`1 mark = ${formatDuration(phases[0].cellUs)}`),
        muted(
          this.drawLabels(phases.map(({ fromUs }) => formatTime(fromUs))) +
            formatPrice(this.columns, 'latency', 'msgs/'),
        ),
        plain(pad(period, SHARE_COLUMNS, 'right')),
      ],
      [
        margin('run'),
        muted(this.drawLabels(phases.map(({ name }) => name)) + formatPrice(this.columns, 'if OK', 'peer/s')),
        ...heads,
        muted(pad('total', WIDTHS.total, 'right')),
      ],
    ];
  }

  /** Each at the start of its phase. All but the first may reach into the next phase, which then has none. */
  private drawLabels(labels: readonly string[]): string {
    let [text, start] = ['', 0];
    for (const [index, { cells }] of this.board.phases.entries()) {
      const room = index === 0 ? cells : this.stripColumns - start;
      if ((index === 0 || text.length < start) && labels[index].length <= room)
        text = text.padEnd(start) + labels[index];
      start += cells + 1;
    }
    return text.padEnd(this.stripColumns);
  }

  /** @param rows the most that it may take. It takes at least one for each strip. */
  drawRow(row: BoardRow, isSelected: boolean, rows = Infinity): readonly Line[] {
    const { labelColumns } = this;
    const labels = this.board.rows.map((each) => each.label);
    const name = clipAmong(row.label, labels, labelColumns - 1);
    const label = [
      strong(isSelected ? '▸' : ' '),
      styled(pad(name, labelColumns - 1), isSelected ? inverted(STRONG) : STRONG),
    ];
    const price = formatPrice(this.columns, formatLatency(row.latencyUs), formatMessages(row.messages));
    const strips = row.strips.map((strip, index) =>
      index === 0
        ? [...label, ...this.drawStrip(strip, price)]
        : [plain(' '.repeat(labelColumns)), ...this.drawStrip(strip, formatPrice(this.columns))],
    );
    const below = selectFacts([...row.own, ...row.cause], this.columns - 3, rows - strips.length);
    return [...strips, ...below.map((text) => [plain(`   ${text}`)])];
  }

  private drawStrip({ side, cells, counts }: Strip, price: string): Line {
    const shares = ENDED_CLASSES.map((name) =>
      styled(
        pad(formatPercent(counts[name], counts.total), WIDTHS[name], 'right'),
        counts[name] > 0 ? STYLES[name] : MUTED,
      ),
    );
    return [
      plain(pad(side, SIDE_COLUMNS)),
      ...cells.flatMap((phase, index) => [
        ...(index > 0 ? [plain('│')] : []),
        ...phase.map((cell) => drawMark(markCell(cell))),
      ]),
      plain(price),
      ...shares,
      muted(pad(formatTotal(counts.total), WIDTHS.total, 'right')),
    ];
  }

  /** A list if it fits, with the names of the traits if they fit too. @param rows the most that they may take. */
  drawTraits(rows = Infinity): readonly Line[] {
    const { traits: groups } = this.board;
    const drawList = (hasNames: boolean): readonly Line[] =>
      groups.flatMap(({ heading, traits }) => [
        [strong(heading)],
        ...traits.flatMap(({ name, text }) => {
          const spans = [plain(text ?? name), ...(hasNames && text !== null ? [muted(` (${name})`)] : [])];
          return wrapSpans(spans, this.columns - 3).map((line, index) => [plain(index === 0 ? '- ' : '  '), ...line]);
        }),
      ]);
    const paragraph = groups
      .map(({ heading, traits }) => `${heading} ${traits.map(({ name, text }) => text ?? name).join('; ')}.`)
      .join(' ');
    const lines =
      [true, false].map(drawList).find(({ length }) => length <= rows) ??
      wrapWithin(paragraph, this.columns - 1, rows).map((line) => [plain(line)]);
    return lines.map((line) => [plain(' '), ...line]);
  }

  drawLegend(): readonly Line[] {
    const { meanings, rows, isJudged } = this.board;
    const kinds = new Set(
      rows.flatMap(({ strips }) => strips.flatMap(({ cells }) => cells.flat().map((cell) => markCell(cell).kind))),
    );
    const wrong = [styled('▂▄▆█ few to all: wrong', STYLES.wrong), muted(` (${meanings.wrong})`)];
    const none = [styled('o few O many: no result', STYLES.noResult), muted(` (${meanings.noResult})`)];
    const correct = [styled('  ·', GOOD), muted(isJudged ? ' all correct' : ' all done')];
    const both = kinds.has('both') ? [styled('  Ø', STYLES.wrong), muted(' both kinds')] : [];
    const open = kinds.has('open') ? [muted('  … waiting, not counted')] : [];
    const canBeWrong = isJudged || kinds.has('wrong');
    return [
      [...(canBeWrong ? wrong : []), ...correct, ...open],
      [...none, ...both],
    ]
      .flatMap((line) => wrapSpans(line, this.columns - 1))
      .map((line) => [plain(' '), ...line]);
  }
}

/** Solid bars for wrong results, and hollow rings for none: they differ from afar, and without colours. */
function drawMark({ kind, share }: Mark): Span {
  switch (kind) {
    case 'empty':
      return plain(' ');
    case 'open':
      return muted('…');
    case 'correct':
      return styled('·', GOOD);
    case 'wrong':
      return styled('▂▄▆█'[Math.ceil(share * 4) - 1], BAD);
    case 'noResult':
      return styled(share < MANY ? 'o' : 'O', STYLES.noResult);
    case 'both':
      return styled('Ø', STYLES.wrong);
  }
}

/** At most four characters. */
function formatTotal(total: number): string {
  if (total < 10_000) return String(total);
  return total < 1e6 ? `${Math.floor(total / 1000)}k` : `${formatNumber(total / 1e6, 2)}M`;
}

/** As many lines as fit, the most important facts first. None is broken, unless it is longer than a line. */
function selectFacts(facts: readonly string[], columns: number, rows: number): readonly string[] {
  const lines: string[] = [];
  for (const fact of facts) {
    const last = lines.at(-1);
    if (last !== undefined && widthOf(`${last} ${fact}`) <= columns) lines[lines.length - 1] = `${last} ${fact}`;
    else if (lines.length < rows) lines.push(...wrapWithin(fact, columns, rows - lines.length));
  }
  return lines;
}
