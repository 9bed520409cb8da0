import { describe, expect, test } from 'vitest';
import { planOf, Simulation } from '../../../../../sim/index.ts';
import { does, MS, type RunSpec, runToEnd, S, testTranscripts, UDP } from '../../../../support/engine/scripted-runs.ts';
import { ask, doing, echo, inputsOf, scripted, tell } from '../../../../support/engine/scripted-system.ts';
import { who } from '../../../../support/engine/selectors.ts';

const run = (actions: RunSpec['actions'], network: RunSpec['network']) =>
  runToEnd({ nodes: 4, durationUs: 20 * S, network, actions });

describe('a host behind a NAT', () => {
  const nat = { who: who(1), share: 1, timeoutUs: 2 * S };

  test('gets answers from a host that it contacted, until the time-out', () => {
    const simulation = run(
      [
        doing(0, 0, [tell(1, 1)]),
        doing(1 * S, 1, [tell(0, 2)]),
        doing(2 * S, 0, [tell(1, 3)]),
        doing(2 * S, 2, [tell(1, 4)]),
        doing(3 * S, 0, [tell(1, 5)]),
      ],
      { nat },
    );
    expect(inputsOf(simulation, 0)).toEqual(['1.050 echo 2 from 1']);
    expect(inputsOf(simulation, 1)).toEqual(['2.050 echo 3 from 0']);
    expect(simulation.counters.droppedBy.nat).toBe(3);
  });

  test('reaches another one if both send at about the same time (hole punching)', () => {
    const sends = [doing(0, 0, [tell(1, 1)]), doing(0.02 * S, 1, [tell(0, 2)])];
    const simulation = run(sends, { nat: { ...nat, who: who(0, 1) } });
    expect(inputsOf(simulation, 1)).toEqual(['0.050 echo 1 from 0']);
    expect(inputsOf(simulation, 0)).toEqual(['0.070 echo 2 from 1']);
  });

  test('can ask others. Their requests time out, even if it has contacted them', () => {
    const simulation = run(
      [
        doing(0, 1, [ask(0, echo(1))]),
        doing(1 * S, 0, [ask(1, echo(2))]),
        doing(5 * S, 3, [ask(1, echo(3))]),
        doing(5.1 * S, 1, [tell(3, 4)]),
      ],
      { nat },
    );
    expect(inputsOf(simulation, 1)).toEqual(['0.200 echoed 1 for 1 from 0']);
    expect(inputsOf(simulation, 0)).toContain('2.000 timeout of 2 to 1');
    expect(inputsOf(simulation, 3)).toContain('6.000 timeout of 3 to 1');
  });

  test('does not get datagrams through the mapping of a connection', () => {
    const simulation = run([does(0, 1, ask(0, echo(1))), does(100, 0, tell(1, 2))], { nat });
    expect(inputsOf(simulation, 1)).toEqual(['0.200 echoed 1 for 1 from 0']);
  });

  test('gets a request over UDP from a host that it has asked', () => {
    const simulation = run([does(0, 1, ask(0, echo(1))), does(1_000, 0, ask(1, echo(2)))], { nat, requests: UDP });
    expect(inputsOf(simulation, 0).at(-1)).toBe('1.100 echoed 2 for 2 from 1');
  });
});

describe('two hosts behind NATs that connect to each other', () => {
  const network = { nat: { who: who(0, 1), share: 1, timeoutUs: 120 * S } };

  function countResponses(secondMs: number): number {
    const actions = [does(0, 0, ask(1, echo(1), 4 * S)), does(secondMs, 1, ask(0, echo(2), 4 * S))];
    const simulation = new Simulation(planOf(scripted, { actions, network, durationUs: 20 * S }));
    simulation.run();
    return [0, 1].flatMap((address) => inputsOf(simulation, address)).filter((line) => /echoed/.test(line)).length;
  }

  test.each([0, 20, 900])('both fail if they begin %i ms apart, since each request has a new port', (ms) => {
    expect(countResponses(ms)).toBe(0);
  });

  test('both get through with requests over UDP (hole punching)', () => {
    const actions = [does(0, 0, ask(1, echo(1), 4 * S)), does(20, 1, ask(0, echo(2), 4 * S))];
    const simulation = run(actions, { ...network, requests: UDP });
    for (const address of [0, 1]) expect(inputsOf(simulation, address).join()).toContain('echoed');
  });

  test.each([
    ['still tries', 2_000],
    ['has given up', 10_000],
  ])('both fail if the second begins much later, when the first %s', (_, ms) => {
    expect(countResponses(ms)).toBe(0);
  });
});

/** A byte takes a microsecond. */
const FAST = 8_000_000;

describe('a transfer that takes longer than the time-out of a NAT keeps it open', () => {
  const network = { bandwidth: FAST, nat: { who: who(1), share: 1, timeoutUs: 500 * MS } };
  const MB = 1_000_000;

  test('for itself', () => {
    const simulation = run([does(0, 1, ask(0, echo(MB), 9 * S))], network);
    expect(inputsOf(simulation, 1)).toEqual([`2.200 echoed ${MB} for ${MB} from 0`]);
    expect(simulation.counters.retransmitted).toBe(0);
  });

  test('for a response', () => {
    const simulation = run([does(0, 1, tell(0, MB)), does(1_200, 0, tell(1, 2))], network);
    expect(inputsOf(simulation, 1)).toEqual(['1.250 echo 2 from 0']);
  });

  test('but does not open it from outside', () => {
    expect(inputsOf(run([does(0, 0, tell(1, MB))], network), 1)).toEqual([]);
  });
});

testTranscripts('./testdata/nat.txt', {
  'a NAT closes exactly at its time-out, and only packets from inside open it': {
    network: { nat: { who: who(1), share: 1, timeoutUs: 100 * MS } },
    actions: [does(0, 0, tell(1, 1)), does(60, 1, tell(0, 2)), does(109.999, 0, tell(1, 3)), does(110, 0, tell(1, 4))],
  },
  'a request that a NAT stops over UDP': {
    network: { requests: UDP, nat: { who: who(1), share: 1, timeoutUs: 100 * MS } },
    actions: [does(0, 0, ask(1, echo(1)))],
  },
  'a NAT opens when the packet has left the access line': {
    network: { access: [{ who: who(1), up: FAST, down: null }], nat: { who: who(1), share: 1, timeoutUs: 60 * MS } },
    actions: [does(0, 1, tell(0, 1_000)), does(10.5, 0, tell(1, 2))],
  },
});
