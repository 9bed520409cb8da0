/**
 * Superpeers: github.com/bdcanop/reto1_top_telem, at commit 9cd52ba3. Peer `a2` belongs to
 * superpeer `s2`, and has the file `a2.txt`. The program's clients asked that peer's superpeer.
 */
import { act, ask, type DescribeResult, type Difference, differs, listOrNone, type Original } from './experiment.ts';

const describe: DescribeResult = (outcome, nameOf) => {
  switch (outcome.kind) {
    case 'found':
    case 'uploaded':
      return `at ${nameOf(outcome.peer)}`;
    case 'notFound':
      return 'not found';
    case 'resources':
      return listOrNone(
        outcome.entries.flatMap(({ name, peers }) => peers.map((peer) => `${name} at ${nameOf(peer)}`)),
      );
    case 'superpeers':
      // Only s1 is asked. Whether the program's list includes s1 depends on its configuration.
      return listOrNone(outcome.active.map(nameOf).filter((name) => name !== 's1'));
    case 'home':
      return 'running';
    default:
      return outcome.kind;
  }
};

function network(superpeers: readonly string[], peers: readonly string[]): string {
  const participants = [
    ...superpeers.map((name) => `${name}: { role: superpeer }`),
    ...peers.map((name) => `${name}: { via: s${name[1]}, files: [${name}.txt] }`),
  ];
  return `config: { balancer: false, phase: together }, participants: { ${participants.join(', ')} }`;
}

const TWO = network(['s1', 's2'], ['a1', 'a2', 'b1']);
const THREE = network(['s1', 's2', 's3'], ['a1', 'a2', 'a3', 'b1']);
const FOUR = network(['s1', 's2', 's3', 's4'], ['a1', 'a2', 'a3', 'b1']);

const search = (atSeconds: number, node: string, file: string, program: string, difference?: Difference) =>
  ask(atSeconds, node, `search resource: ${file}`, program, difference);

const LOOP = 'a forwarded search';
const PAUSE = 'a paused superpeer';
const QUICK_RESTART = 'a superpeer restarts at once';
const UPLOAD = 'an upload';
const FIRST_INDEX = 'a1.txt at a1, b1.txt at b1';

export const superpeer: Original = {
  system: 'superpeer',
  describe,
  experiments: [
    {
      name: 'local',
      setup: FOUR,
      steps: [
        search(1.5, 'a1', 'a1.txt', 'at a1'),
        ask(2.5, 'a1', 'listResources', FIRST_INDEX),
        ask(3.5, 'a1', 'listSuperpeers', 's2, s3, s4'),
      ],
    },
    {
      // Which searches loop depends on the order in each superpeer's list of the others. A scenario
      // cannot give that order, but the model loops in none.
      name: 'remote',
      setup: THREE,
      steps: [
        search(3.5, 'a1', 'a2.txt', 'no response', differs(LOOP, 'at a2')),
        search(5.5, 'a3', 'a1.txt', 'no response', differs(LOOP, 'at a1')),
        search(7.5, 'a1', 'a3.txt', 'no response', differs(LOOP, 'at a3')),
      ],
    },
    {
      // With the configuration of the repository, each superpeer is in its own list.
      name: 'remote-shipped',
      setup: FOUR,
      steps: [search(3.5, 'a2', 'a1.txt', 'at a1'), search(6.5, 'a1', 'a2.txt', 'no response', differs(LOOP, 'at a2'))],
    },
    { name: 'miss', setup: TWO, steps: [search(3.5, 'a1', 'none.txt', 'no response', differs(LOOP, 'not found'))] },
    { name: 'miss4', setup: FOUR, steps: [search(3.5, 'a1', 'none.txt', 'no response', differs(LOOP, 'not found'))] },
    {
      name: 'upload',
      setup: TWO,
      steps: [
        ask(1.5, 'a1', 'upload resource: new.txt', 'at a1', differs(UPLOAD, 'at b1')),
        ask(
          3.5,
          'a1',
          'listResources',
          `${FIRST_INDEX}, new.txt at a1`,
          differs(UPLOAD, `${FIRST_INDEX}, new.txt at b1`),
        ),
        ask(4.5, 'b1', 'upload resource: a1.txt', 'at b1'),
        search(6.5, 'a2', 'a1.txt', 'at b1', differs('several peers have a file', 'at a1')),
      ],
    },
    {
      name: 'peer-gone',
      setup: TWO,
      steps: [
        act(1.5, 'crash: a2'),
        act(1.5, 'leave: a1'),
        ask(25.5, 'b1', 'listResources', FIRST_INDEX, differs('a peer leaves', 'b1.txt at b1')),
        search(26.5, 'b1', 'a2.txt', 'at a2'),
      ],
    },
    {
      name: 'peer-restart',
      setup: TWO,
      steps: [
        ask(1.5, 'a1', 'addResource resource: new.txt', 'indexed'),
        act(3.5, 'crash: a1'),
        act(5.5, 'restart: a1'),
        ask(12.5, 'b1', 'listResources', FIRST_INDEX, differs('a peer restarts', `${FIRST_INDEX}, new.txt at a1`)),
      ],
    },
    {
      name: 'crash',
      setup: TWO,
      steps: [
        act(3.5, 'crash: s2'),
        ask(6.5, 'a1', 'listSuperpeers', 'none'),
        ask(6.5, 'a2', 'whichSuperpeer', 'not running'),
        search(12.5, 'a1', 'a2.txt', 'not found'),
        act(23.5, 'restart: s2'),
        ask(26.5, 'a1', 'listSuperpeers', 's2'),
      ],
    },
    {
      name: 'quick-restart',
      setup: TWO,
      steps: [
        act(0.5, 'crash: { nodes: s2, restart: after 500ms }'),
        ask(25.5, 'a2', 'listResources', 'none', differs(QUICK_RESTART, 'not running')),
        ask(26.5, 'a1', 'whichSuperpeer', 'running'),
        ask(26.5, 'a2', 'whichSuperpeer', 'running', differs(QUICK_RESTART, 'not running')),
        search(27.5, 'a2', 'a1.txt', 'at a1', differs(QUICK_RESTART, 'not running')),
      ],
    },
    {
      name: 'short-pause',
      setup: TWO,
      steps: [
        act(1.5, 'pause: { nodes: s2, for: 5s }'),
        ask(15.5, 'a1', 'whichSuperpeer', 'running'),
        ask(15.5, 'a2', 'whichSuperpeer', 'running', differs(PAUSE, 'not running')),
        search(16.5, 'a1', 'a2.txt', 'at a2'),
      ],
    },
    {
      name: 'pause',
      setup: TWO,
      steps: [
        act(1.5, 'pause: { nodes: s2, for: 30s }'),
        ask(15.5, 'a1', 'listSuperpeers', 's2', differs(PAUSE, 'none')),
        search(16.5, 'a1', 'a2.txt', 'at a2, late', differs(PAUSE, 'not found')),
        ask(36.5, 'a1', 'whichSuperpeer', 'running'),
        ask(36.5, 'a2', 'whichSuperpeer', 'running', differs(PAUSE, 'not running')),
        search(37.5, 'a1', 'a2.txt', 'at a2'),
      ],
    },
  ],
};
