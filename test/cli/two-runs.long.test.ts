/** `verify` with a fresh process that answers as the test says, and `diff --against` with a small earlier version. */
import childProcess, { execFileSync } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { diffAgainst } from '../../cli/diff/against.ts';
import { loadRevision } from '../../cli/diff/revision.ts';
import type { TrackRequest } from '../../cli/verify/child.ts';
import { digestRun } from '../../sim/compare/run-digest.ts';
import { SetupError, Simulation, type System } from '../../sim/index.ts';
import { reportOf } from '../../sim/report/report.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { replace, writeFiles } from '../support/cli/outside.ts';
import { greeters, systems as usual } from '../support/systems/greeters.ts';
import { oddGreeters } from './odd-greeters.ts';
import { answerTo, shown } from './sessions.ts';
import { copiedFolder } from './transcript.ts';

type Systems = ReadonlyMap<string, System>;

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\n';
const env = copiedFolder({ 'few.yaml': FEW, 'long.yaml': FEW.replace('3s', '30m') });
/** With one timer more, from this beat on. */
const hasty = (beat: number) =>
  oddGreeters(({ beats }, ctx) => void (beats === beat && ctx.setTimer({ kind: 'beat' }, 5, 1)));

describe('verify', () => {
  /** @returns what the fresh processes were asked, and `killed` for each end. */
  function freshProcess(answer: (request: TrackRequest, child: EventEmitter) => unknown) {
    const asked: unknown[] = [];
    replace(childProcess, 'fork', () => () => {
      const child = new EventEmitter();
      const send = (request: TrackRequest) => {
        asked.push([request.seed, request.untilUs, request.atMost]);
        setImmediate(() => answer(request, child));
      };
      setImmediate(() => child.emit('message', 'ready'));
      return Object.assign(child, { send, kill: () => asked.push('killed') });
    });
    return asked;
  }
  const running = (systems: Systems, ...more: readonly string[]) =>
    freshProcess(({ text, file, seed, overrides, untilUs, atMost }, child) => {
      const loaded = loadScenario(text, { file, seed, overrides: [...overrides, ...more], systems });
      if (loaded.ok)
        child.emit('message', { track: digestRun(loaded.plan, untilUs ?? undefined, atMost ?? undefined) });
    });

  test("takes the scenario's seed, and then the others from 1 on", async () => {
    const asked = running(usual);
    const setting = { env, isTerminal: true, tickMs: 100 };
    expect(await answerTo('verify few.yaml --set seed=2 --seeds 3', setting)).toMatchInlineSnapshot(`
      "few.yaml  3 seeds, 48 events: <good>same</>
      1 scenario, 3 seeds, three runs of each: no difference.
      ! <again>few.yaml: seed 1 of 3, 16 events<again>few.yaml: seed 2 of 3, 32 events<again>few.yaml: seed 3 of 3, 48 events<again>
      [exit 0]"
    `);
    await sim(['verify', 'few.yaml', '--until', '2s', '--events', '5'], { env });
    expect(asked).toEqual([['2', null, null], ['1', null, null], ['3', null, null], 'killed', ['1', 2e6, 5], 'killed']);
  });

  test('compares a number of events that is more than one batch', async () => {
    running(usual);
    expect(
      await answerTo('verify long.yaml --events 5003 --quiet', { env, isTerminal: true, tickMs: 100 }),
    ).toMatchInlineSnapshot(`
      "long.yaml  1 seed, 5,005 events: <good>same</>
      1 scenario, 1 seed, three runs of each: no difference.
      [exit 0]"
    `);
  });

  test('says where the fresh process differs', async () => {
    const answers: string[] = [];
    for (const [file, systems, more] of [
      ['few.yaml', hasty(2), 'nodes=2'],
      ['few.yaml', usual, 'nodes=3'],
      ['few.yaml', usual, 'duration=4s'],
    ] as const) {
      running(systems, more);
      answers.push(await answerTo(`verify ${file}`, { env }));
    }
    expect(answers.join('\n\n')).toMatchInlineSnapshot(`
      "few.yaml  1 seed, 16 events: DIFFERENT with seed 1
        a run in this process and one in a fresh process differ
        up to event 10 both agree
          event 11 is the first that differs; here it is event 11, at 2s (2000100 us): greeter-0 tells greeter-0: beat
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]

      few.yaml  1 seed, 16 events: DIFFERENT with seed 1
        a run in this process and one in a fresh process differ
        from the beginning
          event 1 is the first that differs; here it is event 1, at 0us (0 us): greeter-0 starts
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]

      few.yaml  1 seed, 16 events: DIFFERENT with seed 1
        a run in this process and one in a fresh process differ
        up to event 16 both agree
          the first event that differs is one of 17 to 22; here the first of these is the end of the run
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]"
    `);
  });

  test('gives a range of events if the fresh process has not kept each fingerprint', async () => {
    freshProcess((_, child) =>
      child.emit('message', { track: { events: 16, us: 0, fingerprint: '', trail: { every: 4, checks: ['none'] } } }),
    );
    expect(await answerTo('verify few.yaml', { env })).toMatchInlineSnapshot(`
      "few.yaml  1 seed, 16 events: DIFFERENT with seed 1
        a run in this process and one in a fresh process differ
        from the beginning
          the first event that differs is one of 1 to 4; here the first of these is event 1, at 0us (0 us): greeter-0 starts
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]"
    `);
  });

  test('says where two runs in this process differ', async () => {
    running(usual);
    let lastBeats = 0;
    const atTheEnd = oddGreeters(({ beats }, ctx) => {
      if (beats === 3 && ctx.self === 1 && lastBeats++ === 0) ctx.setTimer({ kind: 'beat' }, 1, 1);
      return undefined;
    });
    let crowds = 0;
    const { membership } = greeters;
    const populate = (config: { nodes: number }, ...rest: never[]) =>
      (membership.populate as (...args: unknown[]) => unknown)({ ...config, nodes: 2 + (crowds++ % 2) }, ...rest);
    const atTheStart = oddGreeters(() => undefined, { membership: { ...membership, populate } });
    const answers = [
      await answerTo('verify few.yaml --set duration=3001ms', { env, systems: atTheEnd }),
      await answerTo('verify few.yaml', { env, systems: atTheStart }),
    ];
    expect(answers.join('\n\n')).toMatchInlineSnapshot(`
      "few.yaml  1 seed, 17 events: DIFFERENT with seed 1
        two runs in this process, side by side, differ
        up to event 16 both agree
          one run:       event 17, at 3s (3000001 us): timer of greeter-1: beat (sequence 20, scheduled by 13), fingerprint d15856a91640f090
          the other run: event 17, at 3s (3000100 us): greeter-0 tells greeter-0: beat (sequence 14, scheduled by 10), fingerprint c03d0a8e2be95f5a
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]

      few.yaml  1 seed, 2 events: DIFFERENT with seed 1
        two runs in this process, side by side, differ
        from the beginning
          one run:       event 1, at 0us (0 us): greeter-0 starts (sequence -1, scheduled by the scenario), fingerprint 7aaba67b62ac497f
          the other run: event 1, at 0us (0 us): greeter-0 starts (sequence -1, scheduled by the scenario), fingerprint 62845909968fa359
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]"
    `);
  });

  test.each([
    ['message', { error: 'it throws' }, 'it throws'],
    ['exit', 9, 'the fresh process ended with code 9'],
    ['error', new Error('it cannot start'), 'it cannot start'],
  ])('reports the %s of a fresh process that has no track as a bug', async (event, value, reason) => {
    freshProcess((_, child) => child.emit(event, value));
    const { code, err } = await sim(['verify', 'few.yaml'], { env });
    expect([code, err.split('\n')[1]]).toEqual([70, `  in a fresh process: ${reason}`]);
  });

  test('says that a fresh process has run out of memory', async () => {
    freshProcess((_, child) => Object.assign(child, { exitCode: 2 }).emit('exit', 2));
    expect(await answerTo('verify few.yaml', { env })).toMatch(/^! Out of memory: .*\[exit 2\]$/s);
  });

  test('ends at a signal after a batch of 5,000 events, and waits for no answer', async () => {
    freshProcess(() => {});
    expect(
      await answerTo('verify long.yaml few.yaml --seeds 2', { env, signal: { name: 'SIGTERM', afterTurns: 1 } }),
    ).toBe('long.yaml  1 seed, 5,002 events: same\n[exit 143]');
  });
});

