/** `verify` with a stub for the fresh process. `verify.long.test.ts` starts real ones. */
import { describe, expect, test } from 'vitest';
import type { TrackRequest } from '../../../cli/verify/child.ts';
import type { System } from '../../../sim/index.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { digestRun, type RunDigest } from '../../../sim/tools/compare/run-digest.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { systems as usual } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { outputOf } from '../sessions.ts';
import { children } from './fake-child.ts';

const env = { INIT_CWD: temporaryFolder() };
const FEW = 'system: greeters\nseed: 2\nnodes: 2\nduration: 3s\n';
writeFiles(env.INIT_CWD, {
  'few.yaml': FEW,
  'long.yaml': FEW.replace('3s', '1000h'),
  'broken.yaml': `${FEW}config: { breaksAtBeat: 1 }\n`,
  'crash.yaml': `${FEW}faults: [{ at: 2500ms, crash: greeter-1 }]\n`,
});

function trackFor({ text, untilUs, atMost, ...rest }: TrackRequest, systems: ReadonlyMap<string, System>): RunDigest {
  const loaded = loadScenario(text, { ...rest, systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  return digestRun(loaded.plan, untilUs ?? undefined, atMost ?? undefined);
}

const answering = (change = (track: RunDigest, _: TrackRequest) => track) =>
  children((request, child) => child.emit('message', { track: change(trackFor(request, usual), request) }));

describe('the other process', () => {
  test('gets the seed of the scenario first, then the others from 1, and is ended after its scenario', async () => {
    const all = answering();
    expect(await outputOf('verify few.yaml crash.yaml --seeds 3', { env })).toMatchInlineSnapshot(`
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
    expect(await outputOf(`verify few.yaml ${options}`, { env })).toMatch(/no difference\.\n\[exit 0\]$/);
    expect(all[0].requests).toMatchObject([{ file: 'few.yaml', text: FEW, ...limits }]);
  });
});

describe('a run that differs elsewhere', () => {
  const wrongAt = (place: number) => (track: RunDigest) => ({
    ...track,
    trail: { ...track.trail, checks: track.trail.checks.map((check, index) => (index === place ? '' : check)) },
  });
  const coarse = (track: RunDigest) => ({ ...track, trail: { every: 4, checks: [track.trail.checks[3], ''] } });
  const longer = (track: RunDigest) => ({ ...track, events: track.events + 1 });

  test.each([
    [wrongAt(0), /from the beginning\n +event 1 is the first that differs/],
    [wrongAt(4), /up to event 4 both agree\n +event 5 is the first that differs; here it is event 5, at 1s/],
    [coarse, /up to event 4 both agree\n +the first event that differs is one of 5 to 8/],
    [longer, /event 17 is the first that differs; here it is the end of the run/],
  ])('is located as exactly as its checksums allow, and no further seed is tried: %#', async (change, where) => {
    answering(change);
    const { code, out } = await sim(['verify', 'few.yaml', '--seeds', '2'], { env });
    expect(code).toBe(3);
    expect(out).toMatch(where);
    expect(out).toContain('1 seed, ');
  });

  test('counts more than a broken rule', async () => {
    answering((track, { file }) => (file === 'broken.yaml' ? track : longer(track)));
    const text = await outputOf('verify broken.yaml few.yaml crash.yaml', { env, isTerminal: true });
    expect(text).toMatchInlineSnapshot(`
      "broken.yaml  1 seed, 3 events: <bad>BROKEN with seed 2</>
        all runs end at event 3, at 1s: the system violates the contract rule "valid effects"
          greeter-0 sent a request with a timeout of -1 us, expected more than 0 us (onTimer test/support/systems/greeters.ts:49:11)
      few.yaml     1 seed, 16 events: <bad>DIFFERENT with seed 2</>
        a run in this process and one in a fresh process differ
        up to event 16 both agree
          event 17 is the first that differs; here it is the end of the run
      crash.yaml   1 seed, 16 events: <bad>DIFFERENT with seed 2</>
        a run in this process and one in a fresh process differ
        up to event 16 both agree
          event 17 is the first that differs; here it is the end of the run
      3 scenarios, 3 seeds, three runs of each: 2 differences, 1 contract violation.
      [exit 3]"
    `);
  });
});

describe('two runs that differ here', () => {
  const masked = (text: string) => text.replace(/fingerprint \w+/g, 'fingerprint …');

  test('are shown with the cause of their first different events, whatever the other process does', async () => {
    children((_, child) => child.emit('message', { error: 'no run' }));
    let beats = 0;
    const systems = customGreeters((_, ctx) => void ctx.setTimer({ kind: 'beat' }, 1_000 + beats++));
    expect(masked(await outputOf('verify few.yaml', { env, systems }))).toMatchInlineSnapshot(`
    "few.yaml  1 seed, 7 events: DIFFERENT with seed 2
      two runs in this process differ
      up to event 6 both agree
        one run:       event 7, at 1.001s (1001000 us): timer of greeter-0: beat (sequence 5, scheduled by 0), fingerprint …
        the other run: event 7, at 1.001s (1001001 us): timer of greeter-0: beat (sequence 5, scheduled by 0), fingerprint …
    1 scenario, 1 seed, three runs of each: 1 difference.
    [exit 3]"
  `);
  });

  test('may be one that has ended and one that goes on', async () => {
    children(() => {});
    let beats = 0;
    const systems = customGreeters((_, ctx) => void (beats++ === 0 && ctx.setTimer({ kind: 'beat' }, 400_000)));
    const line = 'verify few.yaml --set nodes=1 --until 1500ms';
    expect(masked(await outputOf(line, { env, systems }))).toMatchInlineSnapshot(`
    "few.yaml  1 seed, 4 events: DIFFERENT with seed 2
      two runs in this process differ
      up to event 3 both agree
        one run:       event 4, at 1.4s (1400000 us): timer of greeter-0: beat (sequence 3, scheduled by 0), fingerprint …
        the other run: the end of the run, fingerprint …
    1 scenario, 1 seed, three runs of each: 1 difference.
    [exit 3]"
  `);
  });
});

describe('runs with the same events', () => {
  const numbering = (draw: () => number) =>
    customGreeters((_, ctx) => void ctx.send(99, { kind: 'hello', number: draw() } as never));

  test('differ if a variable of the module is in a message', async () => {
    children(() => {});
    let sent = 0;
    const { code, out } = await sim(['verify', 'few.yaml'], { env, systems: numbering(() => sent++) });
    expect(code).toBe(3);
    expect(out).toMatch(/one run: +greeter-0 calls ctx.send with {kind: hello, number: 0}\n.*number: 1}/);
  });

  test('agree if a message refers to itself', async () => {
    const cycle = { parts: [] };
    cycle.parts.push(cycle);
    const systems = numbering(() => cycle as never);
    children((request, child) => child.emit('message', { track: trackFor(request, systems) }));
    expect((await sim(['verify', 'few.yaml'], { env, systems })).code).toBe(0);
  });

  test.each([
    [1, 0],
    [2, 3],
  ])('are compared by their contents with the other process, which sends %i', async (number, exitCode) => {
    children((request, child) =>
      child.emit('message', {
        track: trackFor(
          request,
          numbering(() => number),
        ),
      }),
    );
    const { code, out } = await sim(['verify', 'few.yaml'], { env, systems: numbering(() => 1) });
    expect(code).toBe(exitCode);
    expect(/fresh process differ in a message or a result\n.*\n.*event 3 is the first/.test(out)).toBe(exitCode > 0);
  });
});

describe('a long run', () => {
  test('is undecided after a signal, without further seeds, scenarios or a total', async () => {
    const all = children(() => {});
    const signal = { name: 'SIGTERM', afterTurns: 1 } as const;
    expect(await sim(['verify', 'long.yaml', 'few.yaml', '--seeds', '2'], { env, signal })).toEqual({
      code: 143,
      out: expect.stringMatching(/^long\.yaml {2}1 seed, [\d,]+ events: undecided: interrupted\n$/),
      err: '',
    });
    expect(all.map(({ isEnded }) => isEnded)).toEqual([true]);
  });

  test.each([5_000, 12_345])('is compared for --events %i after the starts of its processes', async (events) => {
    answering();
    const { out } = await sim(['verify', 'long.yaml', '--events', `${events}`, '--json'], { env });
    expect(JSON.parse(out)).toEqual([
      { file: 'long.yaml', runs: 1, events: events + 2, flaw: null, limitedBy: [`--events ${events}`] },
    ]);
  });
});

test('with --quiet there is no progress', async () => {
  answering();
  const errOf = async (...options: string[]) =>
    (await sim(['verify', 'few.yaml', ...options], { env, isTerminal: true, tickMs: 100 })).err;
  expect([await errOf('--quiet'), await errOf()]).toEqual(['', expect.stringContaining('few.yaml: seed 1 of 1, ')]);
});

test.each([
  ['--until 2s', 'same up to --until 2s'],
  ['--events 5', 'same up to --events 5'],
  ['--until 3s --events 999', 'same'],
])('the result names a bound that ended a run early: %s', async (options, result) => {
  answering();
  expect(await outputOf(`verify few.yaml ${options}`, { env })).toContain(`: ${result}\n`);
});

test('a fresh process that fails is a bug in Peerscope', async () => {
  children((_, child) => child.emit('message', { error: 'it throws' }));
  expect(await sim(['verify', 'few.yaml'], { env })).toMatchObject({
    code: 70,
    err: expect.stringContaining('it throws'),
  });
});
