import { expect, test } from 'vitest';
import { SECOND } from '../../../../../sim/index.ts';
import { disturbanceEnds } from '../../../../../sim/scenario/planning/actions.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { baseOf, scenarioWith, variationsOf } from '../toy-hunts.ts';

const CRASH = '{ at: 1s, crash: { nodes: any, restart: after 1s } }';
const ALL_KINDS = `nodes: 3, faults: [ ${CRASH}, { at: 1s, isolate: { nodes: any, for: 1s } },
  { rate: 1/s, from: 1s, crash: { nodes: any, restart: after 500ms } } ]`;

const actionsOf = (keys: string) =>
  variationsOf(scenarioWith(keys), 40).flatMap((each) => {
    const { actions, faultRates } = planFromRaw(each, systems);
    return [...actions, ...faultRates].map(({ action }) => action);
  });

test.each([
  ['', []],
  [`faults: ${CRASH}`, ['crash']],
  ['network: { duplicate: 1% }', ['duplicate']],
  ['faults: { at: 1s, partition: [ any, rest ] }', ['one-way']],
  ['hunt: { aim: all }', ['duplicate', 'delay', 'disk']],
  [`faults: ${CRASH}, hunt: { aim: [ delay ] }`, ['delay']],
])('a scenario with "%s" allows the aims %j', (keys, allowed) => {
  expect(baseOf(scenarioWith(keys)).aims.allowed).toEqual(allowed);
});

test('by default, no variation has a kind of fault that is worse than those of the scenario', () => {
  const actions = actionsOf(ALL_KINDS);
  expect(new Set(actions.map(({ kind }) => kind))).toEqual(new Set(['crash', 'isolate', 'partition']));
  for (const action of actions) if (action.kind === 'partition') expect(action.oneWay).toBe(true);
});

test('crashes wait for each kind of moment, or for none, and some end within milliseconds', () => {
  const crashes = actionsOf(ALL_KINDS).filter((action) => action.kind === 'crash');
  const points = new Set(crashes.map(({ moment }) => moment?.point));
  expect(points).toEqual(new Set([undefined, 'saving', 'saved', 'sent', 'received']));
  expect(Math.min(...crashes.map(({ restartAfterUs }) => restartAfterUs))).toBeLessThanOrEqual(5_000);
});

test('no message is later than `late`', () => {
  const delays = actionsOf('hunt: { aim: all, late: 300ms }').flatMap((action) => action.byUs ?? []);
  expect(Math.max(...delays)).toBe(300_000);
});

test.each([
  `${ALL_KINDS}, hunt: { aim: all, until: 4s }`,
  'hunt: { until: 4s, faults: [ { crash: { nodes: any, when: saved, restart: after 1s } }, { delayMessage: { by: 3s } } ] }',
])('aimed faults wait for a limited time, and end by `until`: %#', (keys) => {
  for (const each of variationsOf(scenarioWith(keys), 40))
    expect(Math.max(...disturbanceEnds(planFromRaw(each, systems)))).toBeLessThanOrEqual(4 * SECOND);
  for (const action of actionsOf(keys)) expect(action.withinUs).not.toBeNull();
});

test('an aimed crash happens even if its moment does not come', () => {
  const aimed = actionsOf(`faults: ${CRASH}`).filter(({ moment }) => moment !== undefined);
  expect(new Set(aimed.map((crash) => crash.force))).toEqual(new Set([true]));
});
