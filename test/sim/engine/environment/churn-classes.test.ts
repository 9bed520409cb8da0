import { expect, test } from 'vitest';
import { indices } from '../../../../sim/base/collections.ts';
import { SECOND, Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

function run(lines: string, system = 'greeters') {
  const simulation = new Simulation(loadText(`system: ${system}\nduration: 10s\n${lines}`).plan);
  simulation.run();
  return simulation;
}

const sessions = (length: string, more = '') => `sessions: { length: ${length}, crashes: 100%, ${more} }`;
const countCrashes = ({ churn }: Simulation) => churn.map(({ crashes }) => crashes);
const CLASSES = `nodes: 10\nchurn: [ { nodes: any 30%, ${sessions('3s')} }, { nodes: rest, ${sessions('4s')} } ]`;

test('each class has its own sessions, and a replacement stays in the class', () => {
  expect(countCrashes(run(CLASSES))).toEqual([3 * 3, 7 * 2]);
});

test('the classes survive a checkpoint', () => {
  const { plan, fingerprint } = run(CLASSES);
  const simulation = new Simulation(plan);
  simulation.runUntil(5 * SECOND);
  const checkpoint = simulation.snapshot();
  simulation.run();
  simulation.restore(checkpoint);
  simulation.run();
  expect(simulation.fingerprint).toEqual(fingerprint);
});

test('rates and `keep` apply within the class', () => {
  const { world } = run("nodes: 6\nchurn: { nodes: '0-3', crashes: 10/s, keep: 1 }");
  expect(indices(6).filter((address) => world.alive(address))).toEqual([expect.any(Number), 4, 5]);
});

test('a region keeps its size while its processes are replaced', () => {
  const { faults } = run(`nodes: 10\nchurn: { ${sessions('3s')} }\nfaults: { at: 8s, pause: us }
network: { regions: { names: [ eu, us ], placement: { us: any 40% }, latency: [ [ 1ms, 9ms ], [ 9ms, 1ms ] ] } }`);
  expect(faults[0].changed).toBe(4);
});

const HUBS = 'participants: { hubs: { role: superpeer, count: 2 }, riders: { count: 3 } }';

test.each([
  ['superpeer', 2],
  ['any of hubs', 1],
  ['all', 3],
  ['any 100%', 3],
])('superpeers churn only if they are named: %s has %i', (nodes, count) => {
  expect(countCrashes(run(`${HUBS}\nchurn: { nodes: ${nodes}, ${sessions('6s')} }`, 'superpeer'))).toEqual([count]);
});

test('no ordinary peer replaces a superpeer', () => {
  const lines = `${HUBS}\nchurn: { nodes: hubs, ${sessions('6s', 'return: false')} }`;
  expect(() => run(lines, 'superpeer')).toThrow('return: true');
});

test.each(['', 'cool-down: 5s'])('open sessions of a trace do not end, with "%s"', (more) => {
  const trace = 'churn: { keep: 0, trace: { file: s, crashes: 100% } }\ndata: { s: "a,0,NA\\nb,0,NA\\nc,0,6" }';
  expect(countCrashes(run(`nodes: 3\n${trace}\n${more}`))).toEqual([1]);
});

test('a participant whose only state in a trace is down never starts', () => {
  const { world } = run(
    'nodes: 2\nchurn: { trace: s }\ndata: { s: "host,state,start,end\\na,up,0,600\\nb,down,0,600" }',
  );
  expect(indices(2).map((address) => world.process(address).status === 'up')).toEqual([true, false]);
});

test('a trace of events applies to its class, and says who crashes', () => {
  const { world } = run(`nodes: 5\nchurn: { nodes: '2-4', trace: s }\ndata: { s: "1,a,crash\\n2,b,leave" }`);
  expect(indices(5).map((address) => world.process(address).status)).toEqual(['up', 'up', 'down', 'gone', 'up']);
});
