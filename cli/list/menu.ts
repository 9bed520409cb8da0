/** What the command shows without arguments: the demonstrations, the course, the textbook, and more. */

import { statSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { resolveScenario, similarNames } from '../../loader/find.ts';
import { InputError, orNull } from '../../loader/process/errors.ts';
import { commandName, resolveUserPath } from '../../loader/process/user.ts';
import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { nearest } from '../../sim/scenario/errors/nearest.ts';
import type { MenuList, MenuRow } from '../../tui/menu.tsx';
import { printLines, type Shell } from '../shell/shell.ts';
import { ask, interactiveTerminal, isColoured, type Palette, paletteFor } from '../shell/terminal.ts';
import { pad, widthOf } from '../text/layout.ts';
import { buildMenu, type MenuChoice, type MenuItem, type MenuPage } from './menu-items.ts';

/**
 * Shows a list with a cursor. A plain terminal gets the printed menu and a question, and a pipe only the menu.
 * @returns null for nothing.
 */
export async function menu(color: boolean, shell: Shell): Promise<MenuChoice | null> {
  const first = await buildMenu(shell);
  const terminal = interactiveTerminal(shell);
  if (terminal?.stdin.isTTY === true) {
    const { chooseFromMenu } = await import('../../tui/menu.tsx');
    const row = await chooseFromMenu(toList(first, shell.env), terminal, isColoured(shell.out, color, shell.env));
    return row !== null && 'kind' in row.opens ? row.opens : null;
  }
  const palette = paletteFor(shell.out, color, shell.env);
  for (let page = first; ;) {
    printPage(page, palette, shell);
    const chosen = await askForItem(page, page === first ? 'quit' : 'go back', shell);
    if (chosen === 'quit' || (chosen === null && page === first)) return null;
    if (chosen !== null && 'kind' in chosen) return chosen;
    page = chosen ?? first;
    printLines(shell, ['']);
  }
}

type Row = MenuRow & Pick<MenuItem, 'opens'>;

function toList(page: MenuPage, env: Shell['env']): MenuList<Row> {
  return {
    title: page.title,
    find: (filter) => (filter === '' ? listRows(page) : filterRows(filter, page, env)),
    open: ({ opens }) => ('kind' in opens ? null : toList(opens, env)),
  };
}

function listRows(page: MenuPage): readonly Row[] {
  return page.groups.flatMap(({ title, items }) =>
    items.map((item) => ({
      ...item,
      group: title,
      name: escapeLine(item.name),
      shows: escapeLine(item.shows),
    })),
  );
}

/** What the filter names exactly, and then the items of all pages that have its words. */
function filterRows(filter: string, page: MenuPage, env: Shell['env']): readonly Row[] | string {
  if (filter === 'q') return '⏎ quits';
  const own = listRows(page);
  const inner = own.flatMap(({ opens }) => ('kind' in opens ? [] : listRows(opens)));
  const all = [...own, ...inner.map((row) => ({ ...row, number: undefined }))].map((row) => ({
    ...row,
    group: 'Matches',
  }));
  const words = filter.toLowerCase().split(' ');
  const matches = all.filter(({ name, shows }) =>
    words.every((word) => `${name} ${shows}`.toLowerCase().includes(word)),
  );
  try {
    const opens = parseChoice(filter, page, env);
    const exact = all.find((row) => isDeepStrictEqual(row.opens, opens)) ?? {
      group: 'Matches',
      name: filter,
      shows: 'A scenario',
      opens,
    };
    return [...new Set([exact, ...matches])];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return matches.length > 0 ? matches : escapeText(error.message);
  }
}

/** Asks until the input is valid. @returns null for an empty input. */
async function askForItem(page: MenuPage, enterDoes: string, { terminal, err, env }: Shell) {
  while (terminal !== null) {
    const input = await ask(
      `Which one? ${showsNumbers(page) ? 'A number or a name' : 'A name'}, or Enter to ${enterDoes}: `,
      terminal,
    );
    if (input === '') return null;
    if (input === 'q') break;
    try {
      return parseChoice(input, page, env);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      err.write(`${escapeText(error.message)}\n`);
    }
  }
  return 'quit';
}

const listItems = ({ groups }: MenuPage) => groups.flatMap(({ items }) => items);

const showsNumbers = (page: MenuPage) => listItems(page).some(({ number }) => number !== undefined);

/** A number of the page, a name on any page, or any scenario. @throws InputError if it is none of them. */
function parseChoice(input: string, page: MenuPage, env: Shell['env']): MenuItem['opens'] {
  const items = listItems(page);
  const numbered = items.find(({ number }) => number === Number(input));
  if (numbered !== undefined) return numbered.opens;
  const file = resolveScenario(input, env);
  if (orNull(() => statSync(resolveUserPath(file, env)))?.isFile()) return { kind: 'scenario', file };
  const all = [...items, ...items.flatMap(({ opens }) => ('kind' in opens ? [] : listItems(opens)))];
  const named = all.find(({ name }) => name === input || name.replace(/^\d+-/, '') === input);
  if (named !== undefined) return named.opens;
  const names = all.map(({ name }) => name);
  const similar = similarNames(input);
  const meant = nearest(input, [...names, ...similar]) ?? similar[0];
  const hint = meant === undefined || /^\d+$/.test(input) ? '' : `\n  hint: did you mean ${meant}?`;
  const item = showsNumbers(page) ? `a number from 1 to ${items.length}` : 'a name from the menu';
  throw new InputError(`${input}: expected ${item}, or the name of a scenario${hint}`);
}

/** Each item has a row with its description. On a low terminal, the titles go first, and then the descriptions. */
function printPage(page: MenuPage, palette: Palette, shell: Shell): void {
  const width = shell.out.isTerminal ? Math.max(60, shell.out.columns) : 80;
  const items = listItems(page);
  const nameWidth = Math.max(...items.map(({ name }) => widthOf(name)));
  const formatName = ({ number, name }: MenuItem) =>
    `${showsNumbers(page) ? String(number).padStart(3) : ''}  ${pad(escapeLine(name), nameWidth, 'left')}  `;
  const formatItem = (item: MenuItem) => {
    const start = formatName(item);
    return start + palette.dim(truncate(escapeLine(item.shows), width - start.length));
  };
  const program = commandName(shell.env);
  const whole = [
    page.title,
    ...page.groups.flatMap(({ title, items: own }) => ['', palette.heading(title), ...own.map(formatItem)]),
    '',
    `More: ${program} list, ${program} --help`,
  ];
  // The question needs a row too.
  const rows = (shell.terminal?.stdout.rows || Infinity) - 1;
  const pairs = items.flatMap((_, i) =>
    i % 2 === 0
      ? items
          .slice(i, i + 2)
          .map(formatName)
          .join('')
          .trimEnd()
      : [],
  );
  printLines(
    shell,
    whole.length <= rows ? whole : [page.title, ...(items.length < rows ? items.map(formatItem) : pairs)],
  );
}

/** The beginning of a text, up to the end of a word. */
function truncate(line: string, width: number): string {
  return line.length <= width ? line : `${line.slice(0, line.lastIndexOf(' ', width - 2)).replace(/[,:;]$/, '')} …`;
}
