/** The commands that run a scenario on a real network. */
import { Option } from '@commander-js/extra-typings';
import type { AddCommand, OptionsOf } from '../../../cli/commands/command.ts';
import { ASCII, collect, FORCE, LARGE, LIGHT, NO_COLOR, SEED, SET, VIEW } from '../../../cli/commands/options.ts';
import { RESULT_CHOICES } from '../../../sim/report/transcript.ts';

export type LiveOptions = OptionsOf<typeof liveCommand>;
export const liveCommand = (add: AddCommand) =>
  add({
    name: 'live',
    summary: 'run a scenario as real processes on loopback, with UDP and HTTP',
    description:
      'Starts each participant as a process of its own on 127.0.0.1, in real time. It plays the scenario, serves the operations of the system over HTTP, and prints the usual report. On Linux it refuses the requests of other users (docs/how-to/run-live.md).',
    examples: [
      'live originals/chord --speed 5',
      'live originals/supernode --manual --port 7100',
      'live originals/gossip --keep --share X=my-files --record incident.recording',
      'live originals/news --dashboard',
    ],
  })
    .argument('<scenario>', 'a scenario file (YAML)')
    .option('--keep', "run on after the scenario's duration, until Ctrl-C")
    .addOption(
      new Option('--manual', "like --keep, but without the scenario's script and expectations").implies({ keep: true }),
    )
    .option('--speed <factor>', 'how many times faster than real time all clocks run')
    .option('--port <n>', 'the port of the first process; the others follow it. Default: free ports')
    .option('--share <name=folder>', 'a participant shares the files of a real folder (repeatable)', collect)
    .option('--no-multicast', 'send a copy to each process in place of an IP multicast')
    .option('--record <file>', 'write the log of all inputs as a recording, for replay and page')
    .option(...FORCE)
    .option(...SEED)
    .option(...SET)
    .addOption(new Option('--dashboard', 'watch the network in the dashboard').conflicts('json'))
    .option(...VIEW)
    .option(...ASCII)
    .option(...LARGE)
    .option(...LIGHT)
    .option('--json', 'print the report as JSON, and all else to standard error')
    .addOption(new Option('--results <which>', 'which results of client operations to print').choices(RESULT_CHOICES))
    .option('--details', 'print all tables: metrics, distributions, messages, faults')
    .option(...NO_COLOR);

export const consoleCommand = (add: AddCommand) =>
  add({
    name: 'console',
    summary: 'the console client of a live news service',
    description: 'Shows the menu of the news service, and acts as the user whose client listens at this address.',
    examples: ['live console localhost:7108'],
  }).argument('<address>', 'the port of a client of a running network, or localhost:PORT');
