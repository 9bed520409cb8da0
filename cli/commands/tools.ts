/** The commands that list or write files: for browsers, editors, other tools and new projects. */
import { Option } from '@commander-js/extra-typings';
import { STARTERS, type StarterName } from '../../loader/starters.ts';
import type { AddCommand, OptionsOf } from './command.ts';
import { FORCE, NO_COLOR, renamedOption, SEED, SET } from './options.ts';

export type ListOptions = OptionsOf<typeof listCommand>;
export const listCommand = (add: AddCommand) =>
  add({
    name: 'list',
    summary: 'list the scenarios in a directory, and what each one shows',
    description:
      'Lists the scenarios in a directory and its subdirectories: file, system, and the line "Shows:". On a terminal, the shipped scenarios get a short overview.',
  })
    .argument('[dir]', 'where to look; default: scenarios, or the shipped ones')
    .option('--all', 'list every lesson and scenario, also on a terminal')
    .option('--json', 'print the list as JSON, and nothing else')
    .option(...NO_COLOR);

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
    .option('--force', 'overwrite an existing file without asking');

export type ExportOptions = OptionsOf<typeof exportCommand>;
export const exportCommand = (add: AddCommand) =>
  add({
    name: 'export',
    summary: 'write a run for Perfetto, ShiViz or Mermaid',
    description:
      'Runs a scenario or a recording, and writes its events in the format of another tool (docs/how-to/export.md).',
    examples: [
      'export chord-churn --until 1m --perfetto churn.json',
      'export gossip-zombie --from 2m --until 3m --shiviz zombie.log',
      'export supernode-search --from 10s --until 11s --mermaid search.mmd',
    ],
  })
    .argument('<file>', 'a scenario or a recording')
    .option('--perfetto <file>', 'a timeline for ui.perfetto.dev (JSON)')
    .option('--shiviz <file>', 'a log with vector clocks for ShiViz')
    .option('--mermaid <file>', 'a sequence diagram (Mermaid)')
    .option('--from <time>', 'omit the events before this virtual time')
    .option('--until <time>', 'stop at this virtual time')
    .addOption(renamedOption('--only', '--who <names>', 'only these processes: --who ana,bob'))
    .option(...SEED)
    .option(...SET)
    .option(...FORCE);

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

export const schemaCommand = (add: AddCommand) =>
  add({
    name: 'schema',
    summary: 'print the JSON Schema of scenarios, for editors',
    description: 'Prints the JSON Schema (draft 7) of scenario files. Editors use it to complete and explain keys.',
    examples: ['schema > scenario.schema.json'],
  });

export type NewOptions = OptionsOf<typeof newCommand>;
export const newCommand = (add: AddCommand) =>
  add({
    name: 'new',
    summary: 'start a scenario, or a project: a protocol, course, study or library test',
    description:
      'Creates a small project that is ready to run. On a terminal it asks what the project is for; otherwise the default is a protocol. With --starter, it writes a single scenario file to edit.',
    examples: [
      'new ring.yaml --starter chord',
      'new my-project',
      'new my-course --for course',
      'new my-kademlia --example kademlia',
    ],
  })
    .argument('<folder>', 'a new folder, or an empty one; with --starter, a new file')
    .addOption(
      new Option('--starter <system>', "copy that system's starter scenario")
        .choices(Object.keys(STARTERS) as StarterName[])
        .conflicts(['for', 'example']),
    )
    .addOption(
      new Option('--for <purpose>', 'the kind of project').choices(['protocol', 'course', 'study', 'library'] as const),
    )
    .addOption(
      new Option('--example <name>', 'the protocol to begin with; default: ping').choices([
        'ping',
        'kademlia',
      ] as const),
    );
