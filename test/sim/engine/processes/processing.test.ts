import { expect, test } from 'vitest';
import { effect } from '../../../support/engine/effects.ts';
import { at, constant, does, joins, MS, runToEnd, scriptedWith } from '../../../support/engine/scripted-runs.ts';
import { alarm, logOf, tell } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

/** Both datagrams reach p1 at 50 ms. */
const TWO = does(0, 0, tell(1, 1), tell(1, 2));
const timesMs = (run, address: number) =>
  logOf(run, address)
    .slice(1)
    .map((line) => Math.round(1000 * Number.parseFloat(line)));

test.each([
  ['messages are served one after the other', [TWO], [150, 250]],
  ['an operation takes the service time too', [TWO, does(60, 1)], [150, 250, 350]],
  ['a timer of an idle process fires on time', [does(0, 1, alarm(1, 5 * MS))], [100, 105]],
  ['a timer waits in the queue, and needs no service time', [TWO, does(0, 1, alarm(1, 5 * MS))], [100, 200, 300, 300]],
  [
    'a pause suspends the service of a message, which then continues',
    [TWO, at(80, 'pause', { nodes: 'p1', for: '1s' })],
    [1150, 1250],
  ],
  [
    'a crash drops the queue, and the next incarnation has the service time',
    [TWO, at(80, 'crash', { nodes: 'p1', restart: 'after 10ms' }), does(100, 1)],
    [200],
  ],
  [
    'no message is served while a slow disk write is in progress',
    [at(0, 'disk', { nodes: 'p1', latency: '1s' }), does(0, 1, effect('save', { value: { boots: 1 } })), TWO],
    [100, 1200, 1300],
  ],
])('with a service time of 100 ms, %s', (_, actions, expected) => {
  expect(timesMs(runToEnd({ processing: [{ who: who('p1'), time: constant(100) }], actions }), 1)).toEqual(expected);
});

test('messages are handled in order of arrival, whatever their service times', () => {
  const numbers = [1, 2, 3, 4, 5, 6];
  const processing = [{ who: who('p1'), time: { kind: 'exponential', meanUs: 50 * MS } }];
  const run = runToEnd({ processing, actions: [does(0, 0, ...numbers.map((n) => tell(1, n)))] });
  expect(
    logOf(run, 1)
      .slice(1)
      .map((line) => Number(/ (\d) from/.exec(line)[1])),
  ).toEqual(numbers);
});

test('the last matching entry of `processing` sets the service time, also of a process that joins later', () => {
  const processing = [
    { who: who('all'), time: constant(10) },
    { who: who('p1'), time: constant(30) },
  ];
  const run = runToEnd({ processing, actions: [joins(0), does(100, 0), does(100, 1), does(100, 2)] });
  expect([0, 1, 2].flatMap((address) => timesMs(run, address))).toEqual([110, 130, 110]);
});

test('processes that share a processor are served in order of arrival', () => {
  const populate = (config, setup) =>
    scriptedWith()
      .membership.populate(config, setup)
      .map((spec) => ({ ...spec, host: 'shared' }));
  const run = runToEnd({
    system: { membership: { populate, processorOf: () => 'shared' } },
    processing: [{ who: who('all'), time: constant(100) }],
    actions: [does(0, 0), does(10, 1), does(20, 0), does(30, 1)],
  });
  expect([timesMs(run, 0), timesMs(run, 1)]).toEqual([
    [100, 300],
    [200, 400],
  ]);
});
