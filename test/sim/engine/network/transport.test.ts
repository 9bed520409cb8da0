import { describe, expect, test } from 'vitest';
import { planOf, type RequestId, type RequestsPlan, Simulation } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import { at, MS, type RunSpec, runToEnd, S, UDP } from '../../../support/engine/scripted-runs.ts';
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

const TCP: RequestsPlan = { transport: 'tcp', rtoUs: 200 * MS, retries: 5 };

type Actions = NonNullable<RunSpec['actions']>;

/** Processes are 50 ms apart; 0 asks 1. */
function run(actions: Actions, network: RunSpec['network'] = {}, settings = {}): Simulation {
  const spec = { nodes: 3, durationUs: 20 * S, network: { requests: TCP, ...network }, actions, settings };
  return runToEnd(spec, { freeze: true });
}

const crash = (ms: number, nodes: number, restart?: string) => at(ms, 'crash', { nodes, restart });
const cut = (ms: number, answers: string, more = {}) => at(ms, 'partition', { between: [0, 1], answers, ...more });
const lossy = (ms: number, from: number, to: number, length?: string) =>
  at(ms, 'degrade', { from, to, loss: 1, for: length });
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
    const simulation = run([crash(0, 1), first]);
    expect(inputsOf(simulation, 0)).toEqual(['0.100 refused of 7 to 1']);
    expect(simulation.counters.droppedBy.abandoned).toBe(1);
  });

  test('reset: the process ends after it received the request, which may be executed', () => {
    const simulation = run([doing(0, 0, [ask(1, { kind: 'slowly', n: 7, us: 300 * MS })]), crash(250, 1)]);
    expect(logOf(simulation, 1)).toContain('0.150 asked to slowly 7 by 0');
    expect(inputsOf(simulation, 0)).toEqual(['0.300 reset of 7 to 1']);
  });

  test('reset: the process exits without an answer', () => {
    expect(inputsOf(run([doing(0, 0, [ask(1, { kind: 'quit', n: 7 })])]), 0)).toEqual(['0.200 reset of 7 to 1']);
  });

  test('reset: the process ends between accepting the connection and receiving the request', () => {
    const simulation = run([first, crash(120, 1)]);
    expect(inputsOf(simulation, 0)).toEqual(['0.170 reset of 7 to 1']);
    expect(logOf(simulation, 1)).toEqual(['0.000 start 1']);
    expect(simulation.counters.droppedBy.dead).toBe(1);
  });

  test('reset: a connection ends with its process, even after a fast restart', () => {
    const simulation = run([first, crash(120, 1, '10ms')]);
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
    const simulation = run([doing(0, 0, [ask(1, echo(7), 5 * S)]), crash(555, 1, '10ms')], { links: [slowBack] });
    expect(inputsOf(simulation, 0)).toEqual(['1.055 reset of 7 to 1']);
    expect(logOf(simulation, 1)).toEqual(['0.565 start 2']);
  });

  test('unreachable: a partition that answers', () => {
    const simulation = run([cut(0, 'unreachable'), first]);
    expect(inputsOf(simulation, 0)).toEqual(['0.000 unreachable of 7 to 1']);
    expect(simulation.faults[0].changed).toBe(1);
  });

  test('unreachable: the partition begins after the connection was accepted', () => {
    const simulation = run([first, cut(70, 'unreachable')]);
    expect(inputsOf(simulation, 0)).toEqual(['0.100 unreachable of 7 to 1']);
    expect(logOf(simulation, 1)).toEqual(['0.000 start 1']);
  });

  test('not unreachable if only the answer is blocked: the request was executed', () => {
    const simulation = run([first, cut(120, 'unreachable')]);
    expect(logOf(simulation, 1)).toContain('0.150 asked to echo 7 by 0');
    expect(inputsOf(simulation, 0)).toEqual(['1.000 timeout of 7 to 1']);
  });

  test('not unreachable if only the opposite direction is blocked', () => {
    const simulation = run([cut(0, 'unreachable', { between: [1, 0], 'one-way': true }), first]);
    expect(inputsOf(simulation, 0)).toEqual(['1.000 timeout of 7 to 1']);
  });

  const silent: Readonly<Record<string, Actions>> = {
    'its host is down': [at(0, 'crashHost', 1), first],
    'its host goes down while it works': [
      doing(0, 0, [ask(1, { kind: 'slowly', n: 7, us: 300 * MS })]),
      at(250, 'crashHost', 1),
    ],
    'a partition swallows what is sent': [cut(0, 'nothing'), first],
    'a partition swallows the answer': [first, cut(120, 'nothing')],
    'every packet there is lost': [lossy(0, 0, 1), first],
    'every packet back is lost': [lossy(0, 1, 0), first],
    'it is paused': [at(0, 'pause', 1), first],
    'it says nothing': [doing(0, 0, [ask(1, { kind: 'silence', n: 7 })])],
    'it answers too late': [doing(0, 0, [ask(1, { kind: 'slowly', n: 7, us: 900 * MS })])],
  };
  for (const [cause, actions] of Object.entries(silent)) {
    test(`time-out: ${cause}`, () => {
      expect(inputsOf(run(actions), 0)).toEqual(['1.000 timeout of 7 to 1']);
    });
  }

  test('a second answer is dropped', () => {
    const simulation = run([doing(0, 0, [ask(1, { kind: 'twice', n: 7 })])]);
    expect(inputsOf(simulation, 0)).toEqual(['0.200 echoed 7 for 7 from 1']);
    expect(simulation.counters.droppedBy.late).toBe(1);
  });

  test('a lost answer is sent again, and the request is executed once', () => {
    const simulation = run([doing(0, 0, [ask(1, echo(7), 5 * S)]), lossy(120, 1, 0, '500ms')]);
    expect(logOf(simulation, 1)).toEqual(['0.000 start 1', '0.150 asked to echo 7 by 0']);
    // Lost at 0.150 and 0.350, through at 0.750.
    expect(inputsOf(simulation, 0)).toEqual(['0.800 echoed 7 for 7 from 1']);
  });

  test('a request survives a partition that ends before the time-out', () => {
    const simulation = run([cut(0, 'nothing'), doing(0, 0, [ask(1, echo(7), 5 * S)]), at(500, 'heal', 'all')]);
    expect(inputsOf(simulation, 0)).toEqual(['0.800 echoed 7 for 7 from 1']);
  });

  test('a requester that crashes gets no answer, also not after a restart', () => {
    const simulation = run([first, crash(120, 0, '10ms')]);
    expect(logOf(simulation, 0)).toEqual(['0.130 start 2']);
    expect(logOf(simulation, 1)).toContain('0.150 asked to echo 7 by 0');
    expect(simulation.counters.droppedBy.late).toBe(1);
  });

  test('requests between processes on one host use the local latency', () => {
    const simulation = run([first, cut(0, 'nothing')], { loss: 0.9 }, { perHost: 2 });
    expect(inputsOf(simulation, 0)).toEqual(['0.000 echoed 7 for 7 from 1']);
  });
});

