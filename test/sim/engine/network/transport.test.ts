import { describe, expect, test } from 'vitest';
import {
  type NetworkPlan,
  planOf,
  type RequestId,
  type RequestsPlan,
  Simulation,
  type TimedAction,
} from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import {
  ask,
  doing,
  echo,
  inputsOf,
  logOf,
  type ScriptedTypes,
  scripted,
} from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const MS = 1_000;
const S = 1_000_000;

type Timed = Pick<TimedAction, 'action'> & Partial<TimedAction>;
const TCP: RequestsPlan = { transport: 'tcp', rtoUs: 200 * MS, retries: 5 };
const UDP: RequestsPlan = { ...TCP, transport: 'udp' };

/** Two processes 50 ms apart; 0 asks 1. */
function run(
  actions: readonly Timed[],
  network: Partial<NetworkPlan> = {},
  settings: { readonly perHost?: number } = {},
): Simulation<ScriptedTypes> {
  const simulation = new Simulation(
    planOf(scripted, { nodes: 3, durationUs: 20 * S, network: { requests: TCP, ...network }, actions, settings }),
    { freeze: true },
  );
  simulation.run();
  expect(simulation.counters.inFlight).toBe(simulation.countInFlight());
  return simulation;
}

const at = (ms: number, action: TimedAction['action']): Timed => ({ atUs: ms * MS, action });
const crash = (name: string | number, restartAfterUs: number | null = null): TimedAction['action'] => ({
  kind: 'crash',
  who: who(name),
  restartAfterUs,
  guard: false,
});
const cut = (answers: boolean, oneWay = false, sides = [who(0), who(1)]): TimedAction['action'] => ({
  kind: 'partition',
  sides,
  oneWay,
  answers,
  forUs: null,
});
const lossy = (from: number, to: number, forUs: number | null = null): TimedAction['action'] => ({
  kind: 'degrade',
  from: who(from),
  to: who(to),
  bothWays: false,
  extraLatency: null,
  loss: 1,
  duplicate: 0,
  forUs,
});
/** A silent partition from then on. */
const silentCut = (ms: number) => at(ms, cut(false));
const first = doing(0, 0, [ask(1, echo(7))]);

