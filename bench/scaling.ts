/** `npm run bench -- scaling`: what a message of the Chord workload costs with more and more nodes. */
import { asCount, type Measurement } from './benchmark.ts';

const WIDTHS = [9, 8, 13, 11];
const BAR_COLUMNS = 40;
/** Parts of a block of the bar, from an eighth to the whole. */
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉', '█'];

/** A line for each size: the cost, the cost if it grew like log N from the first size, and a bar. */
export function scalingLines(measured: readonly Measurement[]): string[] {
  const known = measured.map(({ name, outcome: { nsEach = 0, value } }) => ({
    nodes: Number(name.replace(/\D/g, '')),
    ns: nsEach,
    figure: value,
  }));
  if (known.length === 0) return [];
  const [first] = known;
  const longest = Math.max(...known.map(({ ns }) => ns));
  const lines = known.map(({ nodes, ns, figure: value }) => {
    const likeLog = (first.ns * Math.log(nodes)) / Math.log(first.nodes);
    return `${columns(asCount(nodes), value, ns.toFixed(0), likeLog.toFixed(0))}  ${bar(ns / longest)}`;
  });
  return [columns('nodes', 'of bare', 'ns a message', 'like log N'), ...lines];
}

function columns(...cells: readonly string[]): string {
  return cells.map((cell, i) => cell.padStart(WIDTHS[i])).join(' ');
}

function bar(part: number): string {
  const eighths = Math.round(part * BAR_COLUMNS * 8);
  return '█'.repeat(eighths >> 3) + EIGHTHS[eighths & 7];
}
