/** The short list of the shipped scenarios, which fits a terminal of 24 rows. */
import { commandName, type Env } from '../../loader/process/user.ts';
import { type Layout, table } from '../text/layout.ts';
import { GROUPS, isDemo, isTour, SCENARIOS } from './menu-items.ts';

export function overviewLines({ palette, width }: Layout, env: Env): readonly string[] {
  const all = Object.values(SCENARIOS).flatMap((scenarios) => Object.entries(scenarios));
  const program = commandName(env);
  const groups = {
    [GROUPS.demos]: all.filter(([name]) => isDemo(name)),
    [GROUPS.larger]: all.filter(([name]) => !isDemo(name) && !isTour(name)),
    Commands: [
      [`${program} demo/chord`, 'Run a scenario'],
      [program, 'Open the menu, with the course and famous bugs'],
      [`${program} list --all`, 'List every lesson, scenario and study'],
    ],
  };
  return Object.entries(groups)
    .flatMap(([title, rows]) => ['', palette.heading(title), ...table(rows, ['left', 'left'], 2, width)])
    .slice(1);
}
