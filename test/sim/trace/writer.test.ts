import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { planOf } from '../../../sim/index.ts';
import type { PlanParts } from '../../../sim/scenario/plan-parts.ts';
import type { EndLine, EventLine, Manifest } from '../../../sim/trace/lines.ts';
import { effect } from '../../support/engine/effects.ts';
import { at, does, joins, MS, planFor, UDP } from '../../support/engine/scripted-runs.ts';
import { alarm, ask, doing, echo, enter, remark, tell, tellGroup } from '../../support/engine/scripted-system.ts';
import { readTrace, TraceValidator } from '../../support/sim/trace-reader.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { runWithTrace } from './traced.ts';

describe('the writer', () => {
  test('writes each kind of input, effect and result, and the reader accepts them', async () => {
    const subject = { kind: 'property', name: 'all are up' } as const;
    const { stringify } = JSON;
    const { lines } = runWithTrace(
      planFor({
        network: { requests: UDP },
        settings: { perHost: 2 },
        expect: [{ text: '', place: null, subject, requirement: { kind: 'never' } }],
        system: { judge: { verdict: () => ({ verdict: 'wrong', why: 'it is odd', measures: { hops: 2 } }) } },
        actions: [
          does(1, 0, enter('room'), tellGroup('room', 1), effect('leaveGroup', { name: 'room' }), tell(-1, 2)),
          does(
            2,
            0,
            ask(1, echo(3)),
            ask(9, echo(4)),
            alarm(1, MS),
            effect('cancelTimer', { name: 'bell', target: 2 }),
          ),
          at(4, 'pause', { nodes: 'p1', for: '1ms' }),
          does(4, 0, tell(1, 5), remark(6)),
          { ...doing(6 * MS, 1, []), label: 'wait' },
          does(7, 0, tell(1, 7)),
          at(7, 'crashHost', { nodes: 'p0', restart: '1ms' }),
          at(9, 'leave', 'p1'),
          joins(10),
          does(11, 0, alarm(1, -1)),
        ],
      }),
    );
    // An operation of a process repeats all its effects.
    const short = (key: string, value: unknown) => (key === 'effects' && Array.isArray(value) ? undefined : value);
    const text = [...readTrace(lines)].flatMap((line) => {
      if (line.type !== 'event') return [stringify(line)];
      return [
        stringify({ ...line, follows: undefined }),
        ...line.follows.map((each) => `    ${stringify(each, short)}`),
      ];
    });
    await expect(`${text.join('\n')}\n`).toMatchFileSnapshot('./testdata/each-kind.txt');
  });

  test('leaves out a tag of more than 100 parts', () => {
    const isWritten = (tag: unknown) => {
      const [, , , line] = runWithTrace(
        planFor({ actions: [does(1, 0, { ...ask(1, echo(1)), tag: tag as never })] }),
      ).lines;
      return 'tag' in JSON.parse(line).follows[1];
    };
    const tags = [null, 'a'.repeat(200), indices(99), indices(100), { inner: indices(99) }];
    expect(tags.map(isWritten)).toEqual([true, true, true, false, false]);
  });
});

const SECOND = 1_000_000;
const named = (name: string) => [{ kind: 'name', name } as const];

const withFaults: PlanParts = {
  nodes: 4,
  durationUs: 20 * SECOND,
  network: { loss: 0.05, duplicate: 0.05 },
  workload: [{ operation: 'greet', arrivals: { kind: 'rate', perSecond: 3 } }],
  churn: [{ joinsPerSecond: 0.3, leavesPerSecond: 0.1, crashesPerSecond: 0.1 }],
  actions: [
    { atUs: 4 * SECOND, action: { kind: 'crash', who: named('greeter-2'), restartAfterUs: 2 * SECOND, guard: false } },
    { atUs: 7 * SECOND, action: { kind: 'pause', who: named('greeter-1'), forUs: 2 * SECOND } },
    { atUs: 10 * SECOND, action: { kind: 'isolate', who: named('greeter-0'), answers: true, forUs: 2 * SECOND } },
    { atUs: 13 * SECOND, action: { kind: 'join', arguments: {}, count: 2 } },
  ],
  expect: [
    {
      text: '',
      place: null,
      subject: { kind: 'property', name: 'all are up' },
      requirement: { kind: 'violated' },
    },
  ],
};

