/** What faults and the script become in the plan. */
import { describe, expect, test } from 'vitest';
import { MINUTE, SECOND } from '../../../../sim/protocol.ts';
import { toScriptEntry } from '../../../../sim/scenario/label.ts';
import type { Action } from '../../../../sim/scenario/plan.ts';
import { planned } from '../load-lines.ts';
import { ALL, any, name, REST, range } from './selectors.ts';

describe('faults', () => {
  const crash = { kind: 'crash', who: [name('n1')], restartAfterUs: null, guard: false };
  const degrade = {
    kind: 'degrade',
    from: ALL,
    to: ALL,
    bothWays: true,
    extraLatency: null,
    loss: 0,
    duplicate: 0,
    forUs: null,
  };
  test.each<[string, object, string]>([
    ['crash: n1', crash, 'crash n1'],
    ['crash: 3', { ...crash, who: [name('3')] }, 'crash 3'],
    ['crash: [ n1, any 2 ]', { ...crash, who: [name('n1'), any(2)] }, 'crash n1, any 2'],
    [
      'crash: { nodes: any 3, restart: after 10s, guard: true }',
      { ...crash, who: [any(3)], restartAfterUs: 10 * SECOND, guard: true },
      'crash any 3, restart after 10s',
    ],
    ['crash: { nodes: n1, restart: 10s }', { ...crash, restartAfterUs: 10 * SECOND }, 'crash n1, restart after 10s'],
    ['restart: all', { kind: 'restart', who: ALL }, 'restart all'],
    [
      'crashHost: { nodes: rack1, restart: after 1m }',
      { kind: 'crashHost', who: [name('rack1')], restartAfterUs: MINUTE },
      'crash host rack1, restart after 1m',
    ],
    ['restartHost: rack1', { kind: 'restartHost', who: [name('rack1')] }, 'restart host rack1'],
    ['pause: { nodes: n1, for: 5s }', { kind: 'pause', who: [name('n1')], forUs: 5 * SECOND }, 'pause n1 for 5s'],
    ['pause: n1', { kind: 'pause', who: [name('n1')], forUs: null }, 'pause n1'],
    ['resume: n1', { kind: 'resume', who: [name('n1')] }, 'resume n1'],
    [
      "partition: [ '0-9', rest ]",
      { kind: 'partition', sides: [[range(0, 9)], REST], oneWay: false, answers: false, forUs: null },
      'partition 0-9 from rest',
    ],
    [
      'partition: { between: [ a, [ b, c ], rest ], for: 20s, one-way: true, answers: unreachable }',
      {
        kind: 'partition',
        sides: [[name('a')], [name('b'), name('c')], REST],
        oneWay: true,
        answers: true,
        forUs: 20 * SECOND,
      },
      'partition a towards b, c towards rest for 20s',
    ],
    [
      'isolate: { nodes: n1, for: 1m }',
      { kind: 'isolate', who: [name('n1')], answers: false, forUs: MINUTE },
      'isolate n1 for 1m',
    ],
    [
      'isolate: { nodes: n1, answers: unreachable }',
      { kind: 'isolate', who: [name('n1')], answers: true, forUs: null },
      'isolate n1',
    ],
    [
      'degrade: { loss: 20%, for: 1m }',
      { ...degrade, loss: 0.2, forUs: MINUTE },
      'degrade all links with 20% loss for 1m',
    ],
    [
      'degrade: { nodes: n1, latency: { uniform: [ 0, 1s ] } }',
      { ...degrade, from: [name('n1')], extraLatency: { kind: 'uniform', lowUs: 0, highUs: SECOND } },
      'degrade n1 and all with uniform extra latency',
    ],
    [
      'degrade: { between: [ a, rest ], duplicate: 5% }',
      { ...degrade, from: [name('a')], to: REST, duplicate: 0.05 },
      'degrade a and rest with 5% duplicates',
    ],
    [
      'degrade: { from: a, to: b, loss: 1 }',
      { ...degrade, from: [name('a')], to: [name('b')], bothWays: false, loss: 1 },
      'degrade a to b with 100% loss',
    ],
    ['heal: all', { kind: 'heal' }, 'heal'],
    ['heal:', { kind: 'heal' }, 'heal'],
    [
      'skew: { nodes: n1, by: -30ms }',
      { kind: 'skew', who: [name('n1')], offsetUs: -30_000, driftPpm: 0, forUs: null },
      'skew n1 by -30ms',
    ],
    [
      'skew: { nodes: n1, drift: 200, for: 1m }',
      { kind: 'skew', who: [name('n1')], offsetUs: 0, driftPpm: 200, forUs: MINUTE },
      'skew n1 drifting 200ppm for 1m',
    ],
    ['join: 3', { kind: 'join', arguments: {}, count: 3 }, 'join 3'],
    ['join: { generation: 4 }', { kind: 'join', arguments: { generation: 4 }, count: 1 }, 'join (generation 4)'],
    ['leave: { nodes: any, guard: true }', { kind: 'leave', who: [any(1)], guard: true }, 'leave any 1'],
    ['scale: { left: 5 }', { kind: 'scale', group: 'left', size: 5 }, 'scale left to 5'],
    ['lose: 1234', { kind: 'lose', sequence: 1234 }, 'lose message 1234'],
  ])('%s, also when it is written back', (yaml, action, label) => {
    expect(planned(`faults: [ { at: 4m, ${yaml} } ]`).actions).toEqual([
      { atUs: 4 * MINUTE, afterEvent: null, action, label, place: { line: 3, column: 11 } },
    ]);
    const entry = JSON.stringify({ at: '4m', ...toScriptEntry(action as Action) });
    expect(planned(`script: [ ${entry} ]`).actions.map((timed) => timed.action)).toEqual([action]);
  });

  test('several groups scaled at once are several actions', () => {
    const plan = planned('faults: { at: 1m, scale: { left: 5, right: 0 } }');
    expect(plan.actions.map(({ label }) => label)).toEqual(['scale left to 5', 'scale right to 0']);
  });

  test('by a rate, in a window', () => {
    const plan = planned('faults: [ { rate: 6/min, from: 1m, until: 8m, crash: any }, { rate: 1/h, crash: any } ]');
    expect(plan.actions).toEqual([]);
    expect(plan.faultRates).toEqual([
      {
        perSecond: 0.1,
        fromUs: MINUTE,
        untilUs: 8 * MINUTE,
        action: { ...crash, who: [any(1)] },
        label: 'crash any 1',
        place: { line: 3, column: 11 },
      },
      {
        perSecond: 1 / 3600,
        fromUs: 0,
        untilUs: 10 * MINUTE,
        action: { ...crash, who: [any(1)] },
        label: 'crash any 1',
        place: { line: 3, column: 61 },
      },
    ]);
  });

  test('after an event, as an injection by hand is saved', () => {
    expect(planned('faults: [ { after-event: 12345, crash: n1 } ]').actions).toMatchObject([
      { atUs: 0, afterEvent: 12345 },
    ]);
  });
});

