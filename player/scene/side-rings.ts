/** Which rings the successor pointers of a scene form among some of its processes. */
import type { Address } from '../../sim/index.ts';
import { findSide, type Split } from '../../sim/observers/recovery/splits.ts';
import type { ShownNode, ShownScene } from './shown-scene.ts';

export type Member = ShownNode & { readonly process: Address; readonly successor: Address | null };

const STOPPED: readonly ShownNode['state'][] = ['stopped', 'stale', 'gone'];

/** Those that run and have a `successor`, in the order of the ring. None in a sample, where the next one may be missing. */
export function listMembers({ form, marks, isSample }: ShownScene, among?: readonly Address[]): readonly Member[] {
  if (form !== 'ring' || isSample) return [];
  const own = among && new Set(among);
  const isMember = (node: ShownNode): node is Member =>
    node.process !== undefined && node.successor !== undefined && !STOPPED.includes(node.state);
  return marks
    .filter((node): node is Member => isMember(node) && own?.has(node.process) !== false)
    .sort((a, b) => a.at - b.at);
}

/** The cycles of their pointers, each in the order of the ring. A lone member is one only if it is its own successor. */
export function listCycles(members: readonly Member[]): readonly (readonly Member[])[] {
  const byProcess = new Map<Address | null, Member>(members.map((each) => [each.process, each]));
  const seen = new Set<Member>();
  return members.flatMap((start) => {
    const path = [];
    let next: Member | undefined = start;
    for (; next !== undefined && !seen.has(next); next = byProcess.get(next.successor)) {
      seen.add(next);
      path.push(next);
    }
    const first = next === undefined ? -1 : path.indexOf(next);
    return first < 0 ? [] : [path.slice(first).sort((a, b) => a.at - b.at)];
  });
}

/** @returns a function that follows the pointers from a process, until `find` has a number that is not −1. */
function followPointers(members: readonly Member[], find: (process: Address) => number) {
  const successors = new Map(members.map(({ process, successor }) => [process, successor]));
  return (start: Address | null): number => {
    let address = start;
    for (let hops = 0; address !== null && hops <= members.length; hops++) {
      const found = find(address);
      if (found >= 0) return found;
      address = successors.get(address) ?? null;
    }
    return -1;
  };
}

/** A group for each ring, or only one. A process whose pointers lead to no ring is in the first. */
export function divideByRings(scene: ShownScene, processes: readonly Address[]): readonly (readonly Address[])[] {
  const members = listMembers(scene, processes);
  const cycles = listCycles(members);
  if (cycles.length < 2) return [processes];
  const places = new Map(cycles.flatMap((cycle, index) => cycle.map(({ process }) => [process, index])));
  const follow = followPointers(members, (process) => places.get(process) ?? -1);
  const groups = Map.groupBy(processes, (process) => Math.max(0, follow(process)));
  return cycles.map((_, index) => groups.get(index) ?? []);
}

/**
 * After the heal, the former sides stay apart until a pointer leads from one to another. Null from then on.
 * A newcomer belongs to the side to which its pointers lead.
 */
export function findUnmergedSides(scene: ShownScene, split: Split) {
  const members = listMembers(scene);
  const follow = followPointers(members, (process) => findSide(split, process));
  const crosses = ({ process, successor }: Member) => ![-1, follow(process)].includes(follow(successor));
  // Later crashes can take away all pointers between the former sides, but that closes no ring.
  if (members.some(crosses) || listCycles(members).length === 0) return null;
  const used = [...new Set(members.map(({ process }) => follow(process)))]
    .filter((side) => side >= 0)
    .sort((a, b) => a - b);
  const drawn = scene.marks.flatMap(({ process }) => process ?? []);
  const groups = Map.groupBy(drawn, (process) => (used.includes(follow(process)) ? follow(process) : used.at(-1)));
  return used.length < 2
    ? null
    : used.map((side) => ({ members: groups.get(side) ?? [], size: split.sides[side].size }));
}
