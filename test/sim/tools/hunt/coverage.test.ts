import { expect, test } from 'vitest';
import { CoverageTally, listNames, withDeclaredKinds } from '../../../../sim/tools/hunt/coverage.ts';
import { runSeed } from '../../../../sim/tools/hunt/seed.ts';
import { greeters, systems } from '../../../support/systems/greeters.ts';
import { baseOf, scenarioWith } from './toy-hunts.ts';

/** Of the scenario as written. */
const coverageOf = (keys: string) => runSeed(baseOf(scenarioWith(keys)), 0, systems, 10_000).coverage;

test('a run reports what it reached, and what it knows but did not reach', () => {
  const coverage = coverageOf(`
    faults: [ { at: 1s, crash: greeter-1 }, { at: 2s, resume: greeter-0 }, { at: 3s, crash: { nodes: greeter-0, when: saving } } ],
    script: [ { at: 2s, greet: { node: greeter-0 } } ], config: { beat: 1m },
    expect: [ { greeter-0 has heard a beat: sometimes }, { all are up: sometimes } ]`);
  expect(coverage).toMatchObject({
    timers: { beat: 0 },
    faults: { crash: 1, resume: 0, 'crash (when: saving)': 0 },
    failures: { unreachable: 0 },
    sometimes: { 'greeter-0 has heard a beat': 0, 'all are up': 1 },
    saves: { start: 1 },
  });
});

test('a tally counts runs, not events', () => {
  const tally = new CoverageTally();
  for (const keys of ['', '', 'config: { beat: 1m }']) tally.add(coverageOf(keys));
  expect(tally.toCoverage().messages.beat).toBe(2);
});

test('kinds that the system declares are missing if no run had them', () => {
  const coverage = withDeclaredKinds(coverageOf(''), { ...greeters, kinds: { timers: ['beat'], notes: ['farewell'] } });
  expect(listNames(coverage, 'notes', false)).toEqual(['farewell']);
  expect(listNames(coverage, 'timers', false)).toEqual([]);
});
