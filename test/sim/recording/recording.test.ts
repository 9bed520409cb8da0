/** Whatever a user does is replayed exactly, and a file that was damaged is never taken for the same run. */

import { describe, expect } from 'vitest';
import { type Action, SECOND, Simulation } from '../../../sim/index.ts';
import { withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { RecordingError, readRecording } from '../../../sim/recording/read.ts';
import { Recorder, recordRun } from '../../../sim/recording/recorder.ts';
import type { EndReason, Recording } from '../../../sim/recording/recording.ts';
import { Replay } from '../../../sim/recording/replay.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { loadText, SYSTEMS } from '../../support/load-text.ts';
import { runs } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { originOf } from '../../support/sim/recordings.ts';

const SCENARIO = `system: greeters
nodes: 3
duration: 8s
network: { latency: { exponential: 50ms }, loss: 2% }
workload: [{ greet: { rate: 2/s } }]
`;
const { plan } = loadText(SCENARIO);
const read = (text: string | Uint8Array) => readRecording(Buffer.from(text), 'a.recording');

const who = [{ kind: 'name', name: 'greeter-1' }] as const;
const ACTIONS: Readonly<Record<string, Action>> = {
  crash: { kind: 'crash', who, restartAfterUs: null, guard: false },
  restart: { kind: 'restart', who },
  pause: { kind: 'pause', who, forUs: SECOND },
  // It handles events itself: the starts of the new processes.
  join: { kind: 'join', arguments: {}, count: 2 },
};

/** The user plays for a time, but at most some events, and then does something. */
type Step = readonly [us: number, events: number, what: string];

const steps = fc.array(
  fc.tuple(fc.nat(2 * SECOND), fc.nat(40), fc.constantFrom('bookmark', 'nothing', ...Object.keys(ACTIONS))),
  { maxLength: 8 },
);
const endings = fc.constantFrom<EndReason>('complete', 'stopped', 'interrupted', 'unfinished');

function recordSession(all: readonly Step[], how: EndReason): Recording {
  const recorder = new Recorder(new Simulation(plan), originOf(SCENARIO));
  for (const [us, events, what] of all) {
    recorder.play(recorder.simulation.nowUs + us, events);
    if (what === 'bookmark') recorder.bookmark({ title: 'Here', note: '# not a comment' });
    if (what in ACTIONS) recorder.inject(ACTIONS[what], what);
  }
  if (how === 'complete') recorder.play(Number.POSITIVE_INFINITY);
  return recorder.recording(how);
}

function replay(recording: Recording, of = plan): Replay {
  const played = new Replay(recording, of);
  while (!played.finished) played.play(7);
  return played;
}

describe('any session', () => {
  test.prop([steps, endings], { numRuns: runs(60) })('is read back equal, and replays to the same end', (all, how) => {
    const recording = recordSession(all, how);
    expect(read(recordingText(recording))).toEqual(recording);
    const { divergence, simulation, passed } = replay(recording);
    expect(divergence).toBeNull();
    expect(passed).toBe(recording.moments.length);
    expect(simulation).toMatchObject({ nowUs: recording.ended.us, fingerprint: recording.ended.fingerprint });
  });

  test.prop([steps], { numRuns: runs(30) })('can be recorded again from its injections and bookmarks', (all) => {
    const recording = recordSession(all, 'complete');
    const cues = recording.moments.map((moment) =>
      moment.kind === 'injection' ? { ...moment, inject: moment.action } : { ...moment, remark: moment },
    );
    expect(recordRun(plan, originOf(SCENARIO), cues, recording.ended, 'complete')).toEqual(recording);
  });

  test.prop([steps], { numRuns: runs(30) })('has the same recording however it is cut into batches', (all) => {
    const batches = all.map(([us, events]): Step => [us, events, 'nothing']);
    expect(recordSession(batches, 'complete')).toEqual(recordSession([], 'complete'));
  });
});

describe('a file', () => {
  const recording = recordSession(
    [
      [SECOND, 99, 'bookmark'],
      [SECOND, 99, 'crash'],
    ],
    'complete',
  );
  const text = recordingText(recording);

  /** The kind of the error, or null if it is read. */
  function refusalOf(changed: string | Uint8Array): string | null {
    try {
      read(changed);
      return null;
    } catch (error) {
      if (!(error instanceof RecordingError)) throw error;
      return error.kind;
    }
  }

  test.each([
    ['line ends of Windows', text.replaceAll('\n', '\r\n')],
    ['a byte order mark', `\uFEFF${text}`],
    ['no last line end', text.trimEnd()],
  ])('with %s is read as it was written', (_, changed) => {
    expect(read(changed)).toEqual(recording);
  });

  test('with another injection and a new digest differs soon after it', () => {
    const { divergence } = replay(read(withDigest(withoutDigest(text).replace('greeter-1', 'greeter-2'))));
    expect(divergence?.differs).toBeGreaterThanOrEqual(recording.moments[1].event);
    expect(divergence?.differs).toBeLessThan(recording.ended.event);
  });

  // The last line end may be missing.
  test.prop([fc.nat(text.length - 2)], { numRuns: runs(60) })('that is cut off anywhere is refused', (length) => {
    expect(refusalOf(text.slice(0, length))).toMatch(/^(cut|foreign)$/);
  });

  const position = fc.nat(text.length - 1);

  test.prop([position, fc.integer({ min: 1, max: 255 })], { numRuns: runs(200) })(
    'with one byte changed is refused',
    (at, by) => {
      const changed = Buffer.from(text);
      changed[at] ^= by;
      expect(refusalOf(changed)).not.toBeNull();
    },
  );

  test.prop([position, fc.constantFrom(...'0123456789abcdefxyz -:\n{}"')], { numRuns: runs(60) })(
    'with one character changed and a new digest is refused, or differs, or is the same run',
    (at, character) => {
      const changed = withDigest(withoutDigest(`${text.slice(0, at)}${character}${text.slice(at + 1)}`));
      if (refusalOf(changed) !== null) return;
      const { scenario, overrides, seed } = read(changed);
      const loaded = loadScenario(scenario.text, {
        file: 'x',
        systems: SYSTEMS,
        overrides,
        ...(seed === null ? {} : { seed }),
      });
      const played = loaded.ok ? replay(read(changed), loaded.plan) : null;
      if (played?.divergence === null) expect(played.simulation.fingerprint).toBe(recording.ended.fingerprint);
    },
  );
});
