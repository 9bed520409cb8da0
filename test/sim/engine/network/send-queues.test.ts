/** A crash or a partition stops the packets that have not left. A message `n` has n bytes: 1,000 take 100 ms. */
import { describe, expect, test } from 'vitest';
import { at, constant, does, type RunSpec, runToEnd, S, UDP } from '../../../support/engine/scripted-runs.ts';
import { ask, echo, enter, inputsOf, tell, tellGroup } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const access = [{ who: who(0), up: 80_000, down: null }];
const burst = (effect = tell(1, 1000)) => does(0, 0, ...Array(10).fill(effect));

describe.each<[string, RunSpec]>([
  ['an access link', { network: { access } }],
  ['a link', { network: { bandwidth: 80_000 } }],
  ['a degraded link', { actions: [at(0, 'degrade', { bandwidth: '80kbit/s' })] }],
])('the queue of %s', (_, limit) => {
  /** What the process 1 gets. */
  function received(actions: RunSpec['actions'], { network, ...rest }: RunSpec = {}) {
    const run = runToEnd({
      ...rest,
      network: { latency: constant(80), ...limit.network, ...network },
      actions: [...(limit.actions ?? []), does(0, 1, enter('all')), ...actions],
    });
    return inputsOf(run, 1);
  }

  describe.each(['crash', 'crashHost'])('after a %s', (kind) => {
    const crash = at(350, kind, 0);

    test.each([
      ['datagrams', tell(1, 1000), {}, 3],
      ['duplicates', tell(1, 1000), { duplicate: 1 }, 6],
      ['multicasts', tellGroup('all', 1000), {}, 3],
      ['queued files', tell(1, 3000), { transfers: 'queued' }, 1],
      ['requests over UDP', ask(1, echo(1000)), { requests: UDP }, 3],
      // The handshake takes 160 ms.
      ['requests over TCP', ask(1, echo(1000)), {}, 1],
    ])('delivers only the %s that had left', (_, effect, network, count) => {
      expect(received([burst(effect), crash], { network })).toHaveLength(count);
    });

    test('is empty at the restart', () => {
      const restart = at(50, kind, { nodes: 0, restart: 'after 50ms' });
      expect(received([burst(), restart, does(200, 0, tell(1, 100))])).toEqual(['0.290 echo 100 from 0']);
    });

    test('loses a reply, and only a live host resets the connection', () => {
      const actions = [does(0, 1, ask(0, echo(10), 3 * S)), { ...burst(tell(1, 1500)), atUs: 0.21 * S }, crash];
      expect(received(actions)).toEqual([kind === 'crash' ? '0.430 reset of 10 to 0' : '3.000 timeout of 10 to 0']);
    });
  });

  describe.each([
    ['datagrams', tell(1, 1000), {}, 7],
    ['requests over UDP', ask(1, echo(1000), 3 * S), { requests: UDP }, 7],
    ['ordered messages', { ...tell(1, 1000), name: 'ordered' }, {}, 10],
  ])('with %s', (_, effect, network, afterHealing) => {
    const cut = (ms: number, length?: string) => at(ms, 'partition', { between: [0, 1], for: length });
    const count = (...actions: RunSpec['actions']) =>
      received(actions, { network }).filter((line) => line.includes('echo')).length;

    test('meets a partition when each of them leaves', () => {
      expect(count(burst(effect), cut(350))).toBe(3);
      expect(count(burst(effect), cut(350, '300ms'))).toBe(afterHealing);
      expect(count(burst(effect), cut(350), at(450, 'crash', 0))).toBe(3);
    });

    test('passes one that was queued during a partition, and leaves after it', () => {
      expect(count(burst(effect), cut(310, '50ms'), does(320, 0, effect))).toBe(11);
    });
  });

  test('outlives a process that exits, but not its host', () => {
    expect(received([burst(), at(50, 'leave', 0)])).toHaveLength(10);
    expect(received([burst(), at(50, 'leave', 0), at(750, 'crashHost', 0)])).toHaveLength(7);
  });

  test('delivers the message that a crash was aimed at', () => {
    expect(received([at(0, 'crash', { nodes: 0, when: 'sent' }), burst()])).toHaveLength(1);
  });

  test('loses a handshake, which the client repeats after the reboot', () => {
    const reboot = at(90, 'crashHost', { nodes: 0, restart: 'after 50ms' });
    expect(received([burst(), does(0, 1, ask(0, echo(10))), reboot]).join()).toContain('echoed');
  });
});

test('the crash of a process leaves the packets of the other processes on its host', () => {
  const actions = [burst(tell(2, 1000)), does(0, 1, tell(2, 100)), at(50, 'crash', 0)];
  const run = runToEnd({ nodes: 4, settings: { perHost: 2 }, network: { access }, actions });
  expect(inputsOf(run, 2)).toEqual([expect.stringContaining('echo 100 from 1')]);
  expect(run.counters.bytes).toBe(100);
});