describe('the script', () => {
  const actionsOf = (yaml: string): readonly Action[] => planned(yaml).actions.map(({ action }) => action);

  test('operations at a node, with their arguments', () => {
    expect(
      actionsOf(
        'script:\n  - { at: 3s, ping: { node: 8, target: 54, size: 1kB } }\n  - { at: 4s, ping: { target: 1 } }\n',
      ),
    ).toEqual([
      { kind: 'operation', name: 'ping', node: [name('8')], arguments: { target: 54, size: 1000 } },
      { kind: 'operation', name: 'ping', node: [any(1)], arguments: { target: 1 } },
    ]);
  });

  test('single steps of the protocol', () => {
    expect(
      actionsOf(
        'script: [ { at: 0, step: { node: 8, do: nudge, target: 1 } }, { at: 1s, step: { node: all, do: forget } } ]',
      ),
    ).toEqual([
      { kind: 'operation', name: 'nudge', node: [name('8')], arguments: { target: 1 } },
      { kind: 'operation', name: 'forget', node: ALL, arguments: {} },
    ]);
  });

  test('faults too; those of `faults` come first, each in the order of the file', () => {
    const plan = planned('script: [ { at: 1s, crash: b }, { at: 1s, heal: all } ]\nfaults: [ { at: 9s, crash: a } ]');
    expect(plan.actions.map(({ label }) => label)).toEqual(['crash a', 'crash b', 'heal']);
  });
});
