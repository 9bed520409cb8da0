/** The tree along which an update has spread, from the top down. Each leaf has a column. */
import type { Point } from '../../../../player/coordinates/geometry.ts';
import { maxOf } from '../../../../sim/base/collections.ts';
import type { SceneTree } from '../../../../sim/index.ts';
import { t } from '../language/t.ts';
import { point } from './shapes.tsx';

const [WIDTH, MAX_HEIGHT, MAX_DROP, MARGIN, LETTER] = [312, 150, 28, 8, 7.5];

interface Branch {
  readonly process: number;
  readonly parent: Branch | null;
  /** Its first column, and its depth. */
  readonly column: number;
  readonly level: number;
}

/** All nodes, each before its children. The first child stands below its parent. */
function listBranches(root: SceneTree): readonly Branch[] {
  const branches: Branch[] = [];
  let column = 0;
  const visit = ({ process, children }: SceneTree, parent: Branch | null) => {
    const branch = { process, parent, column, level: (parent?.level ?? -1) + 1 };
    branches.push(branch);
    for (const child of children) visit(child, branch);
    if (children.length === 0) column++;
  };
  visit(root, null);
  return branches;
}

export function SpreadTree({
  tree,
  nameOf,
}: {
  readonly tree: SceneTree;
  readonly nameOf: (address: number) => string;
}) {
  const branches = listBranches(tree);
  const levels = Math.max(1, maxOf(branches.map(({ level }) => level)));
  const pitch = (WIDTH - MARGIN) / (branches[branches.length - 1].column + 1);
  const drop = Math.min(MAX_DROP, MAX_HEIGHT / levels);
  const at = ({ column, level }: Branch): Point => ({ x: MARGIN + pitch * column, y: MARGIN + drop * level });
  const edge = (child: Branch) => child.parent && `M${point(at(child.parent))}v${drop / 2}H${at(child).x}v${drop / 2}`;
  const hasNames = drop >= 20 && branches.every(({ process }) => LETTER * nameOf(process).length + 14 <= pitch);
  const height = 2 * MARGIN + drop * levels;
  const description = branches.flatMap(({ parent, process }) =>
    parent ? `${nameOf(parent.process)} → ${nameOf(process)}` : [],
  );
  return (
    <figure className="spread-tree">
      <figcaption>{t('Spread tree: who got it from whom')}</figcaption>
      <svg
        viewBox={`0 0 ${WIDTH} ${height}`}
        width={WIDTH}
        height={height}
        role="img"
        aria-label={description.slice(0, 20).join(', ')}
      >
        <path d={branches.map(edge).join('')} />
        {branches.map((branch) => (
          <g key={branch.process}>
            <circle cx={at(branch).x} cy={at(branch).y} r={Math.max(1, Math.min(4, pitch / 3))} />
            {(hasNames || branch.parent === null) && (
              <text x={at(branch).x + 8} y={at(branch).y}>
                {nameOf(branch.process)}
              </text>
            )}
          </g>
        ))}
      </svg>
    </figure>
  );
}
