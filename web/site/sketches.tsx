/** Small drawings of the five systems, with the shapes of the real pictures. */
import type { ReactNode } from 'react';
import type { SceneNode, SceneTone } from '../../sim/index.ts';
import { ArrowMarkers } from '../components/stage.tsx';
import { Shape } from '../picture/shapes.tsx';

type Point = readonly [x: number, y: number];

const [WIDTH, HEIGHT] = [240, 160];

function Sketch({ children }: { readonly children: ReactNode }) {
  return (
    <svg className="sketch" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      <ArrowMarkers />
      {children}
    </svg>
  );
}

interface ShapeProps {
  readonly at: Point;
  readonly tone?: SceneTone;
  readonly r?: number;
  readonly mark?: Partial<SceneNode>;
}

function Dot({ at: [x, y], tone = 'plain', r = 5, mark }: ShapeProps) {
  return (
    <g className={`is-${tone}`}>
      <Shape mark={{ at: 0, state: 'up', ...mark }} at={{ x, y }} r={r} />
    </g>
  );
}

const Box = (props: ShapeProps) => <Dot r={11} mark={{ shape: 'square' }} {...props} />;
const Key = (props: ShapeProps) => <Dot r={7} mark={{ shape: 'diamond' }} {...props} />;

const Link = ({ from, to }: { readonly from: Point; readonly to: Point }) => (
  <path className="stroke normal" d={`M${from}L${to}`} />
);

/** An arrow that leaves space for the shapes at its ends. */
function Arrow({
  from: [ax, ay],
  to: [bx, by],
  gap = 11,
}: {
  readonly from: Point;
  readonly to: Point;
  readonly gap?: number;
}) {
  const length = Math.hypot(bx - ax, by - ay);
  const [dx, dy] = [((bx - ax) * gap) / length, ((by - ay) * gap) / length];
  return <path className="stroke" d={`M${ax + dx},${ay + dy}L${bx - dx},${by - dy}`} markerEnd="url(#way)" />;
}

/** `turn` counts clockwise from the top, from 0 to 1. */
const onRing = (turn: number): Point => [
  120 + 58 * Math.sin(2 * Math.PI * turn),
  80 - 58 * Math.cos(2 * Math.PI * turn),
];

function Chord() {
  const others = [0.04, 0.14, 0.32, 0.4, 0.55, 0.64, 0.86, 0.93].map(onRing);
  const way = [0.75, 0.2, 0.47].map(onRing);
  return (
    <Sketch>
      <circle className="band" cx={120} cy={80} r={58} />
      {others.map((at) => (
        <Dot key={String(at)} at={at} />
      ))}
      <Arrow from={way[0]} to={way[1]} />
      <Arrow from={way[1]} to={way[2]} />
      {way.map((at) => (
        <Dot key={String(at)} at={at} tone="followed" />
      ))}
      <Key at={onRing(0.505)} />
    </Sketch>
  );
}

function Supernode() {
  const nodes: readonly Point[] = [
    [45, 125],
    [70, 125],
    [95, 125],
    [145, 125],
    [170, 125],
    [195, 125],
  ];
  const servers: readonly Point[] = [
    [70, 55],
    [170, 55],
  ];
  return (
    <Sketch>
      {nodes.map((at, index) => (
        <Link key={String(at)} from={at} to={servers[index < 3 ? 0 : 1]} />
      ))}
      {nodes.map((at, index) => (
        <Dot key={String(at)} at={at} tone={index === 0 ? 'followed' : 'plain'} />
      ))}
      <Box at={servers[0]} tone="followed" />
      <Box at={servers[1]} />
      <Arrow from={nodes[0]} to={servers[0]} gap={15} />
      <Arrow from={servers[0]} to={servers[1]} gap={18} />
      <Key at={[210, 125]} />
    </Sketch>
  );
}