describe('over UDP', () => {
  const udp = { requests: { ...UDP, retries: 5 } };

  test('a request is one packet each way', () => {
    const simulation = run([first], udp);
    expect(logOf(simulation, 1)).toContain('0.050 asked to echo 7 by 0');
    expect(inputsOf(simulation, 0)).toEqual(['0.100 echoed 7 for 7 from 1']);
  });

  const silent: Readonly<Record<string, Actions>> = {
    'the process is down': [crash(0, 1), first],
    'the process ends while it holds the request': [doing(0, 0, [ask(1, { kind: 'quit', n: 7 })])],
    'a packet is lost': [lossy(0, 0, 1, '100ms'), first],
    'the answer is lost': [lossy(0, 1, 0, '100ms'), first],
  };
  for (const [cause, actions] of Object.entries(silent)) {
    test(`time-out, and nothing else: ${cause}`, () => {
      const simulation = run(actions, udp);
      expect(inputsOf(simulation, 0)).toEqual(['1.000 timeout of 7 to 1']);
      expect(simulation.counters.retransmitted).toBe(0);
    });
  }

  test('only a partition gives `unreachable`', () => {
    expect(inputsOf(run([cut(0, 'unreachable'), first], udp), 0)).toEqual(['0.000 unreachable of 7 to 1']);
    expect(inputsOf(run([first, cut(40, 'unreachable')], udp), 0)).toEqual(['1.000 timeout of 7 to 1']);
  });

  test('an answer from a later incarnation is dropped', () => {
    let id: RequestId = -1;
    const simulation = new Simulation(
      planOf(scripted, {
        network: udp,
        actions: [doing(0, 0, [ask(1, { kind: 'silence', n: 7 })]), crash(100, 1, '10ms')],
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

  test('fractions of microseconds are rounded', () => {
    const simulation = run([doing(0, 0, [ask(1, { kind: 'silence', n: 7 }, 1000.4)])]);
    expect(inputsOf(simulation, 0)).toEqual(['0.001 timeout of 7 to 1']);
    const fractional = new Simulation(planOf(scripted, { actions: [doing(0, 0, [ask(1, echo(7), 0.2)])] }));
    fractional.step();
    expect(fractional.nextEventUs).toBe(1);
  });
});
