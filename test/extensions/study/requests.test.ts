import { expect, test } from 'vitest';
import { toObservation } from '../../../extensions/study/measures.ts';
import { Results } from '../../../extensions/study/results.ts';
import { listWarnings } from '../../../extensions/study/warnings.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { loadText } from '../../support/load-text.ts';
import { runOnce } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';

const DEADLINE = 'ideal ring: stable within 8s of 2500ms';
// The deadline adds a check between the periodic ones, so the measured time depends on its length.
const RING = `system: chord
seed: 1
nodes: 4
duration: 16s
check: 15s
config: { idBits: 4, stabilize: 1s, fixFingers: 500ms }
workload: { lookup: 5/s }
faults: { at: 2s, crash: n1 }
expect:
  - ${DEADLINE}
  - lookups latency: { max: { at most: 9s }, from: 3s, until: 4s }
  - lookups correct: { at least: 99%, from: 12s }
  - at least one ring: always
`;
const MEASURES = ['time until ideal ring', 'lookups latency max from 3s until 4s', 'lookups correct from 12s'];
const first = runStudy(chord, RING, {});

function observe(results: Results, name: string) {
  const measure = results.study.measures.find((each) => each.name === name);
  return toObservation(results.runs()[0], measure);
}

test.each([
  ['by default', {}],
  ['by name', { measure: MEASURES }],
  ['beside the verdict', { measure: [...MEASURES, 'expectations met'] }],
])('a study measures what a single run reports for its expectations, %s', (_, keys) => {
  const results = runStudy(chord, RING, keys);
  const reported = runOnce(chord, RING).json.expectations.slice(0, 3);
  expect(MEASURES.map((name) => observe(results, name).value)).toEqual(reported.map(({ measured }) => measured));
});

test('a share in a window counts only the operations of that window', () => {
  const { history } = runOnce(chord, RING).simulation;
  const late = history.filter(({ startUs, endUs }) => startUs >= 12e6 && endUs !== null);
  expect(observe(first, 'lookups correct from 12s').trials).toBe(late.length);
});

test('a cell that ends early keeps the start of a deadline, and says that it lacks a window', () => {
  const results = runStudy(chord, RING, { vary: { duration: ['10s'] } });
  expect(observe(results, 'time until ideal ring').value).toBe(10e6 - 2.5e6);
  expect(listWarnings(results).join()).toContain('lacks that window');
});

test.each([
  ['16s', [DEADLINE]],
  ['10s', []],
])('the linked run of a cell of %s expects only what the user wrote', (duration, texts) => {
  const [cell] = runStudy(chord, RING, { vary: { duration: [duration] }, measure: MEASURES[0] }).study.cells;
  const { plan } = loadText(RING, { systems: new Map([['chord', chord]]), overrides: cell.singleRun });
  expect(plan.expect.map(({ text }) => text)).toEqual(texts);
});

test.each([
  [['path length'], RING, 0],
  [['time until ideal ring', 'lookups latency p99'], RING, 0],
  [['path length'], RING.replace('of 2500ms', 'of 2s'), 0],
  [['time until ideal ring'], RING.replace('of 2500ms', 'of 2s'), 1],
  [['path length'], RING.replace('nodes: 4', 'nodes: 5'), 1],
  [['messages sent per node'], RING, 1],
  [['lookups latency cdf'], RING, 1],
  [['expectations met'], RING, 1],
])('a later study of %j reuses a run only if that gives the results of a new one (%#)', (measure, text, missing) => {
  const fresh = runStudy(chord, text, { measure });
  const later = new Results(fresh.study);
  later.addStored(first.runs());
  expect(later.missing()).toHaveLength(missing);
  if (missing === 0) expect(later.cells()[0].estimates).toEqual(fresh.cells()[0].estimates);
});
