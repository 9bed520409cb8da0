import { expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import { planOf } from '../../../sim/scenario/plan-of.ts';
import { ALL } from '../../../sim/scenario/selector.ts';
import { constant, fault, MS } from '../../support/engine/scripted-runs.ts';

const lookups = { operation: 'lookup', arrivals: { kind: 'rate', perSecond: 1 } };
const withAction = (kind: string, entry: object, changes: object) => ({
  actions: [{ action: { ...fault(kind, entry), ...changes } }],
});

test.each([
  [{ duration: '5s' }, 'unknown key "duration": did you mean "durationUs"?'],
  [{ durationUs: '5s' }, 'durationUs: found "5s", expected microseconds, 0 or more'],
  [{ durationUs: Number.NaN }, 'durationUs: found NaN, expected microseconds'],
  [{ network: { loss: 5 } }, 'network.loss: found 5, expected a probability from 0 to 1'],
  [{ network: { los: 0.1 } }, 'network: unknown key "los": did you mean "loss"?'],
  [{ network: { latency: '10ms' } }, 'network.latency: found "10ms", expected object'],
  [{ network: { links: [{ from: ALL, to: ALL, latency: constant(-1) }] } }, 'network.links[0].latency.us: found -1000'],
  [{ churn: [{ joinsPerSecond: -1 }] }, 'churn[0].joinsPerSecond: found -1'],
  [{ workload: [{ ...lookups, from: '1s' }] }, 'workload[0]: unknown key "from"'],
  [{ workload: [{ operation: 'lookup' }] }, 'workload[0].arrivals: '],
  [{ workload: [{ ...lookups, operation: 'find' }] }, 'chord has no operation "find"'],
  [{ traits: { lazy: true } }, 'chord has no trait "lazy"'],
  [{ supervise: [{ who: ALL, afterUs: -1 }] }, 'supervise[0].afterUs: found -1'],
  [{ actions: [{ atUs: -1, action: { kind: 'heal' } }] }, 'actions[0].atUs: found -1'],
  [{ actions: [{ action: { kind: 'explode' } }] }, 'actions[0].action.kind: '],
  [withAction('pause', { nodes: 0, for: '1s' }, { forUs: -MS }), 'actions[0].action.forUs: found -1000'],
  [withAction('crash', { nodes: 0 }, { restartAfterUs: -MS }), 'actions[0].action.restartAfterUs: found -1000'],
  [withAction('degrade', { loss: 0.1 }, { loss: 10 }), 'actions[0].action.loss: found 10'],
])('planOf refuses %j', (parts, message) => {
  expect(() => planOf(chord, parts)).toThrow(message);
});

test.each([
  ['a clock that is set back', withAction('skew', { nodes: 0, by: '-1s' }, {})],
  ['a workload without an end', { workload: [{ ...lookups, untilUs: Infinity }] }],
  ['a network that loses everything', { network: { loss: 1 } }],
  ['parts that are undefined', { seed: undefined, strict: undefined }],
])('planOf accepts %s', (_, parts) => {
  expect(() => planOf(chord, parts)).not.toThrow();
});
