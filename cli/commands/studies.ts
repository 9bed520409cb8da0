/** The commands for studies, on one machine or on many. */
import { Option } from '@commander-js/extra-typings';
import type { AddCommand, OptionsOf } from './command.ts';
import { AS_JSON, collect, NO_COLOR, QUIET, SET, WORKERS } from './options.ts';

export type StudyOptions = OptionsOf<typeof studyCommand>;
export const studyCommand = (add: AddCommand) =>
  add({
    name: 'study',
    summary: 'run a scenario with many settings and seeds, and show how its numbers depend on them',
    description:
      'Runs each combination of settings with the same seeds, on all cores, and writes a folder with plots and tables (docs/studies.md). Runs that the folder has already are not repeated.',
    notes: `Exit codes: 0 all runs ended, 1 some broke a rule or a figure is outside its published band,
2 the study is invalid, 130 interrupted.`,
    examples: [
      'study scenarios/studies/stabilize-and-churn.yaml',
      'study chord-churn --vary nodes=16,64,256 --repeat 20',
      "study chord-churn --vary config.successors=1,4,8 --measure 'lookups wrong'",
    ],
  })
    .argument('<file>', 'a study (YAML), or a scenario to vary or to repeat')
    .option('--vary <path=values>', 'a setting and its values: --vary nodes=64,256 (repeatable)', collect)
    .option('--measure <name>', 'a number of the report: --measure "lookups wrong" (repeatable)', collect)
    .option('--repeat <n>', 'the number of runs of each combination')
    .option(...SET)
    .option('--out <dir>', 'the folder for the results; default: out/studies/ and the name of the file')
    .option('--shard <part/parts>', 'run only a part of the study: --shard 3/10')
    .option(...WORKERS)
    .option(...AS_JSON)
    .addOption(
      new Option(
        '--queue <url>',
        'let `worker` commands on any machines make the runs: --queue redis://host',
      ).conflicts('workers'),
    )
    .option(...QUIET)
    .option(...NO_COLOR);

export type MergeOptions = OptionsOf<typeof mergeCommand>;
export const mergeCommand = (add: AddCommand) =>
  add({
    name: 'merge',
    summary: 'join the folders of shards',
    description:
      'Joins the journals in these folders, and writes the results. If runs are missing, it names them, and the exit code is 4.',
  })
    .argument('<folders...>', 'the folders of all shards')
    .option('--out <dir>', 'the folder for the results; default: the first folder')
    .option(...NO_COLOR);

export type WorkerOptions = OptionsOf<typeof workerCommand>;
export const workerCommand = (add: AddCommand) =>
  add({
    name: 'worker',
    summary: 'make runs for studies on other machines',
    description:
      'Makes the runs of each `study --queue` with the same address, on all cores, until it is stopped (docs/studies.md).',
    notes: 'Exit codes: 130 ended by Ctrl-C, 2 the server does not answer or needs another version of Peerscope.',
    examples: ['worker redis://:password@host:6379', 'worker postgres://user:password@host/database --workers 4'],
  })
    .argument('<url>', 'a Redis or PostgreSQL server')
    .option(...WORKERS)
    .option(...QUIET);
