/** The main help, for a newcomer: examples, then the commands by task. `run --help` has the details. */
import { type Command, Help } from '@commander-js/extra-typings';
import type { Shell } from '../shell/shell.ts';
import { examples } from './command.ts';

/** They name shipped scenarios, so they work in any folder. */
const EXAMPLES = [
  'list',
  'chord-churn',
  'why chord-churn',
  'chord-ring --seed 7 --record ring.recording',
  'replay ring.recording',
];

const COMMAND_GROUPS = {
  'Run and watch:': ['run', 'list', 'replay', 'web', 'live'],
  'Find and explain bugs:': ['why', 'hunt', 'shrink', 'check', 'diff', 'verify', 'maelstrom'],
  'Measure and share:': ['study', 'worker', 'page', 'export'],
  'Start your own work:': ['new', 'schema', 'help'],
};

const TERMS = `
Terms:
  scenario     a YAML file: system, network, workload, faults and expectations
  seed         determines all random choices of a run
  property     a condition on the global state: an invariant (safety) if it
               must always hold, a liveness property if it must eventually
  expectation  what a scenario asserts about a property or a metric
  judge        the test oracle: gives the result of each operation a verdict
  trait        a feature flag of a protocol; a variant is a named set of them:
               "described" is the original design, "hardened" has the fixes
  contract     the rules for a protocol's handlers: pure and deterministic
  fingerprint  a hash of all events of a run
  dashboard    the terminal UI
`;

const EXIT_CODES = `
Exit codes:
  0    all expectations hold
  1    an expectation failed, or the run ended too early to decide it, or the
       system under test violated the contract (a handler threw, for example)
  2    invalid input: the command line, the scenario or a file;
       or the run has finished, but an output file is incomplete
  3    a run differs from its recording
  4    runs of a study are missing
  70   a bug in Peerscope
  130  interrupted (Ctrl-C), after a report of the run so far
`;

/** The end of `run --help`. */
export const RUN_APPENDIX = `${TERMS}${EXIT_CODES}`.trimStart();

/** Call it after all commands are added, or they would inherit this layout. */
export function configureMainHelp(program: Command, env: Shell['env']): void {
  const formatHelp: Help['formatHelp'] = (command, help) => {
    const [usage, description, options] = Help.prototype.formatHelp.call(help, command, help).split('\n\n');
    const summaries = new Map(
      help.visibleCommands(command).map((each) => [each.name(), help.subcommandDescription(each)]),
    );
    const width = Math.max(...[...summaries.keys()].map(({ length }) => length));
    const groups = Object.entries(COMMAND_GROUPS).flatMap(([heading, names]) => {
      // The command of an extension may be missing.
      const known = names.filter((name) => summaries.has(name));
      const rows = known.map((name) => help.formatItem(name, width, summaries.get(name) ?? '', help));
      return rows.length === 0 ? [] : [heading, ...rows].join('\n');
    });
    const more = `${program.name()} run --help has the options of a run, terms and exit codes.\n`;
    return [usage, description, examples(env, ...EXAMPLES).trim(), ...groups, options, more].join('\n\n');
  };
  program.configureHelp({ formatHelp, subcommandTerm: (command) => command.name() });
}