describe('over TCP', () => {
  test('a request takes a connection set-up and a round trip', () => {
    const simulation = run([first]);
    expect(logOf(simulation, 1)).toEqual(['0.000 start 1', '0.150 asked to echo 7 by 0']);
    expect(inputsOf(simulation, 0)).toEqual(['0.200 echoed 7 for 7 from 1']);
    expect(simulation.counters.sentByKind()).toEqual({ echo: 1, echoed: 1 });
  });

  test('a slow answer arrives if it comes before the time-out', () => {
    const simulation = run([
      doing(0, 0, [ask(1, { kind: 'slowly', n: 1, us: 700 * MS }), ask(1, { kind: 'slowly', n: 2, us: 900 * MS })]),
    ]);
    expect(inputsOf(simulation, 0)).toEqual(['0.900 echoed 1 for 1 from 1', '1.000 timeout of 2 to 1']);
    expect(simulation.counters.droppedBy.late).toBe(1);
  });

  test('refused: the process is down, its host is up', () => {
    const simulation = run([at(0, crash(1)), first]);
    expect(inputsOf(simulation, 0)).toEqual(['0.100 refused of 7 to 1']);
    expect(simulation.counters.droppedBy.abandoned).toBe(1);
  });

  test('refused: the process has left for good', () => {
    const simulation = run([at(0, { kind: 'leave', who: who(1), guard: false }), first]);
    expect(inputsOf(simulation, 0)).toEqual(['0.100 refused of 7 to 1']);
  });

  test('reset: the process ends after it received the request, which may be executed', () => {
    const simulation = run([doing(0, 0, [ask(1, { kind: 'slowly', n: 7, us: 300 * MS })]), at(250, crash(1))]);
    expect(logOf(simulation, 1)).toContain('0.150 asked to slowly 7 by 0');
    expect(inputsOf(simulation, 0)).toEqual(['0.300 reset of 7 to 1']);
  });

  test('reset: the process exits without an answer', () => {
    expect(inputsOf(run([doing(0, 0, [ask(1, { kind: 'quit', n: 7 })])]), 0)).toEqual(['0.200 reset of 7 to 1']);
  });

  test('reset: the process ends between accepting the connection and receiving the request', () => {
    const simulation = run([first, at(120, crash(1))]);
    expect(inputsOf(simulation, 0)).toEqual(['0.170 reset of 7 to 1']);
    expect(logOf(simulation, 1)).toEqual(['0.000 start 1']);
    expect(simulation.counters.droppedBy.dead).toBe(1);
  });

  test('reset: a connection ends with its process, even after a fast restart', () => {
    const simulation = run([first, at(120, crash(1, 10 * MS))]);
    expect(inputsOf(simulation, 0)).toEqual(['0.170 reset of 7 to 1']);
    expect(logOf(simulation, 1)).toEqual(['0.130 start 2']);
  });

  test('reset: also if the requester learns it after it sent the request', () => {
    // 1 is 500 ms from 0 on the way back: the reset is still under way when the request arrives at the second incarnation.
    const slowBack = {
      from: who(1),
      to: who(0),
      bothWays: false,
      latency: { kind: 'constant' as const, us: 500 * MS },
    };
    const simulation = run([doing(0, 0, [ask(1, echo(7), 5 * S)]), at(555, crash(1, 10 * MS))], { links: [slowBack] });
    expect(inputsOf(simulation, 0)).toEqual(['1.055 reset of 7 to 1']);
    expect(logOf(simulation, 1)).toEqual(['0.565 start 2']);
  });

  test('unreachable: a partition that answers', () => {
    const simulation = run([at(0, cut(true)), first]);
    expect(inputsOf(simulation, 0)).toEqual(['0.000 unreachable of 7 to 1']);
    expect(simulation.faults[0].changed).toBe(1);
  });

  test('unreachable: the partition begins after the connection was accepted', () => {
    const simulation = run([first, at(70, cut(true))]);
    expect(inputsOf(simulation, 0)).toEqual(['0.100 unreachable of 7 to 1']);
    expect(logOf(simulation, 1)).toEqual(['0.000 start 1']);
  });

  test('unreachable: there never was such a process', () => {
    const simulation = run([doing(0, 0, [ask(99, echo(7))])]);
    expect(inputsOf(simulation, 0)).toEqual(['0.000 unreachable of 7 to 99']);
    expect(simulation.counters.droppedBy.unknown).toBe(1);
  });

  test('not unreachable if only the answer is blocked: the request was executed', () => {
    const simulation = run([first, at(120, cut(true))]);
    expect(logOf(simulation, 1)).toContain('0.150 asked to echo 7 by 0');
    expect(inputsOf(simulation, 0)).toEqual(['1.000 timeout of 7 to 1']);
  });

  test('not unreachable if only the opposite direction is blocked', () => {
    const simulation = run([at(0, cut(true, true, [who(1), who(0)])), first]);
    expect(inputsOf(simulation, 0)).toEqual(['1.000 timeout of 7 to 1']);
  });

  const silent: Readonly<Record<string, readonly Timed[]>> = {
    'its host is down': [at(0, { kind: 'crashHost', who: who(1), restartAfterUs: null }), first],
    'its host goes down while it works': [
      doing(0, 0, [ask(1, { kind: 'slowly', n: 7, us: 300 * MS })]),
      at(250, { kind: 'crashHost', who: who(1), restartAfterUs: null }),
    ],
    'a partition swallows what is sent': [at(0, cut(false)), first],
    'a partition swallows the answer': [first, silentCut(120)],
    'every packet there is lost': [at(0, lossy(0, 1)), first],
    'every packet back is lost': [at(0, lossy(1, 0)), first],
    'it is paused': [at(0, { kind: 'pause', who: who(1), forUs: null }), first],
    'it says nothing': [doing(0, 0, [ask(1, { kind: 'silence', n: 7 })])],
    'it answers too late': [doing(0, 0, [ask(1, { kind: 'slowly', n: 7, us: 900 * MS })])],
  };
  for (const [cause, actions] of Object.entries(silent)) {
    test(`time-out: ${cause}`, () => {
      expect(inputsOf(run(actions), 0)).toEqual(['1.000 timeout of 7 to 1']);
    });
  }

  test('time-out: the answer is lost, but the request was executed', () => {
    const simulation = run([first, silentCut(120)]);
    expect(logOf(simulation, 1)).toContain('0.150 asked to echo 7 by 0');
    expect(simulation.counters.droppedBy).toMatchObject({ late: 1 });
  });

  test('a second answer is dropped', () => {
    const simulation = run([doing(0, 0, [ask(1, { kind: 'twice', n: 7 })])]);
    expect(inputsOf(simulation, 0)).toEqual(['0.200 echoed 7 for 7 from 1']);
    expect(simulation.counters.droppedBy.late).toBe(1);
  });

  test('a lost segment is sent again after a time-out that doubles', () => {
    const times: number[] = [];
    const simulation = new Simulation(
      planOf(scripted, {
        durationUs: 20 * S,
        network: { requests: TCP },
        actions: [at(0, lossy(0, 1, 6 * S)), doing(0, 0, [ask(1, echo(7), 15 * S)])],
      }),
      { observer: { event: ({ kind, timeUs }) => kind === 'retransmit' && times.push(timeUs / MS) } },
    );
    simulation.run();
    // 200, then 400, 800, 1600 and 3200 later: 200 · (2^k − 1).
    expect(times).toEqual([200, 600, 1400, 3000, 6200]);
    expect(simulation.counters.retransmitted).toBe(5);
    expect(inputsOf(simulation, 0)).toEqual(['6.400 echoed 7 for 7 from 1']);
  });

  test('a lost answer is sent again, and the request is executed once', () => {
    const simulation = run([doing(0, 0, [ask(1, echo(7), 5 * S)]), at(120, lossy(1, 0, 500 * MS))]);
    expect(logOf(simulation, 1)).toEqual(['0.000 start 1', '0.150 asked to echo 7 by 0']);
    // Lost at 0.150 and 0.350, through at 0.750.
    expect(inputsOf(simulation, 0)).toEqual(['0.800 echoed 7 for 7 from 1']);
  });

  test('after the last retry the request fails with a time-out', () => {
    const simulation = run([at(0, lossy(0, 1, 3 * S)), doing(0, 0, [ask(1, echo(7), 10 * S)])], {
      requests: { ...TCP, retries: 2 },
    });
    expect(simulation.counters.retransmitted).toBe(2);
    expect(inputsOf(simulation, 0)).toEqual(['10.000 timeout of 7 to 1']);
  });

  test('a request survives a partition that ends before the time-out', () => {
    const simulation = run([at(0, cut(false)), doing(0, 0, [ask(1, echo(7), 5 * S)]), at(500, { kind: 'heal' })]);
    expect(inputsOf(simulation, 0)).toEqual(['0.800 echoed 7 for 7 from 1']);
  });

  test('a requester that crashes gets no answer, also not after a restart', () => {
    const simulation = run([first, at(120, crash(0, 10 * MS))]);
    expect(logOf(simulation, 0)).toEqual(['0.130 start 2']);
    expect(logOf(simulation, 1)).toContain('0.150 asked to echo 7 by 0');
    expect(simulation.counters.droppedBy.late).toBe(1);
  });

  test('requests between processes on one host use the local latency', () => {
    const simulation = run([first, at(0, cut(false))], { loss: 0.9 }, { perHost: 2 });
    expect(inputsOf(simulation, 0)).toEqual(['0.000 echoed 7 for 7 from 1']);
  });
});

