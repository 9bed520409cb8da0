/** `maelstrom test`. The options have the names and defaults that Maelstrom gives them. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { AddCommand, OptionsOf } from '../../../cli/commands/command.ts';
import { AS_JSON, BIN, NO_COLOR, QUIET } from '../../../cli/commands/options.ts';

export const maelstromCommand = (add: AddCommand) =>
  add({
    name: 'maelstrom',
    summary: "test a program that speaks Maelstrom's protocol",
    description: "Tests programs that speak the protocol of Jepsen's Maelstrom (docs/how-to/test-programs.md).",
    examples: ['maelstrom test -w echo --bin ./echo.py --node-count 1 --time-limit 10'],
  });

export type MaelstromOptions = OptionsOf<typeof maelstromTestCommand>;
export const maelstromTestCommand = (add: AddCommand) =>
  add({
    name: 'test',
    summary: 'run a workload against a program, and check the results',
    description:
      'Runs a program on every node, sends it requests, and checks the responses. A failure is saved as a scenario, shrunk and explained. Source code in JavaScript, TypeScript, Python or Go runs in virtual time, and any other executable in real time. The program runs with your rights: this is no sandbox.',
    notes:
      'Exit codes: 0 valid, 1 invalid or undecided, 2 wrong options, a program that cannot be run, or a limit of the simulator.',
    examples: [
      'maelstrom test -w broadcast --bin ./node.py --node-count 5 --time-limit 20 --rate 10 --nemesis partition',
      'maelstrom test -w lin-kv --bin ./raft.js --concurrency 2n --seeds 20 -- --verbose',
    ],
  })
    .argument('[args...]', 'arguments for the program; write -- before any that begins with a dash')
    .option(
      '-w, --workload <name>',
      'echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, kafka, txn-list-append or txn-rw-register',
      'lin-kv',
    )
    .option(...BIN)
    .option('--real-time', 'run real processes in real time, whatever the language; not repeatable')
    .option('--node-count <n>', 'the number of nodes; default: 5')
    .option('--nodes <names>', 'one node for each name in this list, unless --node-count is given')
    .option('--time-limit <seconds>', 'how long clients send requests', '60')
    .option('--rate <n>', 'requests a second, of all clients together; 0 only starts the nodes', '5')
    .option('--concurrency <n>', 'the number of clients; 2n is two for each node', '1n')
    .option('--latency <ms>', 'the mean latency between nodes; 0 is 0.1 ms', '0')
    .option('--latency-dist <name>', 'constant, uniform or exponential', 'constant')
    .option('--nemesis <faults>', 'the faults to inject: partition')
    .option('--nemesis-interval <seconds>', 'the mean length of a partition, and of the time between two', '10')
    .option('--topology <name>', 'for broadcast: grid, line, total, tree, tree2, tree3 or tree4', 'grid')
    .option('--availability <share>', 'the share of requests that must succeed: total, or a number from 0 to 1')
    .option(
      '--consistency-models <names>',
      'for transactions: read-uncommitted, read-committed, serializable or strict-serializable',
      'strict-serializable',
    )
    .option('--key-count <n>', 'the keys in use at one time; default: 1 for lin-kv, 10 for kafka and transactions')
    .option('--log-stderr', 'print what the nodes write to stderr')
    .option('--log-net-send', 'print each message that a node sends')
    .option('--log-net-recv', 'print each message that a node receives')
    .option('--seed <n>', 'the first seed', '1')
    .option('--seeds <n>', 'how many seeds to try, up to the first failure; default: 1')
    .option('--test-count <n>', "Maelstrom's name for --seeds")
    .option('--message-limit <n>', 'more messages of a node from one request or timer count as a loop; default: 500')
    .option('--shrink-events <n>', 'budget for shrinking a failure: simulated events in all runs together', '1000000')
    .option('--shrink-seconds <n>', 'the time limit for shrinking and explaining a failure; 0 only saves it', '300')
    .option('--out <dir>', 'the folder for scenarios that fail, and for recordings of real processes', 'out/maelstrom')
    .option(...AS_JSON)
    .option(...QUIET)
    .option(...NO_COLOR);

/** The options of a command that the user gave, as words of a command line. */
export function listGivenOptions(command: CommandUnknownOpts): string[] {
  return command.options.flatMap((option) => {
    const name = option.attributeName();
    if (command.getOptionValueSource(name) !== 'cli') return [];
    return [option.short ?? `${option.long}`, ...(option.required ? [String(command.getOptionValue(name))] : [])];
  });
}
