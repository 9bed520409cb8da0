/** What the menu lists. Each description fits into a row of 80 columns. */

import { existsSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { parse } from 'yaml';
import { famousScenarios } from '../../loader/famous.ts';
import { shippedScenarioPath } from '../../loader/find.ts';
import { portableJoin } from '../../loader/process/paths.ts';
import { resolveUserPath } from '../../loader/process/user.ts';
import { readTextAt } from '../../loader/read.ts';
import { ALL_STARTERS, type StarterName } from '../../loader/starters.ts';
import { type ListedLesson, listLessons, orderLessons } from '../lesson/list.ts';
import type { Shell } from '../shell/shell.ts';

/** `file` is as the user would write it. */
export type MenuChoice =
  | { readonly kind: 'scenario' | 'lesson'; readonly file: string }
  | { readonly kind: 'starter'; readonly system: StarterName }
  | { readonly kind: 'web' };

export interface MenuItem {
  readonly name: string;
  readonly shows: string;
  /** Its place on the page. The first page has no numbers. */
  readonly number?: number;
  readonly opens: MenuChoice | MenuPage;
}

export interface MenuPage {
  readonly title: string;
  readonly groups: readonly { readonly title: string; readonly items: readonly MenuItem[] }[];
}

/** By system: the tour of its original, a larger run, and its demonstration. */
export const SCENARIOS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  supernode: {
    'originals/supernode': 'Supernodes index files and search by multicast',
    'supernode-crossed-answers': 'A bug: a search gets the response to another',
    'demo/supernode': 'A search by multicast, and a stale index',
  },
  chord: {
    'originals/chord': 'Chord, a DHT: four peers form a ring',
    'chord-churn': '64 Chord nodes under churn',
    'demo/chord': 'A lookup follows fingers, and the ring heals',
  },
  superpeer: {
    'originals/superpeer': 'Superpeers forward the searches of their peers',
    'superpeer-search': '24 peers, four superpeers and a load balancer',
    'demo/superpeer': 'A search crosses the mesh, and a peer fails over',
  },
  news: {
    'originals/news': 'A replicated news service with one database',
    'news-day': 'Twenty users, a crash and a database restart',
    'demo/news': 'One service takes over from another',
  },
  gossip: {
    'originals/gossip': 'Gossip: three peers spread their file lists',
    'gossip-spread': 'How updates spread among 24 peers',
    'demo/gossip': 'A new file becomes known to all peers',
  },
};

export const GROUPS = { demos: 'Each system in five minutes', larger: 'Larger runs' };
export const isDemo = (name: string) => name.startsWith('demo/');
export const isTour = (name: string) => name.startsWith('originals/');

export async function buildMenu({ env, systems }: Shell): Promise<MenuPage> {
  const all = [...(await systems()).keys()]
    .flatMap((system) => Object.entries(SCENARIOS[system] ?? {}))
    .map(([name, shows]) => ({
      name,
      shows,
      opens: { kind: 'scenario', file: shippedScenarioPath(`${name}.yaml`, env) } as const,
    }))
    .filter(({ opens }) => existsSync(resolveUserPath(opens.file, env)));
  const course = { name: 'course', shows: 'Lessons with questions and exercises', opens: buildCoursePage(env) };
  const textbook = {
    name: 'textbook',
    shows: 'Solved exercises on Chord, flooding and gossip',
    opens: buildTextbookPage(env),
  };
  const famous = {
    name: 'famous',
    shows: 'Famous bugs of Raft, Paxos, GitHub and Amazon',
    opens: buildFamousPage(env),
  };
  const start = { name: 'start', shows: 'Your own experiment: copy a starter file', opens: buildStarterPage() };
  const web = { name: 'web', shows: 'The web UI: all of this, and a scenario editor', opens: { kind: 'web' } } as const;
  const demos = all.filter(({ name }) => isDemo(name));
  const runs = all.filter((run) => !demos.includes(run));
  const tours = runs.filter(({ name }) => isTour(name));
  const groups = toGroups({
    [GROUPS.demos]: demos,
    'Learn and explore': [course, textbook, famous, start, web],
    [GROUPS.larger]: runs.filter((run) => !tours.includes(run)),
    'Tours of the original programs': tours,
  });
  return { title: 'Peerscope simulates distributed systems, injects faults, and explains failures.', groups };
}

function buildStarterPage(): MenuPage {
  const items = (Object.keys(ALL_STARTERS) as StarterName[]).map(
    (system): MenuItem => ({ name: `my-${system}`, shows: ALL_STARTERS[system], opens: { kind: 'starter', system } }),
  );
  return createNumberedPage('Each of these writes a short scenario into this folder, for you to edit.', {
    'Starter files': items,
  });
}

function buildTextbookPage(env: Shell['env']): MenuPage {
  const folder = resolveUserPath(shippedScenarioPath('textbook', env), env);
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.yaml')) : [];
  const items = files.sort().map((file) => readItem(basename(file, '.yaml'), portableJoin(folder, file), env));
  return createNumberedPage("Each of these scenarios expects the book's answer.", { 'Textbook exercises': items });
}

function readItem(name: string, path: string, env: Shell['env']): MenuItem {
  const { title = '' } = parse(readTextAt(path)) as { readonly title?: string };
  return { name, shows: title, opens: { kind: 'scenario', file: shippedScenarioPath(path, env) } };
}

function buildCoursePage(env: Shell['env']): MenuPage {
  const { course, extras } = orderLessons(listLessons(shippedScenarioPath('.', env), env));
  const toItem = ({ file, name, shows, isDone }: ListedLesson): MenuItem => ({
    name,
    shows: isDone ? `✓ ${shows}` : shows,
    opens: { kind: 'lesson', file },
  });
  return createNumberedPage('A lesson is a run with steps, notes and questions.', {
    'The course': course.map(toItem),
    'Extra lessons': extras.map(toItem),
  });
}

function buildFamousPage(env: Shell['env']): MenuPage {
  const items = [...famousScenarios()]
    .filter(([name]) => name.split('/').length === 2)
    .map(([name, path]) => readItem(name.replace('famous/', ''), path, env));
  return createNumberedPage('Each of these went wrong in a real system or a well-known protocol.', {
    'Famous bugs': items,
  });
}

type Groups = Readonly<Record<string, readonly MenuItem[]>>;

function createNumberedPage(title: string, groups: Groups): MenuPage {
  const all = Object.values(groups).flat();
  const addNumber = (item: MenuItem) => ({ ...item, number: all.indexOf(item) + 1 });
  return { title, groups: toGroups(groups).map((group) => ({ ...group, items: group.items.map(addNumber) })) };
}

function toGroups(groups: Groups): MenuPage['groups'] {
  return Object.entries(groups).flatMap(([title, items]) => (items.length > 0 ? { title, items } : []));
}
