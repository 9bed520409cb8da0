import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { describe, expect, test } from 'vitest';
import type { TrackRequest } from '../../../cli/verify/child.ts';
import { digestRun, type RunDigest } from '../../../sim/compare/run-digest.ts';
import type { System } from '../../../sim/index.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { replace, writeFiles } from '../../support/cli/outside.ts';
import { greeters, systems as usual } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { ownGreeters } from '../own-greeters.ts';
import { answerTo } from '../sessions.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const setting = { env: copiedFolder(ownGreeters), systems: new Map() };

test('verify', () => compareTranscript(`${import.meta.dirname}/testdata/verify.txt`, setting));

test('on a terminal, with progress', () =>
  compareTranscript(`${import.meta.dirname}/testdata/terminal-verify.txt`, {
    ...setting,
    isTerminal: true,
    columns: 100,
    tickMs: 60,
  }));

describe('with a stub for the fresh process', () => {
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
    children((request, child) => child.emit('message', { track: change(trackFor(request, usual), request) }));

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
      const systems = customGreeters((_, ctx) => void ctx.setTimer({ kind: 'beat' }, 1_000 + beats++));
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
      const systems = customGreeters((_, ctx) => void (beats++ === 0 && ctx.setTimer({ kind: 'beat' }, 400_000)));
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
    test('stops at a signal, without further seeds, scenarios or a total', async () => {
      const all = children(() => {});
      const signal = { name: 'SIGTERM', afterTurns: 1 } as const;
      expect(await sim(['verify', 'long.yaml', 'few.yaml', '--seeds', '2'], { env, signal })).toEqual({
        code: 143,
        out: expect.stringMatching(/^long\.yaml {2}1 seed, [\d,]+ events: same\n$/),
        err: '',
      });
      expect(all.map(({ isEnded }) => isEnded)).toEqual([true]);
    });

    test.each([5_000, 12_345])('is compared for --events %i after the starts of its processes', async (events) => {
      answering();
      const { out } = await sim(['verify', 'long.yaml', '--events', `${events}`, '--json'], { env });
      expect(JSON.parse(out)).toEqual([{ file: 'long.yaml', runs: 1, events: events + 2, flaw: null }]);
    });
  });

  test('with --quiet there is no progress', async () => {
    answering();
    const errOf = async (...options: string[]) =>
      (await sim(['verify', 'few.yaml', ...options], { env, isTerminal: true, tickMs: 100 })).err;
    expect([await errOf('--quiet'), await errOf()]).toEqual(['', expect.stringContaining('few.yaml: seed 1 of 1, ')]);
  });
});

describe('with a fresh process that runs other systems', () => {
  type Systems = ReadonlyMap<string, System>;

  const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\n';
  const env = copiedFolder({ 'few.yaml': FEW, 'long.yaml': FEW.replace('3s', '30m') });
  /** With one timer more, from this beat on. */
  const hasty = (beat: number) =>
    customGreeters(({ beats }, ctx) => void (beats === beat && ctx.setTimer({ kind: 'beat' }, 5, 1)));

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
      expect(asked).toEqual([
        ['2', null, null],
        ['1', null, null],
        ['3', null, null],
        'killed',
        ['1', 2e6, 5],
        'killed',
      ]);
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
      const atTheEnd = customGreeters(({ beats }, ctx) => {
        if (beats === 3 && ctx.self === 1 && lastBeats++ === 0) ctx.setTimer({ kind: 'beat' }, 1, 1);
        return undefined;
      });
      let crowds = 0;
      const { membership } = greeters;
      const populate = (config: { nodes: number }, ...rest: never[]) =>
        (membership.populate as (...args: unknown[]) => unknown)({ ...config, nodes: 2 + (crowds++ % 2) }, ...rest);
      const atTheStart = customGreeters(() => undefined, { membership: { ...membership, populate } });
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
  });
});
