/** The commands that compare runs. */

import type { AddCommand, OptionsOf } from './command.ts';
import { AS_JSON, collect, NO_COLOR, QUIET } from './options.ts';

export type VerifyOptions = OptionsOf<typeof verifyCommand>;
export const verifyCommand = (add: AddCommand) =>
  add({
    name: 'verify',
    summary: 'check that a scenario is deterministic',
    description:
      'Checks determinism: runs each scenario twice in this process, in lockstep, and once in a new process. Reports the first event that differs.',
    notes:
      'Exit codes: 0 no difference, 1 a contract violation, 2 a scenario is invalid, 3 two runs of one scenario differ.',
    examples: [
      'verify chord-churn',
      'verify chord-ring gossip-zombie --seeds 200 --events 20000',
      'verify out/studies/stabilize-and-churn --sample 20',
    ],
  })
    .argument('<scenarios...>', 'scenario files (YAML)')
    .option('--seeds <n>', "number of seeds: the scenario's own, then 1, 2, 3, …", '1')
    .option('--set <path=value>', 'override a setting in all scenarios (repeatable)', collect)
    .option('--until <time>', 'compare up to this virtual time')
    .option('--events <n>', 'compare only this many events of each run')
    .option('--sample <n>', 'for a study: re-run this many of its runs, and compare them with its journal')
    .option(...AS_JSON)
    .option(...QUIET)
    .option(...NO_COLOR);

export type DiffOptions = OptionsOf<typeof diffCommand>;
export const diffCommand = (add: AddCommand) =>
  add({
    name: 'diff',
    summary: 'find the first event at which two runs differ, and show both side by side',
    description:
      'Runs two recordings or scenarios in lockstep, and stops at the first difference. With one file, the second run is the same scenario with --set or --seed.',
    notes: 'Exit codes: 0 both runs are the same, 1 they differ, 2 invalid input.',
    examples: [
      'diff chord-churn --set config.successors=2',
      'diff gossip-zombie --set variant=hardened',
      'diff chord-churn --against HEAD~1',
      'diff before.recording after.recording',
    ],
  })
    .argument('<a>', 'a recording or a scenario')
    .argument('[b]', 'the second one; default: <a> again')
    .option('--against <revision>', 'compare with the code of an earlier commit: --against HEAD~1')
    .option(
      '--set <path=value>',
      'override a setting in the second scenario, or with --against in both (repeatable)',
      collect,
    )
    .option('--seed <seed>', 'a seed for the second scenario')
    .option('--until <time>', 'compare up to this virtual time')
    .option(...AS_JSON)
    .option(...NO_COLOR);
