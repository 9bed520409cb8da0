import { expect, test } from 'vitest';
import { problemsOfLines } from '../load-lines.ts';

const BURSTS = 'expected either `loss` and `length`, or `begin` and `end`';
const ENDS = 'expected `between` (both ways), or `from` and `to` (one way)';

test.each([
  ['expect: { all are heard: always from 1m until 10m }', 'ok'],
  [
    'expect: { all are heard: always from 10m }',
    'expect.all are heard: found "always from 10m", expected a window that ends (10m) after it begins',
  ],
  [
    'expect: { round trip: { at most: 2s, p99: 1s } }',
    'expect.round trip.p99: "p99" does not go together with the other keys here',
  ],
  ['expect: { pings: { at least: 5, at most: 5 } }', 'ok'],
  ['expect: { path length: { exactly: far } }', 'expect.path length.exactly: found "far", expected a number (hops)'],
  ['expect: { ping rate: { exactly: often } }', 'expect.ping rate.exactly: found "often", expected a rate such as 5/s'],
  ['network: { bursts: { loss: 75%, length: 3 } }', 'ok'],
  [
    'network: { bursts: { loss: 67%, length: 2 } }',
    'network.bursts.loss: found "67%", expected at most 66.6% with bursts of this length',
  ],
  ['network: { bursts: { begin: 0, end: 0 } }', 'network.bursts.end: found 0, expected a probability greater than 0'],
  ['network: { bursts: { loss: 0, length: 0.5 } }', 'network.bursts.length: found 0.5, expected at least 1 packet'],
  ...[
    ['loss'],
    ['length'],
    ['begin'],
    ['end'],
    ['loss', 'length', 'begin'],
    ['loss', 'length', 'end'],
    ['loss', 'begin', 'end'],
    ['length', 'begin', 'end'],
  ].map((keys) => [
    `network: { bursts: { ${keys.map((key) => `${key}: 1`).join(', ')} } }`,
    `network.bursts: found a map with ${keys.join(', ')}, ${BURSTS}`,
  ]),
  [
    'network: { links: [ { between: [ 0, 1 ], to: 1, loss: 1 } ] }',
    `network.links.0: found a map with between, to, loss, ${ENDS}`,
  ],
  ['network: { links: [ { from: 0, to: rest, loss: 1 }, { from: rest, to: 0, loss: 1 } ] }', 'ok'],
  [
    'network: { links: [ { to: rest, loss: 1 } ] }',
    'network.links.0.to: found "rest", expected a selector without `rest`, which needs other sides (write all)',
  ],
  [
    'network: { rounds: 1s, latency: { uniform: [ 0, 0 ] } }',
    'network.latency: found a map with uniform, expected no latency together with `rounds`: in lock-step rounds messages take no time',
  ],
  [
    'network: { plane: { at: { "a/b": [ 0, 0 ] } } }',
    'network.plane.at.a/b: found "a/b", expected the name of a process, a host or a role',
  ],
  ['network: { plane: { at: { 0: [ 0 ] } } }', 'network.plane.at.0: found a list, expected two durations, [x, y]'],
  ['network: { access: 5 }', 'network.access: found 5, expected a map with up and down, or a list of them'],
  [
    'network: { regions: { names: [ a ], latency: [ [ 0, 0 ], [ 0 ] ] } }',
    'network.regions.latency: found 2 rows, expected 1, one for each region\nnetwork.regions.latency.0: found 2 latencies, expected 1, one for each region',
  ],
  ['churn: { trace: a }\ndata: { a: "peer,up,down" }', 'ok'],
  ['churn: { trace: a }\ndata: { a: "x,599,700\\ny,600,700" }', 'ok'],
  [
    'churn: { trace: a }\ndata: { a: "x,600,700" }',
    'churn.trace: found "a", expected sessions before the end of the run, which is 10m',
  ],
  [
    'churn: { trace: a }\ndata: { a: "x,600,700\\nx,800,800" }',
    'found "800", expected a time after the start of the session',
  ],
  ['churn: { trace: 5 }', 'churn.trace: found 5, expected the name of a file, or { file: sessions.csv, crashes: 50% }'],
  [
    'churn: { sessions: { length: 0, equilibrium: true } }',
    'churn.sessions.length: found 0, expected a distribution with a finite mean greater than 0, because there is no equilibrium without it',
  ],
  ['churn: { from: 1m, sessions: { length: 0 } }', 'ok'],
  ['churn: 5', 'churn: found 5, expected a map of rates, or a list of them'],
  ['supervise: 5', 'supervise: found 5, expected a map with nodes and after, or a list of them'],
  ['faults: 5', 'faults: found 5, expected a fault, or a list of them'],
  ['script: 5', 'script: found 5, expected an action, or a list of them'],
  ['expect: 5', 'expect: found 5, expected a property or metric with its expectation, or a list of them'],
  ['script: { crash: 1 }', 'script: found crash without a time, expected exactly one of: at, after-event'],
  [
    'faults: { at: 1s, rate: 1/s, crash: 1 }',
    'faults: found at and rate, expected exactly one of: at, after-event, rate',
  ],
  ['faults: { at: 1s, until: 2s, crash: 1 }', 'faults.until: found "2s", expected no `until` without a `rate`'],
  [
    'faults: { rate: 1/0.5us, crash: 1 }',
    'faults.rate: found "1/0.5us", expected a rate such as 5/s, 0.2/min or 1/20m',
  ],
  ['faults: { rate: 1/us, crash: 1 }', 'ok'],
  ['faults: { rate: 1.1/us, crash: 1 }', 'faults.rate: found "1.1/us", expected a rate of at most 1000000/s'],
  ['hunt: { faults: [ { up to: 1000, crash: 1 } ] }', 'ok'],
  [
    'hunt: { faults: [ { up to: 1001, crash: 1 } ] }',
    'hunt.faults.0: found a map with up to, crash, expected `up to` with at most 1000',
  ],
  ['hunt: { nodes: [ 3, 3 ] }', 'ok'],
  ['hunt: { nodes: 3 }', 'hunt.nodes: found 3, expected two numbers, [least, most]'],
  ['hunt: { rates: [ 3, 2 ] }', 'hunt.rates: found a list, expected two factors, the lower one first'],
  ['sample: 6ms\ncheck: 6ms', 'ok'],
  ['version: latest', 'version: found "latest", expected a version such as 0.3.0'],
  ['version: 0.3.0-rc.1', 'ok'],
  ['title: !!str 5', 'ok'],
  ['data: { true: a, 5: b }', 'ok'],
  ['config: { ? label }', 'config.label: found nothing (null), expected a text'],
  ['config: { [ a ]: 1, [ b ]: 2 }', 'config: a key is a text or a number'],
])('%s', (lines, expected) => {
  expect(problemsOfLines(lines)).toBe(expected);
});
