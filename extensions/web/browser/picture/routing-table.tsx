/** A routing table or an index beside its node in the SVG; and the full routing table of the selected process. */
import type { ReactNode } from 'react';
import { boxAround, shortenHeading } from '../../../../player/coordinates/ring-tables.ts';
import type { PlacedTable } from '../../../../player/coordinates/scene-layout.ts';
import type { SceneTable, SceneTableRow } from '../../../../sim/index.ts';
import { StyledText } from './shapes.tsx';
import type { PictureView } from './viewport.ts';

const classOf = ({ isUsed, state }: SceneTableRow) => [state, isUsed && 'used'].filter(Boolean).join(' ') || undefined;

export function TableBesideNode({
  placed,
  view: { pixel, unit },
}: {
  readonly placed: PlacedTable;
  readonly view: PictureView;
}) {
  const { table, label, scale, columnWidths } = placed;
  const { left, top } = boxAround(pixel(placed), { width: placed.width * unit, height: placed.height * unit });
  const [width, height, line] = [placed.width * unit, placed.height * unit, placed.rowHeight * unit];
  const ends = columnWidths.map((_, column) => unit * columnWidths.slice(0, column + 1).reduce((a, b) => a + b));
  const hasHeadings = table.columns.length > 0;
  const first = hasHeadings ? 2.1 : 1.1;
  const writeCells = (cells: readonly ReactNode[], y: number) => (
    <text y={y}>
      {cells.map((text, column) => (
        <tspan key={column} className={column === cells.length - 1 ? 'entry-cell' : undefined} x={ends[column]}>
          {text}
        </tspan>
      ))}
    </text>
  );
  return (
    <g className="node-table" transform={`translate(${left} ${top})`} fontSize={1.72 * scale * unit}>
      <rect width={width} height={height} rx={4} />
      <text className="owner" x={width / 2} y={0.6 * line}>
        {label}
      </text>
      {hasHeadings && <g className="headings">{writeCells(table.columns.map(shortenHeading), 1.5 * line)}</g>}
      <path d={`M0,${(first - 0.05) * line}h${width}`} />
      {table.rows.map((row, index) => (
        <g key={index} className={classOf(row)}>
          {classOf(row) !== undefined && (
            <rect x={1} y={(index + first) * line} width={width - 2} height={line} rx={2} />
          )}
          {writeCells([...row.cells.slice(0, -1), <LastCell key="last" row={row} />], (index + first + 0.5) * line)}
        </g>
      ))}
    </g>
  );
}

/** A changed entry also has its old value, and a stale one a cross. */
function LastCell({ row: { cells, before, state } }: { readonly row: SceneTableRow }) {
  return (
    <>
      <tspan className="before">{state === 'stale' ? '✗ ' : before && `${before}→`}</tspan>
      {cells.at(-1)}
    </>
  );
}

export function RoutingTable({ table: { title, columns, rows } }: { readonly table: SceneTable }) {
  return (
    <table className="routing-table">
      <caption>{title}</caption>
      <thead>
        <tr>
          {columns.map((heading) => (
            <th key={heading}>{heading}</th>
          ))}
          <td />
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index} className={classOf(row)}>
            {row.cells.map((text, column) => (
              <td key={column}>{text}</td>
            ))}
            <td>
              <StyledText words={row.note ?? []} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
