/** The cells and commit marks of a scene's grid, in SVG. Its headings are texts of the layout. */
import type { PlacedGridCell } from '../../../../player/coordinates/scene-layout.ts';
import { groupClass } from './shapes.tsx';
import type { PictureView } from './viewport.ts';

export function Grid({ view }: { readonly view: PictureView }) {
  const { layout, pixel } = view;
  if (layout.gridCells.length === 0) return null;
  return (
    <g className="scene-grid">
      {layout.gridCells.map((placed, index) => (
        <Cell key={index} placed={placed} view={view} />
      ))}
      {layout.commitMarks.map(({ left, right, top, bottom }, index) => {
        const [from, to] = [top - 0.1, bottom + 0.1].map((y) => pixel({ x: (left + right) / 2, y }));
        return <path key={index} className="commit-mark" d={`M${from.x},${from.y}V${to.y}`} />;
      })}
    </g>
  );
}

function Cell({ placed, view: { pixel, unit } }: { readonly placed: PlacedGridCell; readonly view: PictureView }) {
  const { left, right, top, bottom, cell, isCommitted, isStacked } = placed;
  const { x, y } = pixel({ x: left, y: top });
  const box = { x, y, width: (right - left) * unit, height: (bottom - top) * unit, rx: 4 };
  if (cell === null) return <rect className="slot" {...box} />;
  const { group, text, state } = cell;
  const middle = { x: x + box.width / 2, y: y + box.height / 2 };
  const hasBoth = group !== undefined && text !== '';
  const shift = hasBoth && isStacked ? 0.88 * unit : 0;
  const commit = isCommitted === undefined ? '' : isCommitted ? ' committed' : ' uncommitted';
  return (
    <g className={`entry${groupClass(group)}${commit}${state === undefined ? '' : ` entry-${state}`}`}>
      <rect {...box} />
      <text x={middle.x} y={middle.y - shift}>
        {group !== undefined && <tspan className="number">{group}</tspan>}
        {shift > 0 ? (
          <tspan x={middle.x} y={middle.y + shift}>
            {text}
          </tspan>
        ) : (
          <tspan dx={hasBoth ? 0.7 * unit : 0}>{text}</tspan>
        )}
      </text>
      {state === 'lost' && <path className="strike" d={`M${x},${y + box.height}l${box.width},${-box.height}`} />}
      {(state === 'right' || state === 'wrong') && (
        <g className="badge" transform={`translate(${x + box.width - 2} ${y + 2})`}>
          <circle r={7} />
          <path d={state === 'right' ? 'M-3,0l2,2.5l4,-5' : 'M-2.5,-2.5l5,5m0,-5l-5,5'} />
        </g>
      )}
    </g>
  );
}
