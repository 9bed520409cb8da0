/** What `verify` asks of its other process, and what it makes of each answer, also of those that a sound one never gives. */
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { describe, expect, test, vi } from 'vitest';
import { runProgram } from '../../cli/program.ts';
import { InternalError } from '../../cli/shell/errors.ts';
import { outOfMemory } from '../../cli/shell/memory.ts';
import type { TrackRequest } from '../../cli/verify/child.ts';
import { FreshProcess } from '../../cli/verify/fresh-process.ts';
import { digestRun, type RunDigest } from '../../sim/compare/run-digest.ts';
import type { System } from '../../sim/index.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';
import { inShell, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { replace, writeFiles } from '../support/cli/outside.ts';
import { systems as greeters } from '../support/systems/greeters.ts';
import { oddGreeters } from './odd-greeters.ts';
import { answerTo } from './sessions.ts';

const env = { INIT_CWD: temporaryFolder() };
const FEW = 'system: greeters\nseed: 2\nnodes: 2\nduration: 3s\n';
writeFiles(env.INIT_CWD, {
  'few.yaml': FEW,
  'long.yaml': FEW.replace('3s', '1000h'),
  'broken.yaml': `${FEW}config: { breaksAtBeat: 1 }\n`,
  'crash.yaml': `${FEW}faults: [{ at: 2500ms, crash: greeter-1 }]\n`,
});

class Child extends EventEmitter {
  readonly requests: TrackRequest[] = [];
  exitCode: number | null = null;
  isEnded = false;
  onRequest = (_: TrackRequest) => {};

  send(request: TrackRequest): void {
    this.requests.push(request);
    this.onRequest(request);
  }

  kill(): void {
    this.isEnded = true;
  }
}

/** Each new process does what the test says. @returns those that were started. */
function children(onRequest: (request: TrackRequest, child: Child) => void, isReady = true): readonly Child[] {
  const all: Child[] = [];
  replace(childProcess, 'fork', () => () => {
    const child = new Child();
    child.onRequest = (request) => void setImmediate(() => onRequest(request, child));
    if (isReady) setImmediate(() => child.emit('message', 'ready'));
    all.push(child);
    return child;
  });
  return all;
}

function trackFor({ text, untilUs, atMost, ...rest }: TrackRequest, systems: ReadonlyMap<string, System>): RunDigest {
  const loaded = loadScenario(text, { ...rest, systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  return digestRun(loaded.plan, untilUs ?? undefined, atMost ?? undefined);
}

const answering = (change = (track: RunDigest, _: TrackRequest) => track) =>
  children((request, child) => child.emit('message', { track: change(trackFor(request, greeters), request) }));

describe('the other process', () => {
  test('gets the seed of the scenario first, then the others from 1, and is ended after its scenario', async () => {
    const all = answering();
    expect(await answerTo('verify few.yaml crash.yaml --seeds 3', { env })).toMatchInlineSnapshot(`
      "few.yaml    3 seeds, 48 events: same
      crash.yaml  3 seeds, 48 events: same
      2 scenarios, 6 seeds, three runs of each: no difference.
      [exit 0]"
    `);
    expect(all.map(({ requests, isEnded }) => [requests.map(({ seed }) => seed).join(), isEnded])).toEqual([
      ['2,1,3', true],
      ['2,1,3', true],
    ]);
  });

  test.each([
    ['', { untilUs: null, atMost: null, overrides: [] }],
    ['--until 3s', { untilUs: null }],
    ['--until 2s --events 1', { untilUs: 2_000_000, atMost: 1 }],
    ['--set nodes=3', { overrides: ['nodes=3'] }],
  ])('is told the limits of "%s"', async (options, limits) => {
    const all = answering();
    expect(await answerTo(`verify few.yaml ${options}`, { env })).toMatch(/no difference\.\n\[exit 0\]$/);
    expect(all[0].requests).toMatchObject([{ file: 'few.yaml', text: FEW, ...limits }]);
  });

  const REQUEST = { file: 'few.yaml', text: FEW, overrides: [], seed: '1', untilUs: null, atMost: null };
  const exits = (code: number) => (child: Child) => {
    child.exitCode = code;
    child.emit('exit', code);
  };

  test.each<[string, (child: Child) => unknown, string | null]>([
    ['ends', exits(1), 'the fresh process ended with code 1'],
    ['cannot be reached', (child) => child.emit('error', new Error('no channel')), 'no channel'],
    ['has an error', (child) => child.emit('message', { error: 'no run' }), 'no run'],
    ['has no memory left', exits(2), null],
  ])('that %s is an error here', async (_, act, message) => {
    children((_request, child) => act(child));
    const error = await new FreshProcess(null).track(REQUEST).catch((found: unknown) => found);
    expect(error).toEqual(message === null ? outOfMemory() : new InternalError(`in a fresh process: ${message}`));
  });

  test('gets no request before it is ready, and does not fail when it is ended', async () => {
    const all = children(() => {}, false);
    const fresh = new FreshProcess(null);
    const settled = vi.fn();
    const turn = () => new Promise((resolve) => setImmediate(resolve));
    void fresh.track(REQUEST).then(settled, settled);
    await turn();
    expect(all[0].requests).toEqual([]);
    all[0].emit('message', 'ready');
    await turn();
    fresh.close();
    all[0].emit('exit', null);
    await turn();
    expect([all[0].requests, all[0].isEnded, settled.mock.calls]).toEqual([[REQUEST], true, []]);
  });
});

describe('a run that differs elsewhere', () => {
  const wrongAt = (place: number) => (track: RunDigest) => ({
    ...track,
    trail: { ...track.trail, checks: track.trail.checks.map((check, index) => (index === place ? '' : check)) },
  });
  const coarse = (track: RunDigest) => ({ ...track, trail: { every: 4, checks: [track.trail.checks[3], ''] } });
  const longer = (track: RunDigest) => ({ ...track, events: track.events + 1 });

  test('is told as exactly as its checks allow, and no further seed is tried', async () => {
    const texts: string[] = [];
    let change = (track: RunDigest) => track;
    answering((track) => change(track));
    for (change of [wrongAt(0), wrongAt(1), wrongAt(4), coarse, longer])
      texts.push(await answerTo('verify few.yaml --seeds 2', { env }));
    expect(texts.join('\n\n')).toMatchInlineSnapshot(`
      "few.yaml  1 seed, 16 events: DIFFERENT with seed 2
        a run in this process and one in a fresh process differ
        from the beginning
          event 1 is the first that differs; here it is event 1, at 0us (0 us): greeter-0 starts
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]

      few.yaml  1 seed, 16 events: DIFFERENT with seed 2
        a run in this process and one in a fresh process differ
        up to event 1 both agree
          event 2 is the first that differs; here it is event 2, at 0us (0 us): greeter-1 starts
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]

      few.yaml  1 seed, 16 events: DIFFERENT with seed 2
        a run in this process and one in a fresh process differ
        up to event 4 both agree
          event 5 is the first that differs; here it is event 5, at 1s (1000100 us): greeter-0 tells greeter-0: beat
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]

      few.yaml  1 seed, 16 events: DIFFERENT with seed 2
        a run in this process and one in a fresh process differ
        up to event 4 both agree
          the first event that differs is one of 5 to 8; here the first of these is event 5, at 1s (1000100 us): greeter-0 tells greeter-0: beat
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]

      few.yaml  1 seed, 16 events: DIFFERENT with seed 2
        a run in this process and one in a fresh process differ
        up to event 16 both agree
          event 17 is the first that differs; here it is the end of the run
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]"
    `);
  });

  test('counts more than a broken rule', async () => {
    answering((track, { file }) => (file === 'broken.yaml' ? track : longer(track)));
    const text = await answerTo('verify broken.yaml few.yaml crash.yaml', { env, isTerminal: true });
    expect(text).toMatchInlineSnapshot(`
      "broken.yaml  1 seed, 3 events: <bad>BROKEN with seed 2</>
        all runs end at event 3, at 1s: the system breaks the rule "valid effects"
          greeter-0 sent a request with a time-out of -1 us
      few.yaml     1 seed, 16 events: <bad>DIFFERENT with seed 2</>
        a run in this process and one in a fresh process differ
        up to event 16 both agree
          event 17 is the first that differs; here it is the end of the run
      crash.yaml   1 seed, 16 events: <bad>DIFFERENT with seed 2</>
        a run in this process and one in a fresh process differ
        up to event 16 both agree
          event 17 is the first that differs; here it is the end of the run
      3 scenarios, 3 seeds, three runs of each: 2 differences, 1 broken rule.
      [exit 3]"
    `);
  });
});

describe('two runs that differ here', () => {
  test('are shown with the cause of their first different events, whatever the other process does', async () => {
    children((_, child) => child.emit('message', { error: 'no run' }));
    let beats = 0;
    const systems = oddGreeters((_, ctx) => void ctx.setTimer({ kind: 'beat' }, 1_000 + beats++));
    expect(await answerTo('verify few.yaml', { env, systems })).toMatchInlineSnapshot(`
      "few.yaml  1 seed, 7 events: DIFFERENT with seed 2
        two runs in this process, side by side, differ
        up to event 6 both agree
          one run:       event 7, at 1.001s (1001000 us): timer of greeter-0: beat (sequence 5, scheduled by 0), fingerprint 7a212cff581e6f30
          the other run: event 7, at 1.001s (1001001 us): timer of greeter-0: beat (sequence 5, scheduled by 0), fingerprint eb384b615c29bcad
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]"
    `);
  });

  test('may be one that has ended and one that goes on', async () => {
    children(() => {});
    let beats = 0;
    const systems = oddGreeters((_, ctx) => void (beats++ === 0 && ctx.setTimer({ kind: 'beat' }, 400_000)));
    const line = 'verify few.yaml --set nodes=1 --until 1500ms';
    expect(await answerTo(line, { env, systems })).toMatchInlineSnapshot(`
      "few.yaml  1 seed, 4 events: DIFFERENT with seed 2
        two runs in this process, side by side, differ
        up to event 3 both agree
          one run:       event 4, at 1.4s (1400000 us): timer of greeter-0: beat (sequence 3, scheduled by 0), fingerprint 8b68886ba94c490a
          the other run: the end of the run, fingerprint 21f0c123cdd58359
      1 scenario, 1 seed, three runs of each: 1 difference.
      [exit 3]"
    `);
  });
});

describe('a long run', () => {
  test('stops at a signal after 5,000 events, without further seeds, scenarios or a total', async () => {
    const all = children(() => {});
    const signal = { name: 'SIGTERM', afterTurns: 1 } as const;
    expect(await sim(['verify', 'long.yaml', 'few.yaml', '--seeds', '2'], { env, signal })).toEqual({
      code: 143,
      out: 'long.yaml  1 seed, 5,002 events: same\n',
      err: '',
    });
    expect(all.map(({ isEnded }) => isEnded)).toEqual([true]);
  });

  test.each([
    [5_000, 1],
    [5_001, 2],
  ])('of %i events has %i batches', async (events, batches) => {
    answering();
    const turn = vi.fn(async () => {});
    const args = ['verify', 'long.yaml', '--events', `${events}`, '--json'];
    const { out } = await inShell((shell) => runProgram(args, { ...shell, turn }), { env });
    // The two starts come before the first batch.
    expect([JSON.parse(out), turn.mock.calls.length]).toEqual([
      [{ file: 'long.yaml', runs: 1, events: events + 2, flaw: null }],
      batches,
    ]);
  });
});

test('with --quiet there is no progress', async () => {
  answering();
  const errOf = async (...options: string[]) =>
    (await sim(['verify', 'few.yaml', ...options], { env, isTerminal: true, tickMs: 100 })).err;
  expect([await errOf('--quiet'), await errOf()]).toEqual(['', expect.stringContaining('few.yaml: seed 1 of 1, ')]);
});
