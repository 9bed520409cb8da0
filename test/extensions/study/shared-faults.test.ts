import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadText } from '../../support/load-text.ts';
import { SCENARIO, studyWith } from './studies.ts';

const FAULTS = 'faults: [{ at: 1s, crash: n1 }, { at: 2s, crash: n2 }]';
const CHURN = 'churn: { joins: 1/min }';
const SCRIPT = 'script: [{ at: 1s, lookup: { node: n1, key: 1 } }, { at: 2s, pause: n2 }]';

test.each([
  [FAULTS, 'nodes: [8, 9]', ['crash: n1', 'crash: n2']],
  [FAULTS, 'faults.0.crash: [n3, n4]', ['crash: n2']],
  [FAULTS, 'faults.1.at: [3s, 4s]', ['crash: n1']],
  [FAULTS, 'faults.crash: [n3, n4]', undefined],
  [FAULTS, '', undefined],
  [CHURN, 'nodes: [8, 9]', ['joins: 1/min']],
  [`${FAULTS}, ${CHURN}`, 'churn.leaves: [1/min, 2/min]', ['crash: n1', 'crash: n2']],
  [SCRIPT, 'nodes: [8, 9]', ['pause: n2']],
  ['', 'nodes: [8, 9]', undefined],
])('with %s and the factor %s, the cells share %j, and the advice removes only that', (set, vary, shared) => {
  const build = (overrides: readonly string[]) => {
    const added = Object.fromEntries(
      overrides.map((each) => each.split('=')).map(([path, text]) => [path, parse(text)]),
    );
    return studyWith(`set: ${JSON.stringify({ ...parse(`{ ${set} }`), ...added })}\nvary: { ${vary} }`);
  };
  const { sharedFaults, cells } = build([]);
  expect(sharedFaults?.entries).toEqual(shared?.map((text) => expect.stringContaining(text)));
  if (shared === undefined) return;

  const advised = build(sharedFaults.removal);
  const count = ({ set: overrides }) => {
    const { actions, churn } = loadText(SCENARIO, { overrides }).plan;
    return actions.length + churn.length;
  };
  expect(advised.sharedFaults).toBeUndefined();
  expect(advised.cells.map(count)).toEqual(cells.map((cell) => count(cell) - shared.length));
});