function Superpeer() {
  const hubs: readonly Point[] = [
    [65, 95],
    [120, 45],
    [175, 95],
  ];
  const peers = hubs.flatMap(([x, y], hub) =>
    [-0.9, -0.45, 0, 0.45, 0.9].map((side) => {
      const angle = side + [-1.9, 0, 1.9][hub];
      return { hub, at: [x + 36 * Math.sin(angle), y - 36 * Math.cos(angle)] as Point };
    }),
  );
  return (
    <Sketch>
      <Link from={hubs[0]} to={hubs[1]} />
      <Link from={hubs[1]} to={hubs[2]} />
      {peers.map(({ hub, at }) => (
        <Link key={String(at)} from={hubs[hub]} to={at} />
      ))}
      {peers.map(({ at }) => (
        <Dot key={String(at)} at={at} r={4} />
      ))}
      {hubs.map((at, index) => (
        <Dot key={String(at)} at={at} r={10} tone={index === 1 ? 'plain' : 'followed'} />
      ))}
      <Arrow from={hubs[0]} to={hubs[2]} gap={14} />
    </Sketch>
  );
}

function News() {
  const replicas: readonly Point[] = [
    [130, 35],
    [130, 80],
    [130, 125],
  ];
  const [agent, database]: readonly Point[] = [
    [75, 80],
    [200, 80],
  ];
  return (
    <Sketch>
      {replicas.map((at) => [
        <Link key={`a ${at}`} from={agent} to={at} />,
        <Link key={`b ${at}`} from={at} to={database} />,
      ])}
      <Dot at={[28, 80]} tone="followed" />
      <Arrow from={[28, 80]} to={agent} gap={14} />
      <Arrow from={agent} to={replicas[2]} gap={18} />
      <Arrow from={replicas[2]} to={database} gap={18} />
      <Box at={agent} tone="followed" />
      {replicas.map((at, index) => (
        <Box key={String(at)} at={at} tone={index === 2 ? 'followed' : 'plain'} />
      ))}
      <path className="dot up" d="M184,62v36a16,6 0 0 0 32,0v-36a16,6 0 0 0 -32,0a16,6 0 0 0 32,0" />
    </Sketch>
  );
}

function Gossip() {
  const cells = Array.from({ length: 6 * 12 }, (_, index) => ({ row: Math.floor(index / 12), column: index % 12 }));
  return (
    <Sketch>
      <rect className="column" x={140} y={24} width={16} height={112} rx={4} />
      {cells.map(({ row, column }) => {
        // An even mix that is the same each time.
        const isKnown = (row * 5 + column * 7 + row * column) % 4 !== 0;
        const at = [32 + column * 16.2, 38 + row * 17] as const;
        return <Box key={String(at)} at={at} r={isKnown ? 4.5 : 2} tone={column === 7 ? 'followed' : 'plain'} />;
      })}
    </Sketch>
  );
}

/** A new peer takes over its part of the ring. */
function Joining() {
  const [from, to] = [onRing(0.25), onRing(0.38)];
  return (
    <Sketch>
      <circle className="band" cx={120} cy={80} r={58} />
      <path className="band sought" d={`M${from}A58,58 0 0 1 ${to}`} />
      {[0.08, 0.22, 0.5, 0.67, 0.85].map((turn) => (
        <Dot key={turn} at={onRing(turn)} />
      ))}
      <Dot at={to} tone="right" mark={{ state: 'new' }} r={7} />
      <Key at={onRing(0.28)} />
      <Key at={onRing(0.33)} />
    </Sketch>
  );
}

/** The number of peers that know a rumor, over time. */
function Spreading() {
  const known = [1, 1, 2, 3, 5, 8, 13, 19, 25, 29, 31, 32, 32].map(
    (count, index): Point => [36 + index * 14, 126 - count * 3],
  );
  const line = known.join('L');
  return (
    <Sketch>
      <path className="area" d={`M36,126L${line}V126z`} />
      <path className="stroke normal" d="M36,126H204" />
      <path className="stroke" d={`M${line}`} />
    </Sketch>
  );
}

const SKETCHES: Readonly<Record<string, () => ReactNode>> = {
  chord: Chord,
  supernode: Supernode,
  superpeer: Superpeer,
  news: News,
  gossip: Gossip,
  'a-peer-joins': Joining,
  'a-rumor-spreads': Spreading,
};

/** The drawing for the first of these names that has one. */
export function NamedSketch({ names }: { readonly names: readonly string[] }) {
  const name = names.find((each) => SKETCHES[each] !== undefined);
  const Found = name === undefined ? null : SKETCHES[name];
  return Found === null ? <Sketch>{null}</Sketch> : <Found />;
}
