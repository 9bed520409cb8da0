import { expect, test } from 'vitest';
import { evaluateExpectations } from '../../../../sim/report/expectations/assess.ts';
import { runText } from '../../../support/load-text.ts';

const findingOf = (requirement: string, script: string, more = '') =>
  evaluateExpectations(
    runText(`{ system: superpeer, variant: hardened, nodes: 4, duration: 30s, config: { superpeers: 2 }, ${more}
      network: { latency: 50ms }, script: [${script}], expect: [ indexes accurate: ${requirement} ] }`),
  )[0].finding;

const WRITE = '{ at: 20s, addResource: { node: peer-1, resource: song } }';

test.each([
  ['stable within 10s of the last fault', 'faults: { at: 5s, crash: superpeer-1 },'],
  ['stable after 10s', ''],
])('"%s" names what is false, and the write that broke it', (requirement, more) => {
  expect(findingOf(requirement, WRITE, more)).toMatch(
    /^false from 20s to 20\.\d+s, .* resources of peer-1\. It became false with #0 \(peer-1: add song\) in flight$/,
  );
});

test('a request that begins with the fault is not blamed', () => {
  const finding = findingOf('stable after 10s', WRITE, 'faults: { at: 20s, crash: superpeer-1 },');
  expect(finding).toMatch(/^false /);
  expect(finding).not.toContain('in flight');
});
