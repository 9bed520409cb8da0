/** Random partitions, as entries of a scenario's `faults`. Partitions and calm periods alternate. */
import { MILLISECOND, majorityOf, type Random } from '../../sim/protocol.ts';
import { durationText, type RawMap } from '../../sim/scenario/syntax/raw.ts';

type Cut = readonly [readonly string[], readonly string[]];

/** Each takes the nodes in a random order. */
const SHAPES: readonly ((nodes: readonly string[]) => readonly Cut[])[] = [
  (nodes) => splitAt(nodes, 1),
  (nodes) => splitAt(nodes, Math.floor(nodes.length / 2)),
  (nodes) => splitAt(nodes, Math.max(1, Math.floor((nodes.length - 1) / 3))),
  (nodes) => (nodes.length < 4 ? [[[nodes[0]], [nodes[1]]]] : overlappingMajorities(nodes)),
];

function splitAt(nodes: readonly string[], count: number): readonly Cut[] {
  return [[nodes.slice(0, count), nodes.slice(count)]];
}

/** On a ring, each node reaches only its nearest ones: all see a majority, but no two the same. */
function overlappingMajorities(nodes: readonly string[]): readonly Cut[] {
  const reach = Math.ceil((majorityOf(nodes.length) - 1) / 2);
  return nodes.flatMap((node, index): Cut[] => {
    const far = nodes.filter((_, other) => other - index > reach && nodes.length - (other - index) > reach);
    return far.length === 0 ? [] : [[[node], far]];
  });
}

/**
 * The first partition begins in the first half of the test, and the last one ends with it.
 * @param intervalUs the mean length of a partition, and of the time between two.
 */
export function drawPartitions(
  nodes: readonly string[],
  untilUs: number,
  intervalUs: number,
  random: Random,
): RawMap[] {
  const drawUs = (maxUs: number) => (1 + random.int(Math.ceil(maxUs / MILLISECOND))) * MILLISECOND;
  const faults: RawMap[] = [];
  for (let atUs = drawUs(Math.min(intervalUs, untilUs / 2)); atUs < untilUs && nodes.length > 1;) {
    const forUs = Math.min(drawUs(2 * intervalUs), untilUs - atUs);
    for (const sides of random.pick(SHAPES)(random.shuffle(nodes))) {
      const between = sides.map((side) => nodes.filter((node) => side.includes(node)));
      faults.push({ at: durationText(atUs), partition: { between, for: durationText(forUs) } });
    }
    atUs += forUs + drawUs(2 * intervalUs);
  }
  return faults;
}
