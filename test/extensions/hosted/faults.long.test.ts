// Each row of the fault matrix on a hosted module: it has an effect, the code behaves the same when
// it runs again, and a recording plays without the code.
import { expect, test } from 'vitest';
import { moduleRole } from '../../../extensions/hosted/module/role.ts';
import { missingProgram } from '../../../extensions/hosted/program.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { withRecordedOutputs } from '../../../sim/recording/outputs.ts';
import { Recorder } from '../../../sim/recording/recorder.ts';
import { Replay } from '../../../sim/recording/replay.ts';
import { findFailures } from '../../../sim/tools/runs/failure.ts';
import { planFromRaw } from '../../../sim/tools/runs/run.ts';
import { ROWS, type Row } from '../../protocols/fault-matrix/rows.ts';
import { isFull } from '../../support/long.ts';
import { ledger } from './module/testdata/ledger-system.ts';

const withoutCode = { ...ledger, roles: { n: moduleRole(missingProgram('ledger.ts', 'not here')) } };
const members = ['n-0', 'n-1', 'n-2'];
const target = {
  nodes: ['n-1'],
  member: 'n-1',
  members,
  grown: null,
  write: { add: { node: 1 } },
  fromS: 1,
  untilS: 4,
};

function planOf(row: Row & { readonly scenario?: object }, system = ledger) {
  const network = JSON.parse(JSON.stringify({ latency: '20ms', ...row.network?.(target) }));
  // These runs are shorter than those of the matrix.
  if ('calm' in network) network.calm = `${target.untilS}s`;
  const scenario = {
    ...{ system: 'ledger', nodes: 3, duration: '6s', strict: true, network, data: row.data ?? {} },
    faults: row.faults?.(target) ?? [],
    script: row.script?.(target) ?? [],
    workload: { add: { every: '400ms' } },
    ...row.scenario,
  };
  return planFromRaw(scenario, new Map([['ledger', system]]));
}

function record(row: Row, rerunsCode?: true) {
  const simulation = new Simulation({ ...planOf(row), rerunsCode }, { outputs: new Map() });
  const origin = { engine: '', scenario: { file: '', text: '' }, seed: null, overrides: [] };
  const recorder = new Recorder(simulation, origin);
  recorder.play(target.fromS * SECOND);
  while (simulation.world.inFlight().length === 0) recorder.play(Infinity, 1);
  if (row.choose)
    recorder.inject(
      row.choose(simulation, () => findNextClientEvent(row)),
      'chosen',
    );
  recorder.play(Infinity);
  return { simulation, recording: recorder.recording('complete') };
}

function findNextClientEvent(row: Row): number {
  const found: number[] = [];
  const event = ({ kind, timeUs, sequence }) => kind === 'workload' && timeUs > SECOND && found.push(sequence);
  new Simulation(planOf(row), { observer: { event } }).run();
  return found[0];
}

/** `scale` needs a system with groups. `local` needs a shared host, and these runs lose too few packets for the others. */
const WITHOUT_EFFECT = ['scale', 'local', 'bursts'];
const rows = Object.keys(ROWS).filter((name, index) => !WITHOUT_EFFECT.includes(name) && (isFull || index % 4 === 0));

const LOAD = { processing: { time: { exponential: '10ms' } }, workload: { add: { clients: 2, think: '400ms' } } };

test.each([
  ...rows.map((name) => [name, ROWS[name]]),
  ['a crash with service times and closed-loop clients', { ...ROWS.crash, scenario: LOAD }],
])('a fault changes a run of hosted code, which stays deterministic and replays without the code: %s', (_, row) => {
  const { simulation, recording } = record(row);
  expect(findFailures(simulation)).toEqual([]);
  expect(simulation.fingerprint).not.toBe(record({}).simulation.fingerprint);
  expect(record(row, true).simulation.fingerprint).toBe(simulation.fingerprint);
  const replay = new Replay(recording, withRecordedOutputs(planOf(row, withoutCode), recording));
  replay.play();
  expect(replay.divergence).toBeNull();
});