describe('over UDP', () => {
  const udp = { requests: UDP };

  test('a request is one packet each way', () => {
    const simulation = run([first], udp);
    expect(logOf(simulation, 1)).toContain('0.050 asked to echo 7 by 0');
    expect(inputsOf(simulation, 0)).toEqual(['0.100 echoed 7 for 7 from 1']);
  });

  const silent: Readonly<Record<string, readonly Timed[]>> = {
    'the process is down': [at(0, crash(1)), first],
    'the process ends while it holds the request': [doing(0, 0, [ask(1, { kind: 'quit', n: 7 })])],
    'a packet is lost': [at(0, lossy(0, 1, 100 * MS)), first],
    'the answer is lost': [at(0, lossy(1, 0, 100 * MS)), first],
  };
  for (const [cause, actions] of Object.entries(silent)) {
    test(`time-out, and nothing else: ${cause}`, () => {
      const simulation = run(actions, udp);
      expect(inputsOf(simulation, 0)).toEqual(['1.000 timeout of 7 to 1']);
      expect(simulation.counters.retransmitted).toBe(0);
    });
  }

  test('only a partition gives `unreachable`', () => {
    expect(inputsOf(run([at(0, cut(true)), first], udp), 0)).toEqual(['0.000 unreachable of 7 to 1']);
    expect(inputsOf(run([first, at(40, cut(true))], udp), 0)).toEqual(['1.000 timeout of 7 to 1']);
  });

  test('an answer from a later incarnation is dropped', () => {
    let id: RequestId = -1;
    const simulation = new Simulation(
      planOf(scripted, {
        network: udp,
        actions: [doing(0, 0, [ask(1, { kind: 'silence', n: 7 })]), at(100, crash(1, 10 * MS))],
      }),
      {
        observer: {
          input: (_process, input) => {
            if (input.kind === 'request') id = input.id;
          },
        },
      },
    );
    simulation.runUntil(200 * MS);
    expect(id).toBeGreaterThan(0);
    simulation.inject(doing(0, 1, [effect<ScriptedTypes>('reply', { target: id, value: echo(1) })]).action, 'answer');
    simulation.run();
    expect(inputsOf(simulation, 0)).toEqual(['1.000 timeout of 7 to 1']);
    expect(simulation.counters.droppedBy.late).toBe(1);
  });
});

describe('ids', () => {
  test('a reply to an unknown id is dropped', () => {
    const bogus = [0, -1, 5, 1e12].map((id) => effect<ScriptedTypes>('reply', { target: id, value: echo(1) }));
    expect(run([doing(0, 0, bogus)]).counters.droppedBy.late).toBe(4);
  });

  test('an invalid time-out is an error of the machine', () => {
    for (const timeoutUs of [0, -5, Number.NaN, Infinity]) {
      expect(() => run([doing(0, 0, [ask(1, echo(7), timeoutUs)])])).toThrow(/time-out/);
    }
  });

  test('fractions of microseconds are rounded', () => {
    const simulation = run([doing(0, 0, [ask(1, { kind: 'silence', n: 7 }, 1000.4)])]);
    simulation.world.process(0);
    expect(inputsOf(simulation, 0)).toEqual(['0.001 timeout of 7 to 1']);
    const fractional = new Simulation(planOf(scripted, { actions: [doing(0, 0, [ask(1, echo(7), 0.2)])] }));
    fractional.step();
    expect(fractional.nextEventUs).toBe(1);
  });
});
