import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { diffAgainst } from '../../../cli/diff/against.ts';
import { loadRevision } from '../../../cli/diff/revision.ts';
import { SetupError, Simulation, type System } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { replace, writeFiles } from '../../support/cli/outside.ts';
import { smallRepository } from '../../support/repository.ts';
import { editSystem } from '../../support/systems/edit-system.ts';
import { greeters, systems as usual } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { shown } from '../sessions.ts';
import { copiedFolder } from '../transcript.ts';
import { commitAll } from './support.ts';

type Systems = ReadonlyMap<string, System>;

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\n';
const env = copiedFolder({ 'few.yaml': FEW, 'long.yaml': FEW.replace('3s', '30m') });

describe('diff --against', () => {
  function repositoryWith(files: Readonly<Record<string, string>>): string {
    const folder = temporaryFolder();
    writeFiles(folder, files);
    commitAll(folder);
    return folder;
  }
  /** Its modules take their parts from the test, which saves bundling the whole simulator. */
  const repository = repositoryWith({
    'package.json': '{ "version": "0.0.1" }',
    'protocols/registry.ts':
      "import { version } from '../package.json';\nexport const systems = [version, require('node:path').sep];",
    'sim/index.ts': 'export function Simulation(...args) { return new globalThis.earlier.Simulation(...args); }',
    'sim/report/report.ts': 'export const reportOf = (...args) => globalThis.earlier.reportOf(...args);',
    'sim/scenario/load.ts': `export const loadScenario = (text, options) => globalThis.earlier.load(text, options);
export const formatProblems = (...args) => globalThis.earlier.formatProblems(...args);`,
  });
  const broken = repositoryWith({ 'sim/index.ts': [1, 2, 3].map((number) => `import './${number}.ts';`).join('\n') });

  async function against(
    systems: Systems,
    options: object = {},
    setting: Setting = {},
    file = 'few.yaml',
    parts: object = {},
  ) {
    const load = (text: string, given: object) => loadScenario(text, { file, ...given, systems });
    vi.stubGlobal('earlier', { Simulation, reportOf, formatProblems, load, ...parts });
    const run = inShell((shell) => diffAgainst(file, 'HEAD', { color: false, ...options }, shell, repository), {
      env,
      ...setting,
    });
    return run.then(shown, (error: Error) => error.message);
  }

  test('bundles JSON and modules of Node, and names the revision in a stack', async () => {
    const earlier = await loadRevision('HEAD', repository);
    expect(earlier.systems).toEqual(['0.0.1', join('a', 'b')[1]]);
    // Vitest writes stacks in a way of its own.
    replace(Error, 'prepareStackTrace', () => undefined as never);
    vi.stubGlobal('earlier', { reportOf: () => new Error().stack });
    expect(earlier.reportOf(null as never, null as never)).toMatch(/\(HEAD:\d+:\d+\)/);
  });

  test('finds nothing in the same code, with the same seed, and shows its progress', async () => {
    const options = { json: true, seed: '5', set: ['duration=200s', 'network.latency={ exponential: 10ms }'] };
    expect(await against(usual, options, { isTerminal: true, tickMs: 100 })).toMatchInlineSnapshot(`
      "{
        "against": "HEAD",
        "state": null,
        "notCompared": [],
        "step": null,
        "outcomes": [],
        "events": 1198
      }
      ! <again>comparing states: 0us of 3m20s<again>comparing effects: 0us of 3m20s<again>comparing effects: 2m47s of 3m20s<again>results of HEAD: 3m20s of 3m20s<again>results of now: 3m20s of 3m20s<again>
      [exit 0]"
    `);
  });

  test('shows the raw state if the readable one hides what differs', async () => {
    const describe = { ...greeters.describe, state: () => ({}) };
    const [earlier, now] = [1, 2].map((step) =>
      customGreeters((state) => ({ ...state, heard: state.heard + step }), { describe }),
    );
    expect(await against(earlier, {}, { systems: now })).toMatchInlineSnapshot(`
      "  HEAD                                            | now

      The first state that differs: greeter-0, at 1s
        heard: 1                                        | heard: 2

      Its inputs at that time
        event 3: timer of greeter-0: beat                 event 3: timer of greeter-0: beat

      The effects of each step are identical.

      The results are identical.
      [exit 1]"
    `);
  });

  test('fails if only the outcomes differ', async () => {
    const failed = (...args: Parameters<typeof reportOf>) => ({ ...reportOf(...args), result: 'failed' });
    expect(await against(usual, {}, {}, 'few.yaml', { reportOf: failed })).toMatch(
      /All states are identical.*\n {2}result: failed +\| result: passed\n\[exit 1\]$/s,
    );
  });

  test('fails if only an effect differs', async () => {
    const effects = (all) => [...all, { kind: 'cancelTimer', name: 'unset', target: 0 }];
    expect(await against(new Map([['greeters', editSystem(greeters, { effects })]]))).toMatch(
      /All states are identical.*step that differs.*cancelTimer.*results are identical.\n\[exit 1\]$/s,
    );
  });

  test('ends at a signal', async () => {
    expect(await against(usual, {}, { signal: { name: 'SIGINT', afterTurns: 1 } }, 'long.yaml')).toBe('[exit 130]');
  });

  test('says what it cannot run', async () => {
    await sim(['few.yaml', '--quiet', '--record', 'few.recording'], { env });
    expect(await against(usual, {}, {}, 'few.recording')).toBe(
      '--against works with scenarios; few.recording is a recording',
    );
    expect(await against(new Map())).toMatch(/^HEAD cannot run this scenario:\nfew\.yaml:1:9: system: /);
    function refuse(): never {
      throw new SetupError('too many');
    }
    expect(await against(usual, {}, {}, 'few.yaml', { Simulation: refuse })).toBe(
      'HEAD cannot run this scenario: too many',
    );
  });

  test('names five problems of a version that does not build, and needs git', async () => {
    const message = await loadRevision('HEAD', broken).catch((error: Error) => error.message);
    expect(`${message}`.split('\n')).toHaveLength(6);
    vi.stubEnv('PATH', broken);
    await expect(loadRevision('HEAD', repository)).rejects.toThrow('--against needs git, which is not installed');
  });
});

test('with the real simulator in the commit, it names the first state that a changed line makes different', async () => {
  const { path, remove } = smallRepository(['sim', 'package.json'], {});
  onTestFinished(remove);
  const source = readFileSync(new URL('../../support/systems/greeters.ts', import.meta.url), 'utf8');
  const changed = source.replace('../../../sim', '../sim').replace('state.heard + 1', 'state.heard + 2');
  writeFiles(path, { 'protocols/registry.ts': changed });
  commitAll(path);
  const against = (revision: string) =>
    inShell((shell) => diffAgainst('few.yaml', revision, { color: false }, shell, path), { env });
  const { code, out } = await against('HEAD');
  expect(out).toMatch(/differs: greeter-0, at 1s\n +heard: 2 +\| heard: 1\n\nIts inputs at that time\n.*beat/);
  expect(code).toBe(1);
  await expect(against('yesterday')).rejects.toThrow('--against: found "yesterday", expected a commit');
});
