/** The commands that show runs in a browser. */
import type { AddCommand, OptionsOf } from '../../../cli/commands/command.ts';
import { collect, SEED, SET } from '../../../cli/commands/options.ts';

export type PageOptions = OptionsOf<typeof pageCommand>;
export const pageCommand = (add: AddCommand) =>
  add({
    name: 'page',
    summary: 'write a run as a self-contained HTML file',
    description:
      'Writes one HTML file that contains the run and the simulator. It works offline, and opens at the first failure; a lesson opens at its first step.',
    examples: ['page chord-churn --out churn.html', 'page lessons/01-a-key-finds-its-peer --out lesson.html'],
  })
    .argument('<file>', 'a scenario, a recording or a lesson')
    .requiredOption('--out <file>', 'the HTML file')
    .option(...SEED)
    .option(...SET)
    .option('--vary <path=values>', 'show several runs side by side, as `run` does (repeatable)', collect)
    .option('--force', 'overwrite an existing file without asking');

export type WebOptions = OptionsOf<typeof webCommand>;
export const DEFAULT_PORT = '4170';

export const webCommand = (add: AddCommand) =>
  add({
    name: 'web',
    summary: 'serve the web UI, with lessons, scenarios and an editor',
    description:
      'Serves the web UI on localhost, or writes it as static files for any web host. With a folder, the site has the lessons and scenarios in it, and its README.md as the start page.',
    examples: ['web', 'web --build public', 'web my-course', 'web my-course --build public'],
  })
    .argument('[folder]', 'your own lessons and scenarios; default: the shipped ones')
    .option('--build <folder>', 'write the files into this folder')
    .option('--force', 'write into the folder even if it is not empty')
    .option('--port <n>', 'the port to listen on', DEFAULT_PORT);
