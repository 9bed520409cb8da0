import { mistakesIn } from '../expect-problems.ts';

mistakesIn('the network', [
  [
    'a latency that is a rate',
    'network: { latency: 5/s }',
    '4:21 network.latency: found "5/s", expected a duration, or one of constant, …',
  ],
  [
    'a loss in parts',
    'network:\n  latency: 10ms\n  loss: 1/100',
    '6:9 network.loss: found "1/100", expected a probability from 0 to 1, or from 0% to 100%',
  ],
  [
    'a transport that does not exist',
    'network: { requests: { transport: quic } }',
    '4:35 network.requests.transport: found "quic", expected one of: tcp, udp',
  ],
  [
    'a bandwidth without time',
    'network: { bandwidth: 10Mbit }',
    '4:23 network.bandwidth: found "10Mbit", expected a bandwidth greater than 0, such as 10Mbit/s or 1MB/s',
  ],
  [
    'a link without ends',
    'network: { links: [ { loss: 1% } ] }',
    '4:21 network.links.0: found a map with loss, expected the ends of the links: `between`, or `from` and `to`',
  ],
  [
    'a link with ends twice',
    'network: { links: [ { between: [ 0, 1 ], from: 2, loss: 1% } ] }',
    '4:21 network.links.0: found a map with between, from, loss, expected `between` (both ways), or `from` and `to` (one way)',
  ],
  [
    'a link with three ends',
    'network: { links: [ { between: [ 0, 1, 2 ], loss: 1% } ] }',
    '4:32 network.links.0.between: found a list, expected two ends',
  ],
  [
    'a link that changes nothing',
    'network: { links: [ { from: 0 } ] }',
    '4:21 network.links.0: found a map with from, expected at least one of: latency, loss, duplicate, bandwidth',
  ],
  [
    'a link that ends in the rest',
    'network: { links: [ { from: rest, loss: 1% } ] }',
    '4:29 network.links.0.from: found "rest", expected a selector without `rest`, which needs other sides (write all)',
  ],
  [
    'a link between the rest and the rest',
    'network: { links: [ { between: [ rest, [ 0, rest ] ], loss: 1% } ] }',
    '4:21 network.links.0: found a map with between, loss, expected `rest` at one end only',
  ],
  [
    'bursts that leave no packet between them',
    'network: { bursts: { loss: 80%, length: 3 } }',
    '4:28 network.bursts.loss: found "80%", expected at most 75% with bursts of this length',
  ],
  [
    'bursts in both ways',
    'network: { bursts: { loss: 1%, end: 10% } }',
    '4:20 network.bursts: found a map with loss, end, expected either `loss` and `length`, or `begin` and `end`',
  ],
  [
    'an access line without a limit',
    'network: { access: { nodes: 0 } }',
    '4:20 network.access: found a map with nodes, expected at least one of: up, down',
  ],
  [
    'a plane and a matrix',
    'network: { plane: {}, matrix: { file: a } }\ndata: { a: "0" }',
    '4:31 network.matrix: found a map with file, expected `plane` or `matrix`, not both',
  ],
  [
    'distances beside regions',
    'network: { plane: {}, regions: { names: [ eu ], latency: [ [ 1ms ] ] } }',
    '4:19 network.plane: found an empty map, expected either this or `regions`, not both',
  ],
  [
    'distances beside rounds',
    'network: { plane: {}, rounds: 1s }',
    '4:19 network.plane: found an empty map, expected no distances together with `rounds`: messages take no time',
  ],
  [
    'a place for several',
    'network: { plane: { at: { any 3: [ 0, 0 ] } } }',
    '4:27 network.plane.at.any 3: found "any 3", expected the name of a process, a host or a role',
  ],
  [
    'a placement in no region',
    'network:\n  regions:\n    names: [ eu, us ]\n    placement: { ue: 0-3 }\n    latency: [ [ 1ms, 9ms ], [ 9ms, 1ms ] ]',
    '7:18 network.regions.placement.ue: found unknown region "ue", expected one of: eu, us (did you mean "us"?)',
  ],
  [
    'latencies that are no square',
    'network:\n  regions:\n    names: [ eu, us ]\n    latency:\n      - [ 1ms, 9ms ]\n      - [ 9ms ]',
    '9:9 network.regions.latency.1: found 1 latency, expected 2, one for each region',
  ],
  [
    'a row of latencies missing',
    'network:\n  regions:\n    names: [ eu, us ]\n    latency: [ [ 1ms, 9ms ] ]',
    '7:14 network.regions.latency: found 1 row, expected 2, one for each region',
  ],
  [
    'a region twice',
    'network:\n  regions:\n    names: [ eu, eu ]\n    latency: [ [ 1ms, 9ms ], [ 9ms, 1ms ] ]',
    '6:18 network.regions.names.1: found "eu", expected a name that no earlier region has',
  ],
  [
    'the rest in two regions',
    'network:\n  regions:\n    names: [ eu, us ]\n    placement: { eu: rest, us: rest }\n    latency: [ [ 1ms, 9ms ], [ 9ms, 1ms ] ]',
    '7:32 network.regions.placement.us: found "rest", expected `rest` in one region only',
  ],
  [
    'a latency beside regions',
    'network:\n  latency: 3ms\n  regions: { names: [ eu ], latency: [ [ 1ms ] ] }',
    '5:12 network.latency: found "3ms", expected no latency together with `regions`, which set it for every pair',
  ],
  [
    'a latency beside rounds',
    'network: { rounds: 1s, latency: 3ms }',
    '4:33 network.latency: found "3ms", expected no latency together with `rounds`: in lock-step rounds messages take no time',
  ],
  [
    'sides that are none',
    'network: { links: [ { between: 3, loss: 1% } ] }',
    "4:32 network.links.0.between: found 3, expected a list of sides, such as ['0-9', rest]",
  ],
  [
    'access lines',
    'network: { access: slow }',
    '4:20 network.access: found "slow", expected a map with up and down, or a list of them',
  ],
  [
    'a place in a plane',
    'network: { plane: { at: { n1: 3ms } } }',
    '4:31 network.plane.at.n1: found "3ms", expected two durations, [x, y]',
  ],
]);
