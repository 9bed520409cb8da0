/** Replay, event by event, of a run with one step in each second. */

import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { divergenceLines, Replay } from '../../../sim/recording/replay.ts';
import { textContextOf } from '../../../sim/steps/text.ts';
import { clerksPlan, does, script } from '../../support/systems/clerks.ts';
import { CRASH, mark, PLAN, record } from './shouts.ts';

describe('a replay', () => {
  const recording = record([{ event: 4, us: 0, inject: CRASH, label: 'crash' }, mark(6, 4.5 * SECOND)]);

  test('plays some events, up to an event, or to a bookmark', () => {
    const replay = new Replay(recording, PLAN);
    const place = (played: number) => [played, replay.simulation.nowUs / SECOND, replay.passed, replay.finished];
    expect(place(replay.play(1))).toEqual([1, 1, 0, false]);
    expect(place(replay.play(9, true, 5))).toEqual([2, 3, 1, false]);
    expect(place(replay.play(9, true))).toEqual([1, 4.5, 2, false]);
    expect(place(replay.play())).toEqual([4, 10, 2, true]);
    expect(replay.divergence).toBeNull();
  });

  function played(parts: Partial<Recording>, plan = PLAN) {
    const replay = new Replay({ ...recording, ...parts }, plan);
    return { count: replay.play(), replay };
  }

  /** Where it stopped, and its lines without fingerprints. */
  function told(parts: Partial<Recording>, plan = PLAN, engine = recording.engine): readonly string[] {
    const { count, replay } = played(parts, plan);
    const { divergence, simulation } = replay;
    const lines = divergenceLines(divergence!, replay.recording, engine, textContextOf(simulation));
    const plain = lines.map((line) => line.replace(/\b([0-9a-f]{16}|[0-9a-f]{3})\b(?=,|$| after)/g, '#'));
    return [`${divergence?.at} after ${count}`, ...plain];
  }

  const SAME = '  recorded by the same version, 9.0.0-test, so the code has changed, or is not deterministic';
  const { trail, moments, ended } = recording;
  const NO_TRAIL = { every: 1, checks: [] };
  const WRONG = '0'.repeat(16);

  test('names the event whose check differs, and goes no further', () => {
    expect(told({ trail: { every: 1, checks: trail.checks.with(4, '000') } })).toEqual([
      'trail after 2',
      '  up to event 4 both agree',
      '  event 5 is the first that differs: expected #, found #',
      '  found: event 5, at 3s (3000000 us): action',
      SAME,
    ]);
  });

  test('names the events since the last check, if the checks are further apart', () => {
    expect(told({ moments: [], trail: { every: 2, checks: [trail.checks[1], '000'] } })).toEqual([
      'trail after 1',
      '  up to event 2 both agree',
      '  the first event that differs is one of 3 to 4: expected # after the last of them, found #',
      '  found: event 3, at 1s (1000000 us): action',
      '    then event 4, at 2s (2000000 us): action',
      SAME,
    ]);
  });

  test('names four events at most', () => {
    expect(told({ moments: [], trail: NO_TRAIL })).toEqual([
      'end after 8',
      '  they differ from the beginning',
      '  the first event that differs is one of 1 to 10: expected # after the last of them, found #',
      '  found: event 1, at 0us (0 us): clerk-0 starts',
      '    then event 2, at 0us (0 us): clerk-1 starts',
      '    then event 3, at 1s (1000000 us): action',
      '    then event 4, at 2s (2000000 us): action',
      SAME,
    ]);
  });

  test('keeps only the first of many events', () => {
    const { replay } = played(
      { moments: [], trail: NO_TRAIL, ended: { ...ended, event: 500 } },
      clerksPlan('nodes: 500'),
    );
    const numbers = replay.divergence!.events.map(({ number }) => number);
    expect(numbers.slice(0, 3)).toEqual([1, 2, 3]);
    expect(numbers.length).toBeLessThan(500);
  });

  test('counts from the last moment that was right', () => {
    const { replay } = played({ trail: NO_TRAIL, ended: { ...ended, fingerprint: WRONG } });
    expect(replay.divergence).toMatchObject({ agreed: 6, differs: 10, expected: WRONG, found: ended.fingerprint });
    expect(replay.divergence?.events.map(({ number }) => number)).toEqual([7, 8, 9, 10]);
  });

  test.each([
    [{ event: 4, us: 1 }, 'event 4 at 1 us', 'event 4 at 2000000 us'],
    [{ event: 1, us: 0 }, 'event 1 at 0 us', 'event 2 at 0 us'],
  ])('differs at a moment in another place: %j', (place, expected, found) => {
    const { replay } = played({ moments: [{ ...record([mark(place.event)]).moments[0], ...place }] });
    expect(replay.divergence).toMatchObject({ at: 'moment', expected, found, instead: null });
  });

  test('says that the run ends too early', () => {
    expect(told({ ended: { ...ended, event: 11 } })).toEqual([
      'end after 8',
      '  up to event 10 both agree',
      '  event 11 is the first that differs: expected an event, found the end',
      '  the run ends after event 10, the recorded one had 11 and more',
      SAME,
    ]);
  });

  test('does not blame the last event of a run that ends too early', () => {
    const lines = told({ trail: { every: 1, checks: trail.checks.slice(0, 9) }, ended: { ...ended, event: 12 } });
    expect(lines[2]).toBe(
      '  the first event that differs is one of 10 to 12: expected an event after the last of them, found the end',
    );
  });

  test('says why, if it violated the contract', () => {
    const { replay } = played({ trail: NO_TRAIL }, clerksPlan(script(does('1s', 'faint'))));
    expect(replay.divergence?.instead).toMatch(/^clerk-0 threw .*faints/);
  });

  test('says that a change cannot be made, and does not pass it', () => {
    const action = { kind: 'operation', name: 'dance', node: CRASH.who, arguments: {} } as const;
    const { replay } = played({ moments: [{ ...moments[0], kind: 'injection', label: 'dance', action }] });
    const instead = expect.stringMatching(/^"dance" cannot be done: ./);
    expect(replay.divergence).toMatchObject({ at: 'moment', expected: 'dance', found: 'an error', instead });
    expect(replay.passed).toBe(0);
  });

  test('says what was thrown in place of an event', () => {
    const replay = new Replay(recording, PLAN, {
      read(fact) {
        if (fact.what === 'script') throw new TypeError('a defect');
      },
    });
    expect(replay.play()).toBe(0);
    expect(replay.divergence).toMatchObject({
      expected: 'an event',
      found: 'an error',
      instead: 'TypeError: a defect',
    });
  });

  test('of another version names both', () => {
    const lines = told({ engine: '0.7.0', ended: { ...ended, event: 11 } }, PLAN, '0.5.0');
    expect(lines.at(-1)).toBe('  recorded by version 0.7.0, this is 0.5.0');
  });
});

test('a replay whose first checksum is wrong stops before its first step', () => {
  const recording = record();
  const replay = new Replay({ ...recording, trail: { every: 1, checks: recording.trail.checks.with(0, 'xxx') } }, PLAN);
  expect(replay.play()).toBe(0);
  expect(replay.divergence).toMatchObject({ agreed: 0, at: 'trail' });
});
