/** What the command shows without arguments: runs to watch, the course, the famous bugs and the web UI. */

import { statSync } from 'node:fs';
import { resolveScenario, similarNames } from '../../platform/load/find.ts';
import { InputError, orNull } from '../../platform/process/errors.ts';
import { commandName, resolveUserPath } from '../../platform/process/user.ts';
import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { nearest } from '../../sim/scenario/errors/nearest.ts';
import { printLines, type Shell } from '../shell/shell.ts';
import { ask, type Palette, paletteFor } from '../shell/terminal.ts';
import { buildMenu, type MenuChoice, type MenuItem, type MenuPage } from './menu-items.ts';

/** Prints the menu. On a terminal, asks what to start. @returns null for nothing. */
export async function menu(color: boolean, shell: Shell): Promise<MenuChoice | null> {
  const first = await buildMenu(shell);
  const palette = paletteFor(shell.out, color, shell.env);
  for (let page = first; ; ) {
    printPage(page, palette, shell);
    const chosen = await askForItem(page, page === first ? 'quit' : 'go back', shell);
    if (chosen === 'quit' || (chosen === null && page === first)) return null;
    if (chosen !== null && 'kind' in chosen) return chosen;
    page = chosen ?? first;
    printLines(shell, ['']);
  }
}

/** Asks until the answer is valid. @returns null for an empty answer. */
async function askForItem(page: MenuPage, enterDoes: string, { terminal, err, env }: Shell) {
  while (terminal !== null) {
    const answer = await ask(`Which one? A number or a name, or Enter to ${enterDoes}: `, terminal);
    if (answer === '') return null;
    if (answer === 'q') break;
    try {
      return parseChoice(answer, listItems(page), env);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      err.write(`${escapeText(error.message)}\n`);
    }
  }
  return 'quit';
}

const listItems = ({ groups }: MenuPage) => groups.flatMap(({ items }) => items);

/** A number of the page, a name on any page, or any scenario. @throws InputError if it is none of them. */
function parseChoice(answer: string, items: readonly MenuItem[], env: Shell['env']): MenuItem['opens'] {
  const numbered = items[Number(answer) - 1];
  if (numbered !== undefined) return numbered.opens;
  const file = resolveScenario(answer, env);
  if (orNull(() => statSync(resolveUserPath(file, env)))?.isFile()) return { kind: 'scenario', file };
  const all = [...items, ...items.flatMap(({ opens }) => ('kind' in opens ? [] : listItems(opens)))];
  const named = all.find(({ name }) => name === answer || name.replace(/^\d+-/, '') === answer);
  if (named !== undefined) return named.opens;
  const names = all.map(({ name }) => name);
  const meant = nearest(answer, names) ?? similarNames(answer)[0];
  const hint = meant === undefined || /^\d+$/.test(answer) ? '' : `\n  hint: did you mean ${meant}?`;
  throw new InputError(`${answer}: expected a number from 1 to ${items.length}, or the name of a scenario${hint}`);
}

/** Each item has a row with its description. On a low terminal, the titles are left out. */
function printPage(page: MenuPage, palette: Palette, shell: Shell): void {
  const width = shell.out.isTerminal ? Math.max(60, shell.out.columns) : 80;
  const items = listItems(page);
  const nameWidth = Math.max(...items.map(({ name }) => name.length));
  const formatItem = (item: MenuItem) => {
    const start = `${String(items.indexOf(item) + 1).padStart(3)}  ${escapeLine(item.name).padEnd(nameWidth)}  `;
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
  printLines(shell, whole.length <= rows ? whole : [page.title, ...items.map(formatItem)]);
}

/** The beginning of a text, up to the end of a word. */
function truncate(line: string, width: number): string {
  return line.length <= width ? line : `${line.slice(0, line.lastIndexOf(' ', width - 2)).replace(/[,:;]$/, '')} …`;
}
