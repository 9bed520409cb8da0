import { type Command, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { ANSWERS } from '../../sim/report/transcript.ts';
import type { Choice } from '../list/menu.ts';
import { InputError } from '../shell/errors.ts';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples, typed } from '../shell/typed.ts';
import { collect } from './collect.ts';
import { renamed } from './renamed.ts';

const EXAMPLES = [
  'scenarios/chord-churn.yaml',
  'scenarios/chord-churn.yaml --seed 7 --set config.successors=1',
  'scenarios/chord-churn.yaml --until 2m --trace churn.ndjson',
  'scenarios/chord-churn.yaml --json > report.json',
  'scenarios/originals/*.yaml --junit results.xml',
];

/** `run <scenario>`: the default command. */
export function addRun(program: Command, shell: Shell, done: (code: ExitCode) => void): CommandUnknownOpts {
  return program
    .command('run', { isDefault: true })
    .summary('run a scenario and print a report (the word "run" is optional)')
    .description(
      'Runs a scenario. Progress goes to standard error, the report to standard output. Several scenarios run one after the other, with a line for each.',
    )
    .argument('[scenarios...]', 'scenario files (YAML)')
    .option('--seed <seed>', "replaces the scenario's seed")
    .option('--set <path=value>', 'edit the scenario first: --set config.successors=1 (repeatable)', collect)
    .option('--strict', 'check every rule that a protocol must follow, including the slow checks')
    .option('--until <time>', 'stop at this virtual time (2m, 90.5s); later deadlines stay undecided')
    .option('--trace <file>', 'write every event and its cause to a file (NDJSON, docs/trace-format.md)')
    .option('--record <file>', 'write a recording for replay, with or without the dashboard (docs/recordings.md)')
    .option('--page <file>', 'write the run as one HTML file for any browser (docs/browser.md)')
    .option('--junit <file>', 'write the expectations as test cases for a CI system (JUnit XML)')
    .option('--histogram <file>', 'write the histograms of latencies and measures as a table (CSV)')
    .option('--requests <file>', 'write what clients asked, and the answers, as a table (CSV)')
    .option('--gauges <file>', 'write the gauges over time as a table (CSV)')
    .option('--force', 'replace files that exist, without asking')
    .addOption(
      new Option(
        '--log [names]',
        'print what processes note during the run: all, or only W,Z (after the scenario)',
      ).conflicts('json'),
    )
    .option('--json', 'print the whole report as JSON, and nothing else')
    .addOption(new Option('--answers <which>', 'the answers to print').choices(ANSWERS))
    .addOption(renamed('--only', '--who <names>', 'print only what these processes were asked: --who ana,bob'))
    .option('--details', 'print all tables: metrics, distributions, messages, faults')
    .option('--definitions', 'the same, and explain the names below each table')
    .option('--quiet', 'show no progress')
    .option('--no-tui', 'no dashboard, even on a terminal')
    .option('--speed <speed>', 'dashboard: 0.1, x10 (virtual over real time), 4/s (events a second) or max')
    .option('--paused', 'dashboard: start paused')
    .option('--at <time>', 'dashboard: start paused at this virtual time')
    .option('--view <panel>', 'dashboard: the panel to show large')
    .option('--large', 'dashboard: for projectors: more contrast, and only the picture')
    .option('--light', 'dashboard: colours for a light background')
    .addOption(
      renamed('--script', '--keys <file>', 'dashboard: a file of keys to press, one on each line (docs/dashboard.md)'),
    )
    .option('--cast <file>', 'dashboard: write the session as an asciicast, paced by virtual time')
    .option('--no-color', 'no colours (NO_COLOR in the environment does the same)')
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (files, options) => {
      if (files.length > 1 || (files.length === 1 && options.junit !== undefined)) {
        checkForSeveral(options);
        const { runAll } = await import('../run/run-all.ts');
        done(await runAll(files, { ...options, set: editsOf(options) }, shell));
        return;
      }
      const [named] = files;
      const choice = named === undefined ? await chosen(options, shell) : { file: named, isLesson: false };
      if (choice === null) return;
      const { file, isLesson } = choice;
      if (isLesson) {
        const { replay } = await import('../replay/replay.ts');
        done(await replay(file, { ...options, lesson: true }, shell));
        return;
      }
      const { loadSource } = await import('../load/load.ts');
      const source = await loadSource({ file, ...options, set: editsOf(options) }, shell);
      const { live, wantsDashboard, withoutDashboard } = await import('../run/live.ts');
      if (wantsDashboard(options, shell)) {
        done(await live(source, options, shell));
        return;
      }
      if (options.cast !== undefined) {
        const others = withoutDashboard(options).join(', ');
        throw new InputError(`--cast records the dashboard, so it cannot be used with ${others}`);
      }
      const { headless } = await import('../run/headless.ts');
      done(await headless(source, options, shell));
    });
}

/** `--strict` is a setting of the scenario too. */
function editsOf({
  set = [],
  strict,
}: {
  readonly set?: readonly string[];
  readonly strict?: true;
}): readonly string[] {
  return [...set, ...(strict === true ? ['strict=true'] : [])];
}

/** What also works with several scenarios, and with `--junit`. */
const FOR_SEVERAL = ['seed', 'set', 'strict', 'until', 'junit', 'force', 'json', 'quiet', 'tui', 'color'];

function checkForSeveral(options: Readonly<Record<string, unknown>>): void {
  const other = Object.keys(options).find((name) => !FOR_SEVERAL.includes(name));
  if (other !== undefined) throw new InputError(`--${other} works with one scenario only, and not with --junit`);
}

/** Without a scenario, the user can choose one; null for none. */
async function chosen(
  {
    json,
    quiet,
    junit,
    color,
  }: { readonly json?: true; readonly quiet?: true; readonly junit?: string; readonly color: boolean },
  shell: Shell,
): Promise<Choice | null> {
  if (json === true || quiet === true || junit !== undefined) {
    throw new InputError(`Which scenario?\n  hint: ${typed(shell.env)} list shows them`);
  }
  const { menu } = await import('../list/menu.ts');
  return menu(color, shell);
}
