/** Reads a study from its file, or makes one from a scenario and options. */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parse } from 'yaml';
import { resolveScenario } from '../../platform/load/find.ts';
import { loadSource, type Source } from '../../platform/load/load.ts';
import { findStudyQuestion, readText } from '../../platform/load/read.ts';
import { fitsInMemory } from '../../platform/load/run-size.ts';
import { InputError, invalidOption } from '../../platform/process/errors.ts';
import { resolveUserPath } from '../../platform/process/user.ts';
import { Problems } from '../../sim/scenario/errors/problem.ts';
import { formatProblems } from '../../sim/scenario/load.ts';
import {
  type MapEntry,
  mapTree,
  type Tree,
  toRawValue,
  treeFromRaw,
  type ValueSource,
} from '../../sim/scenario/syntax/tree.ts';
import { treeFromYaml } from '../../sim/scenario/syntax/yaml.ts';
import { listScenarios, type ScenarioEntry } from '../../sim/tools/study/scenarios.ts';
import { buildStudy, parseStudySettings, type Study, toOverride } from '../../sim/tools/study/study.ts';
import type { StudyOptions } from '../commands/studies.ts';
import type { Shell } from '../shell/shell.ts';

interface StudyRequest extends Pick<StudyOptions, 'vary' | 'measure' | 'repeat' | 'set'> {
  /** A study, or a scenario to vary or to repeat. */
  readonly file: string;
}

export interface LoadedStudy {
  readonly study: Study;
  readonly sources: readonly (Source & ScenarioEntry)[];
  /** The study as a file has it. */
  readonly plain: Readonly<Record<string, unknown>>;
}

/** @throws InputError with everything that is wrong. */
export async function loadStudy(request: StudyRequest, shell: Shell): Promise<LoadedStudy> {
  const file = resolveScenario(request.file, shell.env);
  const found = request.vary === undefined ? readText(file, shell.env) : '';
  const isScenario = request.vary !== undefined || (findStudyQuestion(found) === null && SYSTEM.test(found));
  if (!isScenario && findStudyQuestion(found) === null)
    throw new InputError(`${file} is not a study: it has no \`study:\`\n  hint: --vary nodes=64,256 varies a scenario`);
  const text = isScenario ? '' : found;
  const problems = new Problems(file);
  const stop = () => new InputError(formatProblems(problems.sorted(), text));
  const written = isScenario
    ? treeFromRaw({ study: defaultQuestion(request), scenario: file })
    : treeFromYaml(text, problems);
  const root = written === null ? null : withOptions(written, request);
  const settings = root === null ? null : parseStudySettings(root, problems);
  if (root === null || settings === null) throw stop();
  const sources: (Source & ScenarioEntry)[] = [];
  for (const entry of listScenarios(settings)) {
    const nextToStudy = join(dirname(file), entry.file);
    const isPath = !isScenario && existsSync(resolveUserPath(nextToStudy, shell.env));
    // With another system, the measures are that system's, and the file alone may not be valid for it.
    const edits = { ...settings.set, ...entry.set };
    const set = 'system' in edits ? Object.entries(edits).map(([path, value]) => toOverride({ path, value })) : [];
    sources.push({ ...entry, ...(await loadSource(isPath ? nextToStudy : entry.file, { set }, shell)) });
  }
  const bases = sources.map((source) => ({ ...source, checkSize: fitsInMemory }));
  const study = buildStudy(settings, bases, problems);
  if (study === null) throw stop();
  return { study, sources, plain: toRawValue(root) as LoadedStudy['plain'] };
}

/** Only a scenario has this key. */
const SYSTEM = /^system:/m;

/** `chord-churn by nodes`. */
function defaultQuestion({ file, vary = [] }: StudyRequest): string {
  const factors = vary.map((text) => text.split('=')[0]);
  const name = basename(file).replace(/\.ya?ml$/, '');
  return factors.length === 0 ? `${name}, repeated` : `${name} by ${factors.join(' and ')}`;
}

/** Options replace what the file has. Their values are YAML. */
function withOptions(root: Tree, { vary = [], set = [], measure, repeat }: StudyRequest): Tree {
  if (root.kind !== 'map') return root;
  const entries = new Map(root.entries);
  const put = (key: string, option: string, value: unknown) => {
    const source: ValueSource = { kind: 'option', option };
    entries.set(key, { keySource: source, tree: treeFromRaw(value, source) } satisfies MapEntry);
  };
  const { scenario, ...factors } = Object.fromEntries(vary.map((text) => parseAssignment('--vary', text, parseLevels)));
  if (scenario !== undefined) put('scenario', '--vary', scenario);
  if (vary.length > 0) put('vary', '--vary', factors);
  if (set.length > 0)
    put('set', '--set', Object.fromEntries(set.map((text) => parseAssignment('--set', text, parseValue))));
  if (measure !== undefined) {
    const written = entries.get('measure')?.tree;
    put(
      'measure',
      '--measure',
      written?.kind === 'map' ? { ...(toRawValue(written) as object), metrics: measure } : measure,
    );
  }
  if (repeat !== undefined) put('repeat', '--repeat', parseValue('--repeat', repeat));
  return mapTree(root.source, entries);
}

type Read = (option: string, text: string) => unknown;

function parseAssignment(option: string, text: string, read: Read): readonly [string, unknown] {
  const [, path, rest] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
  if (path === undefined) throw invalidOption(option, text, 'path=value');
  return [path.trim(), read(`${option} ${path}`, rest)];
}

/** `64,256,1024`, or a range: `{ from: 64, to: 1024, times: 2 }`. */
const parseLevels: Read = (option, text) => parseValue(option, text.startsWith('{') ? text : `[${text}]`);

const parseValue: Read = (option, text) => {
  try {
    return parse(text);
  } catch (error) {
    throw invalidOption(option, text, `YAML: ${(error as Error).message}`);
  }
};