function traced(parts: PlanParts, untilUs = Number.POSITIVE_INFINITY) {
  const { simulation, lines } = runWithTrace(planOf(greeters, parts), untilUs);
  const [manifest, ...rest] = [...readTrace(lines)];
  return {
    simulation,
    lines,
    manifest: manifest as Manifest,
    events: rest.slice(0, -1) as EventLine[],
    end: rest[rest.length - 1] as EndLine,
  };
}

describe('a trace', () => {
  const whole = traced(withFaults);

  test('begins with the system, scenario and seed of the run', () => {
    const { manifest } = traced({ ...withFaults, seed: 5 }, 0);
    expect(manifest).toEqual({
      type: 'trace',
      format: 2,
      engine: '1.2.3',
      system: 'greeters',
      variant: 'polite',
      // printf 'system: greeters\n' | sha256sum
      scenario: { file: 'greet.yaml', sha256: 'a63011ec68739b02b0b978e330b1ad16c6f4c024bfbe0100dfaca133ff27391c' },
      seed: '5',
      overrides: ['nodes=4'],
      durationUs: 20 * SECOND,
    });
  });

  test('has one line per event, and ends with the fingerprint and the counts', () => {
    const { simulation, events, end } = whole;
    expect(events).toHaveLength(simulation.events);
    expect(end).toMatchObject({
      us: 20 * SECOND,
      complete: true,
      events: simulation.events,
      fingerprint: simulation.fingerprint,
    });
    expect(end.counts.drops).toEqual(
      Object.fromEntries(Object.entries(simulation.counters.droppedBy).filter(([, count]) => count > 0)),
    );
    const ended = simulation.history.filter(({ judgement }) => judgement !== null);
    expect(Object.values(end.counts.verdicts).reduce((a, b) => a + b)).toBe(ended.length);
  });

  test('is identical when the run is repeated', () => {
    expect(traced(withFaults).lines).toEqual(whole.lines);
  });

  test('says that an interrupted run is not complete', () => {
    expect(traced(withFaults, 5 * SECOND).end).toMatchObject({ us: 5 * SECOND, complete: false });
  });

  test('names the cause of each event: an arrival names the event that sent it', () => {
    const { events } = whole;
    const bySequence = new Map(events.filter(({ seq }) => seq >= 0).map((event) => [event.seq, event]));
    const arrivals = events.filter(({ kind }) => kind === 'datagram');
    expect(arrivals.length).toBeGreaterThan(100);
    for (const { cause, bornUs, peer, us } of arrivals) {
      const sender = bySequence.get(cause);
      expect(sender).toMatchObject({ process: peer, us: bornUs });
      expect(sender?.follows).toContainEqual(expect.objectContaining({ what: 'multicast', group: 'all' }));
      expect(us).toBeGreaterThanOrEqual(bornUs);
    }
  });

  test('gives a started process its own line, and other consequences to the event', () => {
    const { events } = whole;
    const index = events.findIndex(({ follows }) =>
      follows.some((each) => each.what === 'action' && each.label.startsWith('join 2')),
    );
    const [action, ...started] = events.slice(index, index + 3);
    expect(action).toMatchObject({ kind: 'action', us: 13 * SECOND, follows: [{ what: 'action', changed: 2 }] });
    for (const start of started) {
      expect(start).toMatchObject({ kind: 'start', cause: action.seq, us: 13 * SECOND });
      expect(start.follows.map(({ what }) => what)).toEqual(['joinGroup', 'setTimer', 'save']);
    }
  });

  test('writes only the changes of a save, and the validator can restore the saved data', () => {
    const { lines, events, simulation } = traced({ ...withFaults, churn: [] });
    const again = events.find(({ kind, process, us }) => kind === 'start' && process === 2 && us > 0);
    expect(again?.us).toBe(6 * SECOND);
    expect(again?.follows).toContainEqual({ what: 'save', patch: [{ op: 'replace', path: '/starts', value: 2 }] });
    const validator = new TraceValidator();
    for (const line of lines) validator.check(line);
    const starts = (address: number) => ({ starts: simulation.world.process(address).incarnation });
    expect([...validator.durables]).toEqual([0, 1, 2, 3, 4, 5].map((address) => [address, starts(address)]));
  });
});
