import { expect, test } from 'vitest';
import { systemsWith } from '../../../../lib/test/scenario.ts';
import { describeManyVictims } from '../../../../sim/tools/hunt/many-victims.ts';
import { loadTest } from './variation/census.ts';

function describeRun(given: readonly unknown[], fault: object) {
  const { base, system } = loadTest({ nodes: 5, faults: given });
  const scenario = { system: 'census', nodes: 5, duration: '5s', faults: [{ at: '1s', ...fault }] };
  const failure = { property: 'exists', us: 4e6, event: Infinity };
  return describeManyVictims(base, { scenario, failure }, systemsWith(system));
}

const restart = (nodes: string) => ({ crash: { nodes, restart: 'after 1s' } });

test.each([
  ['restart', restart('0-2'), /^3 processes were down at once\..*mayFail.*in place of 'restart'/],
  ['pause', { pause: { nodes: 'all', for: '1s' } }, /^5 processes were paused at once\..*in place of 'pause'/],
  ['isolate', { isolate: { nodes: '0-2', for: '1s' } }, /^3 processes were isolated at once\./],
])('a failure with many victims of "%s" says how to assume fewer', (name, fault, note) => {
  expect(describeRun([name], fault)).toMatch(note);
});

test.each([
  ['two victims', ['restart'], restart('0-1')],
  ['victims that the user has asked for', [restart('0-2'), 'pause'], restart('0-2')],
])('a failure with %s gets no note', (_, given, fault) => {
  expect(describeRun(given, fault)).toBeNull();
});
