/** The commands for studies, on one host or on many. */
import { Option } from '@commander-js/extra-typings';
import type { AddCommand, OptionsOf } from '../../../cli/commands/command.ts';
import { AS_JSON, collect, FORCE, NO_COLOR, QUIET, SET, WORKERS } from '../../../cli/commands/options.ts';

export type StudyOptions = OptionsOf<typeof studyCommand>;
export const studyCommand = (add: AddCommand) =>
  add({
    name: 'study',
    summary: 'run a parameter sweep: many settings and seeds, with plots and confidence intervals',
    description:
      'Runs a parameter sweep: each combination of settings (a cell) with the same seeds, on all cores. Writes a folder with plots and tables (docs/how-to/run-studies.md). Runs that are already in the folder are not repeated.',
    notes:
      'Exit codes: 0 all runs finished, 1 a contract violation, or a result outside the tolerance of its published value, 2 the study is invalid, 130 interrupted.',
    examples: [
      'study studies/stabilize-and-churn',
      'study chord-churn --vary "nodes=16,64,256" --repeat 20',
      'study chord-churn --vary "config.successors=2,4,8" --measure "lookups wrong"',
    ],
  })
    .argument('<file>', 'a study (YAML), or a scenario to vary or to repeat')
    .option(
      '--vary <path=values>',
      'a setting and its values: --vary nodes=64,256; or a factor of the file (repeatable)',
      collect,
    )
    .option('--metric, --measure <name>', 'a metric of the report: --measure "lookups wrong" (repeatable)', collect)
    .option('--runs, --repeat <n>', 'the number of runs of each combination')
    .option(...SET)
    .option('--out <dir>', 'the folder for the results; default: out/studies/ and the name of the file')
    .option(...FORCE)
    .option('--shard <part/parts>', 'run only a part of the study: --shard 3/10')
    .option(...WORKERS)
    .option(...AS_JSON)
    .addOption(
      new Option(
        '--queue <url>',
        'let `worker` commands on other hosts execute the runs: --queue redis://host',
      ).conflicts('workers'),
    )
    .option(...QUIET)
    .option(...NO_COLOR);

export type MergeOptions = OptionsOf<typeof mergeCommand>;
export const mergeCommand = (add: AddCommand) =>
  add({
    name: 'merge',
    summary: 'merge the results of shards',
    description:
      'Merges the journals (logs of finished runs) in these folders, and writes the results. If runs are missing, it lists them, and the exit code is 4.',
  })
    .argument('<folders...>', 'the folders of all shards')
    .option('--out <dir>', 'the folder for the results; default: the first folder')
    .option(...FORCE)
    .option(...NO_COLOR);

export type WorkerOptions = OptionsOf<typeof workerCommand>;
export const workerCommand = (add: AddCommand) =>
  add({
    name: 'worker',
    summary: 'execute the runs of a distributed study',
    description:
      'Executes the runs of every `study --queue` with the same URL, on all cores, until it is stopped (docs/how-to/run-studies.md).',
    notes: 'Exit codes: 130 interrupted, 2 the server is unreachable or needs another version of Peerscope.',
    examples: ['worker redis://:password@host:6379', 'worker postgres://user:password@host/database --workers 4'],
  })
    .argument('<url>', 'the URL of a Redis or PostgreSQL server')
    .option(...WORKERS)
    .option(...QUIET);
