/**
 * News: github.com/nicomazzarello/Distributed-Systems-Final-Project, at commit 735e9b44. The names
 * of its five areas are translated. We call the service that fails `c1`, and the other one `c2`.
 */
import { act, ask, type DescribeResult, type Difference, differs, listOrNone, type Original } from './experiment.ts';

const describe: DescribeResult = (outcome, nameOf) => {
  switch (outcome.kind) {
    case 'news':
      return listOrNone(outcome.news.map(({ text }) => text));
    case 'areas':
      return listOrNone(outcome.areas);
    // A scenario cannot assign the areas. So the result names the service, to show that a fault
    // hits the same one as in the experiment.
    case 'published':
      return `published by ${nameOf(outcome.by)}`;
    default:
      return outcome.kind;
  }
};

const AREAS = 'economy, politics, society, sport, world';

function cluster(settings = ''): string {
  const users = 'u1: { subscriptions: [] }, u2: { subscriptions: [] }, admin: { admin: true }';
  const servers = 'agent: { role: agent }, db: { role: database }';
  const services = 'c1: { role: node, replicas: 1 }, c2: { role: node, replicas: 1 }';
  return `config: { areas: [${AREAS}], phase: together, ${settings} }, participants: { ${users}, ${servers}, ${services} }`;
}

const START = [
  ask(1, 'u1', 'subscribe area: sport', 'done'),
  ask(2, 'u1', 'subscribe area: economy', 'done'),
  ask(2, 'u2', 'subscribe area: economy', 'done'),
  ask(3, 'u1', 'publish area: sport, text: one', 'published by c1'),
  ask(4, 'u1', 'publish area: economy, text: two', 'published by c2'),
];

const read = (atSeconds: number, user: string, area: string, program: string, difference?: Difference) =>
  ask(atSeconds, user, `read area: ${area}`, program, difference);
const readUnread = (atSeconds: number, area: string, program: string, difference?: Difference) =>
  ask(atSeconds, 'u1', `read area: ${area}, unread: true`, program, difference);

const CRASH = 'a service crashes';
const PAUSE = 'a paused service';
const DATABASE = 'the database restarts';
const APOSTROPHE = 'an apostrophe in a text';
const MARKS = 'what a user has read';
const RIGHTS = 'who may publish or delete';

export const news: Original = {
  system: 'news',
  describe,
  experiments: [
    {
      name: 'tour',
      setup: cluster(),
      steps: [
        ...START,
        ask(5, 'u1', 'listAreas', AREAS),
        readUnread(6, 'sport', 'one'),
        readUnread(7, 'sport', 'none'),
        read(8, 'u1', 'sport', 'one'),
        read(9, 'u2', 'sport', 'refused'),
        ask(10, 'u2', 'publish area: sport, text: three', 'refused', differs(RIGHTS, 'published by c1')),
        ask(11, 'u2', 'deleteNews area: economy, text: two', 'refused'),
        ask(12, 'u1', 'unsubscribe area: economy', 'done'),
        ask(13, 'u1', 'deleteNews area: economy, text: two', 'refused', differs(RIGHTS, 'done')),
        ask(14, 'admin', 'addArea area: science', 'done'),
        ask(15, 'admin', 'deleteArea area: sport', 'done'),
        read(16, 'u1', 'sport', 'refused'),
      ],
    },
    {
      name: 'unread',
      setup: cluster(),
      steps: [
        ...START,
        read(5, 'u1', 'sport', 'one'),
        readUnread(6, 'sport', 'none'),
        ask(7, 'u1', 'listSubscriptions', 'economy, sport'),
        readUnread(8, 'sport', 'one', differs(MARKS, 'none')),
        act(9, 'crash: u1'),
        act(10, 'restart: u1'),
        readUnread(14, 'sport', 'one', differs(MARKS, 'none')),
      ],
    },
    {
      name: 'apostrophe',
      setup: cluster(),
      steps: [
        ...START,
        ask(5, 'u1', "publish area: economy, text: it's late", 'failed', differs(APOSTROPHE, 'published by c2')),
        ask(7, 'u2', 'publish area: economy, text: three', 'failed', differs(APOSTROPHE, 'published by c2')),
        read(15, 'u1', 'sport', 'one'),
      ],
    },
    {
      name: 'as-programmed',
      setup: cluster('healthAtRequest: true'),
      steps: [
        ask(1, 'admin', 'subscribe area: world', 'done'),
        ask(3, 'u1', 'listAreas', AREAS),
        ask(4, 'u1', 'subscribe area: world', 'done'),
        ask(5, 'u1', 'publish area: world, text: comet', 'published by c1'),
        act(9, 'crash: c1'),
        read(10, 'admin', 'world', 'failed', differs(CRASH, 'comet')),
        readUnread(11, 'world', 'failed', differs(CRASH, 'comet')),
        ask(20, 'u2', 'listAreas', 'failed', differs(CRASH, AREAS)),
      ],
    },
    {
      name: 'service-crash',
      setup: cluster(),
      steps: [
        ...START,
        act(5, 'crash: c1'),
        read(6, 'u2', 'economy', 'two'),
        read(7, 'u1', 'sport', 'failed', differs(CRASH, 'one')),
        read(20, 'u2', 'economy', 'failed', differs(CRASH, 'two')),
      ],
    },
    {
      // No client asks for sport while its service is down.
      name: 'service-restart',
      setup: cluster(),
      steps: [...START, act(5, 'crash: c1'), act(70, 'restart: c1'), read(78, 'u1', 'sport', 'one')],
    },
    {
      name: 'service-pause',
      setup: cluster(),
      steps: [
        ...START,
        act(5, 'pause: { nodes: c1, for: 20s }'),
        read(6, 'u1', 'sport', 'one, late', differs(PAUSE, 'failed, late')),
        read(8, 'u2', 'economy', 'two, late', differs(PAUSE, 'two')),
        read(28, 'u1', 'sport', 'one'),
      ],
    },
    {
      name: 'agent-restart',
      setup: cluster(),
      steps: [
        ...START,
        act(5, 'crash: agent'),
        ask(6, 'u2', 'listAreas', 'failed', differs('a request fails', 'failed, late')),
        act(70, 'restart: agent'),
        read(78, 'u1', 'sport', 'one'),
      ],
    },
    {
      // The request at 15s ended the program's agent, and we started it again at 80s.
      name: 'database-restart',
      setup: cluster(),
      steps: [
        ...START,
        act(5, 'crash: db'),
        act(7, 'restart: db'),
        ask(15, 'u2', 'listAreas', 'failed', differs(DATABASE, AREAS)),
        read(86, 'u1', 'sport', 'failed', differs(DATABASE, 'one')),
        ask(90, 'u2', 'publish area: economy, text: three', 'failed', differs(DATABASE, 'published by c2')),
        ask(100, 'u2', 'publish area: economy, text: four', 'failed', differs(DATABASE, 'published by c2')),
      ],
    },
  ],
};
