/** Every way to get a verdict. Each takes a row of the matrix, and returns what a user sees. */
import { execFile } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { vi } from 'vitest';
import { fuzz } from '../../../lib/test.ts';
import { sim } from '../../extensions/support/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import * as own from './systems.ts';

export interface Circumstance {
  /** Replaces keys of `SCENARIO`. */
  readonly scenario?: Readonly<Record<string, unknown>>;
  /** More arguments, by command. */
  readonly flags?: Readonly<Record<string, readonly string[]>>;
  /** More options of `fuzz`. */
  readonly options?: object;
}

const SCENARIO = {
  system: 'saboteurs',
  nodes: 2,
  duration: '1m',
  config: {},
  workload: [{ ask: { every: '500ms' } }],
  expect: [{ safe: 'always' }],
};

const root = temporaryFolder();
const systems = new Map(Object.entries(own));
const pathOf = (name: string) => fileURLToPath(new URL(name, import.meta.url));
const scenarioOf = (row: Circumstance) => ({ ...SCENARIO, ...row.scenario });

export function withProgress(row: Circumstance, property = 'progress', within = '10s'): Circumstance {
  const scenario = scenarioOf(row);
  return {
    ...row,
    scenario: { ...scenario, expect: [...scenario.expect, { [property]: `stable within ${within} of quiescence` }] },
  };
}

async function command(line: string, row: Circumstance, edits = {}, ...more: string[]) {
  const folder = mkdtempSync(join(root, 'cell-'));
  const words = line.split(' ');
  writeFileSync(join(folder, 's.yaml'), JSON.stringify({ ...scenarioOf(row), ...edits }));
  const args = [...words, ...(row.flags?.[words[0]] ?? []), ...more];
  if (STARTS_WORKERS.includes(words[0])) return runAsProcess([...args, '--systems', pathOf('./systems.ts')], folder);
  const { code, out, err } = await sim(args, { systems, env: { INIT_CWD: folder } });
  return { code, text: out + err };
}

function live(row: Circumstance) {
  const { system, config } = scenarioOf(row);
  // The default timeout is 100 ms of real time at this speed. On a busy host, that starts a retry storm.
  const edits = /saboteurs/i.test(system) ? { config: { ...config, timeoutUs: 10_000_000 } } : {};
  return command('live s.yaml --no-multicast --speed 10', withProgress(row), edits);
}

/** Threads and processes start several times faster from the bundle than from the sources. */
const STARTS_WORKERS = ['hunt', 'study', 'verify', 'live'];

function runAsProcess(args: readonly string[], cwd: string): Promise<{ code: number; text: string }> {
  const { NODE_ENV, VITEST, INIT_CWD, npm_lifecycle_event, ...env } = process.env;
  return new Promise((resolve) => {
    execFile(process.execPath, [pathOf('../../../scripts/sim.mjs'), ...args], { cwd, env }, (error, out, err) =>
      resolve({ code: error === null ? 0 : Number(error.code ?? -1), text: out + err }),
    );
  });
}

async function fuzzed(row: Circumstance, eventually: readonly string[]) {
  const { system, workload, expect: expected, ...rest } = scenarioOf(row);
  const always = Object.keys(expected[0] ?? SCENARIO.expect[0]);
  const options = {
    ...rest,
    operations: Object.assign({}, ...workload),
    runs: 3,
    within: '10s',
    always,
  };
  const texts: string[] = [];
  const warnings = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void texts.push(String(text)));
  try {
    await new Promise((resolve) => {
      const test = (_name, _options, body) => resolve(body({ filePath: join(root, 'some.test.ts') }));
      // A copy, because each warning is printed only once for a system.
      fuzz('a test', { ...systems.get(system) }, { ...options, eventually, ...row.options, test });
    });
    return { code: 0, text: texts.join('\n') };
  } catch (error) {
    return { code: 1, text: [...texts, (error as Error).message].join('\n') };
  } finally {
    warnings.mockRestore();
  }
}

/** The model checker takes a script of two operations in place of the workload. */
function check(row: Circumstance) {
  const { workload, config } = scenarioOf(row);
  const script = workload.length === 0 ? [] : ['1s', '2s'].map((at) => ({ at, ask: { node: 0 } }));
  return command('check s.yaml --quiet', row, {
    workload: [],
    faults: [],
    script,
    config: { ...config, ...(config.after && { after: 1 }) },
  });
}

function maelstrom(row: Circumstance) {
  const { system, config } = scenarioOf(row);
  const { sabotage = { swallowers: 'swallows', halfSaboteurs: 'half' }[system] ?? 'none', after = 0 } = config;
  const line = 'maelstrom test -w unique-ids --node-count 2 --rate 2 --time-limit 60 --shrink-seconds 0 --quiet';
  return command(line, row, {}, '--bin', pathOf('./testdata/ids.cjs'), sabotage, String(after));
}

const HUNT = 'hunt s.yaml --seeds 3 --workers 1 --quiet';
const STUDY = 'study s.yaml --vary nodes=2 --repeat 2 --workers 1 --quiet';

/** `+ progress`: the scenario also expects progress. Without that, its invariant cannot notice a stall. */
export const COLUMNS = {
  run: (row) => command('run s.yaml --quiet', row),
  'run + progress': (row) => command('run s.yaml --quiet', withProgress(row)),
  hunt: (row) => command(HUNT, row),
  'hunt + progress': (row) => command(HUNT, withProgress(row)),
  fuzz: (row) => fuzzed(row, []),
  'fuzz + progress': (row) => fuzzed(row, ['progress']),
  check,
  study: (row) => command(STUDY, row, {}, '--measure', 'expectations met'),
  verify: (row) => command('verify s.yaml --seeds 1 --quiet', row),
  'live + progress': live,
  'maelstrom test': maelstrom,
} satisfies Record<string, (row: Circumstance) => Promise<{ code: number; text: string }>>;