describe('diff --against', () => {
  function repositoryWith(files: Readonly<Record<string, string>>): string {
    const folder = temporaryFolder();
    writeFiles(folder, files);
    for (const command of ['init --quiet', 'add .', 'commit --quiet --message=Earlier'])
      execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...command.split(' ')], {
        cwd: folder,
      });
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
        "outcomes": [],
        "events": 1198
      }
      ! <again>comparing states: 0us of 3m20s<again>outcome of HEAD: 0us of 3m20s<again>outcome of HEAD: 2m47s of 3m20s<again>outcome of now: 0us of 3m20s<again>outcome of now: 2m47s of 3m20s<again>
      [exit 0]"
    `);
  });

  test('shows the raw state if the readable one hides what differs', async () => {
    const describe = { ...greeters.describe, state: () => ({}) };
    const [earlier, now] = [1, 2].map((step) =>
      oddGreeters((state) => ({ ...state, heard: state.heard + step }), { describe }),
    );
    expect(await against(earlier, {}, { systems: now })).toMatchInlineSnapshot(`
      "  HEAD                                            | now

      The first state that differs: greeter-0, at 1s
        heard: 1                                        | heard: 2

      What led to it
        event 3: timer of greeter-0: beat                 event 3: timer of greeter-0: beat

      The outcomes are the same.
      [exit 1]"
    `);
  });

  test('fails if only the outcomes differ', async () => {
    const failed = (...args: Parameters<typeof reportOf>) => ({ ...reportOf(...args), result: 'failed' });
    expect(await against(usual, {}, {}, 'few.yaml', { reportOf: failed })).toMatch(
      /All states are the same.*\n {2}result: failed +\| result: passed\n\[exit 1\]$/s,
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
    function Refusing(): never {
      throw new SetupError('too many');
    }
    expect(await against(usual, {}, {}, 'few.yaml', { Simulation: Refusing })).toBe(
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
