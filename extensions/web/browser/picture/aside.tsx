/** The parts of a scene that are shown beside its picture. */

import { hasCrowdedLanes } from '../../../../player/coordinates/lanes.ts';
import { isRoster } from '../../../../player/coordinates/roster.ts';
import { findTable, splitCard } from '../../../../player/scene/scene-tables.ts';
import { formatDuration } from '../../../../sim/base/time.ts';
import type { Scene, SceneCurve } from '../../../../sim/index.ts';
import { t } from '../language/t.ts';
import { IndexTable } from './index-table.tsx';
import { RoutingTable } from './routing-table.tsx';
import { StyledText } from './shapes.tsx';
import { SpreadTree } from './spread-tree.tsx';

const MAX_INDEXES = 2;

interface AsideProps {
  readonly scene: Scene;
  /** By address. */
  readonly peers?: readonly { readonly name: string }[];
}

export function Aside({ scene, peers = [] }: AsideProps) {
  const { bars = [], curve, list = [], hint, card, indexes = [], tree, form } = scene;
  const nameOf = (address: number) => peers[address]?.name ?? `#${address}`;
  // Lanes list their indexes in the picture, if they have the room.
  const tables = form !== 'lanes' || hasCrowdedLanes(scene) ? indexes.filter(({ size }) => size > 0) : [];
  const max = Math.max(1, ...bars.map(({ value }) => value));
  return (
    <>
      {bars.length > 0 && (
        <div className="hops">
          <table className="distances">
            <tbody>
              {bars.map(({ label, value, text }) => (
                <tr key={label}>
                  <th>{label}</th>
                  <td>
                    <span style={{ width: `${Math.max(2, (35 * value) / max)}%` }} />
                    {text}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {curve !== undefined && <Chart {...curve} />}
      <ul className="lines">
        {list.slice(0, 9).map((words, index) => (
          <li key={index}>
            <StyledText words={words} />
          </li>
        ))}
      </ul>
      {tree !== undefined && tree.children.length > 0 && !isRoster(scene) && <SpreadTree tree={tree} nameOf={nameOf} />}
      {tables.slice(0, MAX_INDEXES).map((index) => (
        <IndexTable key={index.process} index={index} name={nameOf(index.process)} />
      ))}
      {tables.length > MAX_INDEXES && (
        <p className="hint">{t('{n} more index|{n} more indexes', { n: tables.length - MAX_INDEXES })}</p>
      )}
      {card === undefined && hint !== undefined && <p className="hint">{hint}</p>}
    </>
  );
}

/** What the selected process knows, with its routing table. */
export function Card({ scene, selected }: { readonly scene: Scene; readonly selected: number | null }) {
  const table = findTable(scene, selected);
  const { before, after } = splitCard(scene, table);
  return (
    <>
      <CardRows card={before} />
      {table !== undefined && <RoutingTable table={table} />}
      {after.length > 0 && <CardRows card={after} />}
    </>
  );
}

function CardRows({ card }: { readonly card: NonNullable<Scene['card']> }) {
  return (
    <table>
      <tbody>
        {card.map(([name, words], index) => (
          <tr key={index}>
            <th>{name}</th>
            <td>
              <StyledText words={words} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const [WIDTH, HEIGHT, LEFT] = [312, 170, 40];

function Chart({ steps, most: max, nowUs, endUs }: SceneCurve) {
  const x = (us: number) => LEFT + ((WIDTH - LEFT) * Math.min(us, endUs)) / endUs;
  const y = (count: number) => HEIGHT - 24 - ((HEIGHT - 40) * count) / Math.max(1, max);
  const line = `M${x(0)},${y(0)}${steps.map(({ us, count }) => `H${x(us)}V${y(count)}`).join('')}H${x(nowUs)}`;
  return (
    <svg className="curve" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} width={WIDTH} height={HEIGHT} aria-hidden="true">
      {[...new Set([0, max >> 1, max])].map((count) => (
        <g key={count}>
          <path className="grid" d={`M${LEFT},${y(count)}H${WIDTH}`} />
          <text className="axis" x={LEFT - 6} y={y(count) + 5} textAnchor="end">
            {count}
          </text>
        </g>
      ))}
      <path className="area" d={`${line}V${y(0)}z`} />
      <path className="spread" d={line} />
      {[0, endUs].map((us) => (
        <text key={us} className="axis" x={x(us)} y={HEIGHT - 4} textAnchor={us === 0 ? 'start' : 'end'}>
          {us === 0 ? '0s' : formatDuration(us)}
        </text>
      ))}
    </svg>
  );
}
