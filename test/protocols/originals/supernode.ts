/**
 * Supernodes: github.com/arielril/distrprog-node-comms, at commit 9aaf0ba7. Node `a2` belongs to
 * supernode `s2`, and has the file `a2.txt`. Both nodes of `s1` also have `both.txt`.
 */
import { act, ask, type DescribeResult, type Difference, differs, listOrNone, type Original } from './experiment.ts';

const describeLocation = (location: string | null) =>
  location === null ? 'not found' : `at ${new URL(location).hostname}`;

const describe: DescribeResult = (outcome, nameOf) => {
  switch (outcome.kind) {
    case 'found':
      return describeLocation(outcome.location);
    case 'notFound':
      return 'not found';
    case 'foundMany':
      return outcome.findings.map(({ location }) => describeLocation(location)).join(', ');
    case 'listed':
      return listOrNone(outcome.files.map(({ name }) => name));
    case 'aliveNodes':
      return listOrNone(outcome.nodes.map(nameOf));
    default:
      return outcome.kind;
  }
};

const SUPERNODES = 's1: { role: supernode }, s2: { role: supernode }';
const NODES = `a1: { supernode: s1, files: [a1.txt, both.txt] }, a2: { supernode: s2, files: [a2.txt] },
  b1: { supernode: s1, files: [b1.txt, both.txt] }`;
const TWO = `config: { phase: together }, participants: { ${SUPERNODES}, ${NODES} }`;
const THREE = `config: { phase: together }, participants: { ${SUPERNODES}, s3: { role: supernode }, ${NODES}, a3: { supernode: s3, files: [a3.txt] } }`;

const find = (atSeconds: number, node: string, file: string, program: string, difference?: Difference) =>
  ask(atSeconds, node, `find resource: ${file}`, program, difference);

/** Delays the responses of s2, so that two searches overlap. */
const delay = (atSeconds: number) => act(atSeconds, 'pause: { nodes: s2, for: 800ms }');

const OVERLAP = 'overlapping searches';
const LOCATIONS = 'several nodes have a file';

/** The seconds at which the program gave a pair of simultaneous searches the same result. */
const BOTH_FOUND = [3, 6, 7, 15];
const BOTH_MISSED = [10, 19, 25];

function searchInPair(second: number) {
  const existing = BOTH_MISSED.includes(second)
    ? find(second, 'a1', 'a2.txt', 'not found', differs(OVERLAP, 'at a2'))
    : find(second, 'a1', 'a2.txt', 'at a2');
  const missing = BOTH_FOUND.includes(second)
    ? find(second, 'b1', 'none.txt', 'at a2', differs(OVERLAP, 'not found'))
    : find(second, 'b1', 'none.txt', 'not found');
  return second % 2 === 1 ? [existing, missing] : [missing, existing];
}

export const supernode: Original = {
  system: 'supernode',
  describe,
  experiments: [
    {
      name: 'demo',
      setup: TWO,
      steps: [
        ask(1, 'a1', 'list', 'a1.txt, both.txt'),
        find(2, 'a1', 'a1.txt', 'at a1'),
        find(3, 'a1', 'b1.txt', 'at b1'),
        find(4, 'a1', 'a2.txt', 'at a2'),
        find(5, 'a1', 'none.txt', 'not found'),
        ask(6, 'a1', 'findMany resources: [b1.txt, none.txt, a2.txt]', 'at b1, not found, at a2'),
        ask(7, 's1', 'alive', 'a1, b1'),
      ],
    },
    {
      name: 'concurrent',
      setup: TWO,
      steps: [
        delay(1),
        find(1.1, 'a1', 'a2.txt', 'at a2'),
        find(1.4, 'b1', 'none.txt', 'at a2', differs(OVERLAP, 'not found')),
        delay(4),
        find(4.1, 'b1', 'none.txt', 'not found'),
        find(4.4, 'a1', 'a2.txt', 'not found', differs(OVERLAP, 'at a2')),
      ],
    },
    {
      name: 'crossed3',
      setup: THREE,
      steps: [
        delay(1),
        find(1.1, 'a1', 'a2.txt', 'at a3'),
        find(1.4, 'b1', 'a3.txt', 'at a3', differs(OVERLAP, 'at a2')),
        delay(4),
        find(4.1, 'a1', 'a2.txt', 'not found', differs(OVERLAP, 'at a2')),
        find(4.4, 'a3', 'a1.txt', 'at a1'),
      ],
    },
    { name: 'pairs', setup: TWO, steps: Array.from({ length: 30 }, (_, index) => searchInPair(index + 1)).flat() },
    {
      name: 'leave',
      setup: TWO,
      steps: [act(2, 'leave: b1'), find(4, 'a2', 'b1.txt', 'at b1'), find(20, 'a2', 'b1.txt', 'not found')],
    },
    {
      name: 'crash',
      setup: TWO,
      steps: [
        find(1, 'a2', 'both.txt', 'at b1', differs(LOCATIONS, 'at a1')),
        act(2, 'crash: b1'),
        find(4, 'a2', 'b1.txt', 'at b1'),
        find(20, 'a2', 'b1.txt', 'not found'),
        find(21, 'a2', 'both.txt', 'not found', differs(LOCATIONS, 'at a1')),
        act(22, 'restart: b1'),
        find(30, 'a2', 'b1.txt', 'at b1'),
      ],
    },
    {
      name: 'pause',
      setup: TWO,
      steps: [
        act(1, 'pause: { nodes: b1, for: 20s }'),
        ask(35, 's1', 'alive', 'a1'),
        find(36, 'a2', 'b1.txt', 'not found'),
      ],
    },
    {
      name: 'early-node',
      setup: TWO,
      steps: [
        act(1, 'crash: [s2, a2]'),
        act(2, 'restart: a2'),
        act(10, 'restart: s2'),
        ask(25, 's2', 'alive', 'none'),
        find(26, 'a2', 'a1.txt', 'at a1'),
      ],
    },
    {
      name: 'supernode-crash',
      setup: TWO,
      steps: [
        act(1, 'crash: s2'),
        find(2, 'a2', 'a1.txt', 'not found', differs("a node's supernode is down", 'failed')),
        find(3, 'a1', 'a2.txt', 'no response', differs('another supernode is down', 'not found')),
        act(14, 'restart: s2'),
        ask(35, 's2', 'alive', 'none'),
        find(36, 'a1', 'a2.txt', 'not found'),
        find(37, 'a2', 'a1.txt', 'at a1'),
      ],
    },
    {
      name: 'supernode-pause',
      setup: TWO,
      steps: [
        act(1, 'pause: { nodes: s1, for: 12s }'),
        ask(25, 's1', 'alive', 'none', differs('a paused supernode', 'a1, b1')),
        find(26, 'a2', 'b1.txt', 'not found', differs('a paused supernode', 'at b1')),
      ],
    },
  ],
};
