/** What the command shows without arguments: the systems, and where to start. */

import { existsSync, statSync } from 'node:fs';
import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { capitalize } from '../../sim/base/format.ts';
import { parseHeader } from '../../sim/scenario/header.ts';
import { nearest } from '../../sim/scenario/nearest.ts';
import { readTextAt } from '../files/read.ts';
import { listLessons, orderLessons } from '../lesson/list.ts';
import { resolveScenario, shippedScenarioPath, similarNames } from '../load/find.ts';
import { InputError, orNull } from '../shell/errors.ts';
import { printLines, type Shell } from '../shell/shell.ts';
import { ask, type Palette, paletteFor } from '../shell/terminal.ts';
import { commandName, resolveUserPath } from '../shell/user.ts';

/** The scenario that the menu lists after a system's demonstration, `originals/<system>`. */
const SECOND_SCENARIO: Readonly<Record<string, string>> = {
  chord: 'chord-churn',
  supernode: 'supernode-crossed-answers',
  superpeer: 'superpeer-search',
  news: 'news-day',
  gossip: 'gossip-spread',
};

const HEAD = 'Peerscope simulates peer-to-peer systems. A scenario is one run:';
const LESSONS = 'Lessons: a run with steps, notes and questions';

export interface MenuChoice {
  /** The file, as the user would write it. */
  readonly file: string;
  readonly isLesson: boolean;
}

interface MenuItem extends MenuChoice {
  readonly name: string;
  readonly shows: string;
}

interface Group {
  readonly title: string;
  readonly entries: readonly MenuItem[];
}

/** Prints the menu. On a terminal, asks which one to start. @returns null for none. */
export async function menu(color: boolean, shell: Shell): Promise<MenuChoice | null> {
  const groups = await buildGroups(shell);
  const width = shell.out.isTerminal ? Math.max(60, shell.out.columns) : 80;
  const forms = menuLayouts(groups, width, paletteFor(shell.out, color, shell.env), commandName(shell.env));
  // The question needs a row too.
  const rows = (shell.terminal?.stdout.rows || Infinity) - 1;
  printLines(shell, forms.find(({ length }) => length <= rows) ?? forms[forms.length - 1]);
  if (shell.terminal === null) return null;
  const items = groups.flatMap(({ entries }) => entries);
  for (;;) {
    const answer = await ask('Which one? A number or a name, or Enter to quit: ', shell.terminal);
    if (answer === '' || answer === 'q') return null;
    try {
      return parseChoice(answer, items, shell.env);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      shell.err.write(`${escapeText(error.message)}\n`);
    }
  }
}

/** A number of the menu, any scenario, or a lesson. @throws InputError if it is none of them. */
function parseChoice(answer: string, items: readonly MenuItem[], env: Shell['env']): MenuChoice {
  const numbered = items[Number(answer) - 1];
  if (numbered !== undefined) return numbered;
  const file = resolveScenario(answer, env);
  if (orNull(() => statSync(resolveUserPath(file, env)))?.isFile()) return { file, isLesson: false };
  const named = items.find(({ name }) => name === answer || name.replace(/^\d+-/, '') === answer);
  if (named !== undefined) return named;
  const meant =
    nearest(
      answer,
      items.map(({ name }) => name),
    ) ?? similarNames(answer)[0];
  const hint = meant === undefined || /^\d+$/.test(answer) ? '' : `\n  hint: did you mean ${meant}?`;
  throw new InputError(`${answer}: expected a number from 1 to ${items.length}, or the name of a scenario${hint}`);
}

async function buildGroups({ env, systems }: Shell): Promise<readonly Group[]> {
  const groups = [...(await systems()).values()].map(({ name, title }) => {
    const files = [`originals/${name}`, ...(SECOND_SCENARIO[name] === undefined ? [] : [SECOND_SCENARIO[name]])];
    return { title, entries: files.map((file) => createItem(`${file}.yaml`, env)) };
  });
  const { course, extras } = orderLessons(listLessons(shippedScenarioPath('.', env), env));
  const lessons = [...course, ...extras].map(({ file, name, shows }) => ({ file, name, shows, isLesson: true }));
  return [...groups, { title: LESSONS, entries: lessons }]
    .map(({ title, entries }) => ({ title, entries: entries.filter((entry) => entry !== null) }))
    .filter(({ entries }) => entries.length > 0);
}

function createItem(name: string, env: Shell['env']): MenuItem | null {
  const file = shippedScenarioPath(name, env);
  const path = resolveUserPath(file, env);
  if (!existsSync(path)) return null;
  return { file, isLesson: false, name: name.replace('.yaml', ''), shows: parseHeader(readTextAt(path)).shows ?? '' };
}

/** The lines of the menu, from long to short: with all titles, with a row for each item, and with names only. */
function menuLayouts(groups: readonly Group[], width: number, palette: Palette, program: string): readonly string[][] {
  const items = groups.flatMap(({ entries }) => entries);
  const itemPrefix = (item: MenuItem, among: readonly MenuItem[]) =>
    `${String(items.indexOf(item) + 1).padStart(4)}  ${item.name.padEnd(Math.max(...among.map(({ name }) => name.length)))}  `;
  const described = (among: readonly MenuItem[]) =>
    among.map((item) => {
      const start = itemPrefix(item, among);
      return start + palette.dim(truncate(escapeLine(item.shows), width - start.length));
    });
  const inColumns = (among: readonly MenuItem[]) => {
    const cells = among.map((item) => itemPrefix(item, items));
    const rows = Math.ceil(cells.length / Math.max(1, Math.floor(width / (cells[0]?.length ?? width))));
    return Array.from({ length: rows }, (_, row) => cells.filter((_, index) => index % rows === row).join(''));
  };
  const short = (linesOf: typeof described) => [
    palette.heading(HEAD),
    ...linesOf(items.filter(({ isLesson }) => !isLesson)),
    palette.heading(LESSONS),
    ...linesOf(items.filter(({ isLesson }) => isLesson)),
    `More: ${program} list, ${program} --help`,
  ];
  const whole = [
    HEAD,
    ...groups.flatMap(({ title, entries }) => ['', palette.heading(title), ...described(entries)]),
    '',
    `${program} chord-churn      runs one by its name`,
    `${program} list             shows all scenarios`,
    `${program} --help           shows all commands and options`,
  ];
  return [whole, short(described), short(inColumns)];
}

/** The beginning of a text, up to the end of a word. */
function truncate(text: string, width: number): string {
  const line = capitalize(text);
  return line.length <= width ? line : `${line.slice(0, line.lastIndexOf(' ', width - 2)).replace(/[,:;]$/, '')} …`;
}
