/** What one table and one plot show: a measure, or a distribution with all its shares. */

import type { Measure } from '../../sim/scenario/language/measures.ts';
import type { Factor, Level } from '../../sim/scenario/vary/factors.ts';
import { displayUnit, type Scale, scaleFor } from './format.ts';
import type { PublishedValue } from './published.ts';
import type { CellResult, Results } from './results.ts';
import { parseShareName } from './shares.ts';
import type { Estimate } from './statistics.ts';
import { listMarks } from './warnings.ts';

export interface Panel {
  readonly name: string;
  readonly description: string;
  readonly scale: Scale;
  /** Those of the study. A distribution has one more: the value of which there is a share. */
  readonly factors: readonly Factor[];
  /** Indices of factors, as in the study's plot. */
  readonly x: number;
  readonly lines: number | null;
  /** Whether its vertical axis is logarithmic. */
  readonly isLogarithmic: boolean;
  readonly isXLogarithmic: boolean;
  readonly rows: readonly PanelRow[];
}

export interface PanelRow {
  readonly result: CellResult;
  /** The index of the cell. */
  readonly cell: number;
  readonly levels: readonly Level[];
  readonly estimate: Estimate | null;
  readonly published: PublishedValue | null;
  /** The kinds of the warnings that make this number doubtful. */
  readonly marks: readonly string[];
  /** For a point in time: there if pending operations or updates may still change it. */
  readonly isPending?: true;
}

/** In the order of the study, but the panel of its plot comes first, and then those that the scenario asks for. */
export function buildPanels(results: Results): readonly Panel[] {
  const { measures, plot, asked = [] } = results.study;
  const nameOf = ({ name }: Measure) => {
    const share = parseShareName(name);
    return share === null ? name : `share of each ${share.of}`;
  };
  const byName = Map.groupBy(measures.keys(), (index) => nameOf(measures[index]));
  const first = asked.flatMap((name) => measures.filter((measure) => measure.name === name));
  return [...new Set([plot.y, ...first, ...measures].map(nameOf))].map((name) =>
    buildPanel(name, byName.get(name) ?? [], results),
  );
}

function buildPanel(name: string, indices: readonly number[], results: Results): Panel {
  const { measures, factors, plot } = results.study;
  const cells = results.cells();
  const { description } = measures[indices[0]];
  const shares = indices.flatMap((index) => parseShareName(measures[index].name) ?? []);
  const values = shares.map(({ value }): Level => ({ label: String(value), number: value, edits: [] }));
  const rows = cells.flatMap((result, cell) =>
    indices.map((measure, index) => ({
      result,
      cell,
      levels: [...result.cell.levels, ...values.slice(index, index + 1)],
      estimate: result.estimates[measure],
      published: result.cell.published[measure],
      marks: listMarks(result, measures[measure]),
    })),
  );
  const estimates = rows.map(({ estimate }) => estimate);
  const scale = scaleFor(displayUnit(measures[indices[0]]), estimates);
  const { x, lines, isLogarithmic, isXLogarithmic } = plot;
  const panel = { name, description, scale, factors, x, lines, isLogarithmic, isXLogarithmic, rows };
  if (values.length === 0) return panel;
  const [{ of }] = shares;
  const value: Factor = { name: of, levels: values, unit: '', levelAt: () => values[0] };
  const how = `How the values of "${of}" are distributed within a run.`;
  return { ...panel, description: how, factors: [...factors, value], x: factors.length, lines: 0 };
}
