import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { createJournal } from '../../../cli/hunt/journal.ts';
import { print } from '../../../cli/hunt/report.ts';
import { HuntResults } from '../../../cli/hunt/results.ts';
import type { SeedResult } from '../../../sim/hunt/counterexamples.ts';
import { planFromRaw } from '../../../sim/hunt/run.ts';
import { createHuntBase } from '../../../sim/hunt/swarm.ts';
import type { System } from '../../../sim/index.ts';
import type { RawMap } from '../../../sim/scenario/raw.ts';
import { withColourNames } from '../../support/cli/colours.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { withShell } from '../../support/cli/outside.ts';
import { systems } from '../../support/systems/greeters.ts';

const root = temporaryFolder();
const newEnv = () => ({ PEERSCOPE_COMMAND: 'ps', INIT_CWD: mkdtempSync(join(root, 'hunt-')) });
const system = systems.get('greeters') as System;
const SCENARIO = { system: 'greeters', duration: '10s', nodes: 3 };
const baseOf = (scenario: RawMap) => createHuntBase(scenario, planFromRaw(scenario, systems));

function result(seed: number, ...properties: readonly string[]): SeedResult {
  const failures = properties.map((property) => ({
    ...{ property, key: property, message: 'the first line\nthe second line', text: property },
    ...{ us: 2e6, event: 5, sinceUs: 0, kind: property === 'heals' ? ('liveness' as const) : ('safety' as const) },
  }));
  return { seed, failures, events: 10, cutShort: false, fingerprint: 'f', couldFail: false };
}

/** For the seeds 2 to 5. */
function resultsOf(earlier: readonly SeedResult[] = []) {
  const env = newEnv();
  const { journal } = createJournal('out', {}, env);
  const onFound = vi.fn();
  const options = { base: baseOf(SCENARIO), system, file: 'a.yaml', out: 'out', env, from: 2, count: 4 };
  return { results: new HuntResults({ ...options, journal, earlier, onFound }), onFound, env };
}

async function printed(results: HuntResults, scenario: RawMap = SCENARIO, hunted = system) {
  const options = { color: true } as Parameters<typeof print>[2];
  const { out } = await withShell(
    (shell) => print({ file: 'a.yaml', count: 4, base: baseOf(scenario), system: hunted }, results, options, shell),
    { isTerminal: true, ownSystems: 'mine.ts' },
  );
  return withColourNames(out);
}

test('a hunt without findings says what could help, unless it has made no run', async () => {
  const { results } = resultsOf();
  const varied = {
    ...SCENARIO,
    network: { latency: '0s' },
    hunt: { vary: { 'config.breaksAtBeat': [0, 99], strict: [true] } },
  };
  const none = await printed(results, varied);
  results.add({ ...result(2), cutShort: true });
  const texts = [
    none,
    await printed(results, { ...SCENARIO, churn: { joins: '1/s' } }, { ...system, properties: {} }),
    await printed(results, { ...SCENARIO, hunt: { faults: [{ crash: 'any' }] } }),
  ];
  expect(texts.join('\n')).toMatchInlineSnapshot(`
    "<heading>a.yaml: 0 of 4 seeds, 0 events</>
    <warning>  Undecided: no run has ended.</>
      The seeds differed in: random draws, config.breaksAtBeat (0, 99), strict
      (true).
    <dim>  The same command with --resume continues from here.</>

    <heading>a.yaml: 1 of 4 seeds, 10 events</>
    <warning>  1 run reached the limit on events (--events) and ended early</>
    <good>  No run failed.</>
      The seeds differed in: random draws, latency (5ms to 50ms), churn.
    <warning>  Only a broken rule could make a run fail: no expected property could become</>
    <warning>  false. greeters has no properties.</>
    <dim>  The same command with --resume continues from here.</>

    <heading>a.yaml: 1 of 4 seeds, 10 events</>
    <warning>  1 run reached the limit on events (--events) and ended early</>
    <good>  No run failed.</>
      The seeds differed in: random draws, latency (5ms to 50ms), faults (crash).
    <warning>  Only a broken rule could make a run fail: no expected property could become</>
    <warning>  false. Expect one, such as \`all are up: always\`.</>
    <dim>  The same command with --resume continues from here.</>
    "
  `);
});

describe('a hunt of one seed', () => {
  const SCENARIO = { system: 'greeters', duration: '10s', nodes: 3, network: { latency: '0s' } };
  const plan = planFromRaw(SCENARIO, systems);

  /** The report of a hunt of one seed. @param more parts of the scenario. */
  async function reportOf(more: RawMap, failures: SeedResult['failures'] = []): Promise<string> {
    const out = mkdtempSync(join(root, 'hunt-'));
    const hunted = {
      file: 'a.yaml',
      count: 1,
      base: createHuntBase({ ...SCENARIO, ...more }, plan),
      system: plan.system,
    };
    const results = new HuntResults({
      ...hunted,
      ...createJournal(out, {}, {}),
      out,
      env: {},
      from: 1,
      onFound: () => {},
    });
    results.add({ seed: 1, failures, events: 1, cutShort: false, fingerprint: 'f', couldFail: true });
    const options = { color: false } as Parameters<typeof print>[2];
    const printed = await withShell((shell) => print(hunted, results, options, shell), {
      isTerminal: true,
      columns: 120,
    });
    return printed.out.replaceAll(out, 'OUT');
  }

  test.each([
    [{}, ''],
    [{ participants: { ana: {}, bob: {}, eve: {}, joe: {} } }, ', participants'],
    [{ workload: [{ greet: { rate: '1/s' } }, { wave: { rate: '1/s' } }] }, ', workload (greet, wave)'],
    [{ hunt: { loss: 1, duplicate: 1 } }, ', loss (up to 100%), duplicates (up to 100%)'],
    [{ hunt: { vary: { 'config.a': [{ b: 1 }, 'c', [2]] } } }, ', config.a ({"b":1}, c, [2])'],
  ])('with %j the seeds differ in random draws%s', async (more, parts) => {
    expect((await reportOf(more as RawMap)).split('\n')[2]).toBe(`  The seeds differed in: random draws${parts}.`);
  });

  test('a hunt with a single finding proposes no faults', async () => {
    const texts = { property: 'ring', key: 'ring', message: 'it is open', text: 'ring: always' };
    expect(
      await reportOf({}, [{ ...texts, us: 1e6, event: 1, sinceUs: 0, kind: 'safety' }]),
    ).toBe(`a.yaml: 1 seed, 1 event
  ring: once, first with seed 1, at 1s
    it is open
    npm run sim -- shrink OUT/greeters-ring.yaml
  The seeds differed in: random draws.
`);
  });
});
