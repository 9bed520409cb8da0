/** The logs have the times on each process's own clock. */
import { describe, expect, test } from 'vitest';
import { runWithInvariants } from '../../support/engine/invariants.ts';
import { at, does, MS, planFor, runToEnd, S } from '../../support/engine/scripted-runs.ts';
import { alarm, ask, logOf } from '../../support/engine/scripted-system.ts';

const skew = (ms: number, entry: object) => at(ms, 'skew', { nodes: 'p0', ...entry });

describe('a clock', () => {
  test('with an offset shows another time, but measures the same durations', () => {
    const run = runToEnd({ actions: [skew(1_000, { by: '-300ms' }), does(2_000, 0, alarm(1, S))] });
    expect(logOf(run, 0)).toEqual(['0.000 start 1', '1.700 do', '2.700 alarm 1']);
  });

  test.each([
    [250_000, 1_800, 2_600, '1.250 do'],
    [-500_000, 3_000, 5_000, '0.500 do'],
  ])('with a drift of %d fires a timer at %d ms, and a time-out at %d ms', (drift, timerMs, timeoutMs, line) => {
    const actions = [skew(0, { drift }), does(1_000, 0, alarm(1, S), ask(1, { kind: 'silence', n: 2 }, 2 * S))];
    const firedMs: Record<string, number> = {};
    const run = runToEnd(
      { actions },
      {
        observer: {
          event: ({ kind, timeUs }) => {
            firedMs[kind] = timeUs / MS;
          },
        },
      },
    );
    expect(firedMs).toMatchObject({ timer: timerMs, timeout: timeoutMs });
    expect(logOf(run, 0)[1]).toBe(line);
  });

  // On the clock, the timer is due at 1 s and the timeout at 2 s.
  test.each([
    [{ drift: -500_000 }, 1_500, 3_500],
    [{ drift: 250_000 }, 900, 1_700],
    [{ drift: -500_000, for: '400ms' }, 1_200, 2_200],
    [{ by: '5s' }, 1_000, 2_000],
  ])('with %j from 500 ms on fires an older timer at %d ms, and a timeout at %d ms', (entry, timerMs, timeoutMs) => {
    const actions = [does(0, 0, alarm(1, S), ask(1, { kind: 'silence', n: 2 }, 2 * S)), skew(500, entry)];
    const firedMs: Record<string, number> = {};
    const event = ({ kind, timeUs }: { kind: string; timeUs: number }) => {
      firedMs[kind] = timeUs / MS;
    };
    runToEnd({ actions }, { observer: { event } });
    expect(firedMs).toMatchObject({ timer: timerMs, timeout: timeoutMs });
  });

  test('moves the timers of all processes on its host, and they can still be replaced', () => {
    const timers = does(0, 1, alarm(1, S), alarm(2, S));
    const actions = [timers, skew(0, { drift: -500_000 }), does(1_000, 1, alarm(2, S))];
    const run = runWithInvariants(planFor({ settings: { perHost: 2 }, actions }));
    expect(logOf(run, 1).slice(3)).toEqual(['1.000 alarm 1', '1.500 alarm 2']);
  });

  test('is correct from the end of the fault on, which starts a deadline', () => {
    const run = runToEnd({ actions: [skew(1, { by: '1s', drift: 500_000, for: '4ms' }), does(3, 0), does(6, 0)] });
    expect(logOf(run, 0).slice(1)).toEqual(['1.004 do', '0.006 do']);
    expect(run.lastDisturbanceUs).toBe(5 * MS);
  });

  test('belongs to the host: all its processes use it, and the fault counts the host once', () => {
    const run = runToEnd({ settings: { perHost: 2 }, actions: [skew(1, { nodes: 'all', by: '1s' }), does(2, 1)] });
    expect(logOf(run, 1)).toContain('1.002 do');
    expect(run.faults[0].changed).toBe(1);
  });

  test('stays wrong after a crash', () => {
    const run = runToEnd({ actions: [skew(1, { by: '1s' }), at(2, 'crash', { nodes: 'p0', restart: '1ms' })] });
    expect(logOf(run, 0)).toEqual(['1.003 start 2']);
  });
});
