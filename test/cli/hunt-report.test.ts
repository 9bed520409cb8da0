/** The head of a hunt's journal, and the lines of its report that few hunts have. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createJournal } from '../../cli/hunt/journal.ts';
import { print } from '../../cli/hunt/report.ts';
import { HuntResults } from '../../cli/hunt/results.ts';
import packageJson from '../../package.json' with { type: 'json' };
import type { SeedResult } from '../../sim/hunt/counterexamples.ts';
import { planFromRaw } from '../../sim/hunt/run.ts';
import { createHuntBase } from '../../sim/hunt/swarm.ts';
import type { RawMap } from '../../sim/scenario/raw.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell } from '../support/cli/outside.ts';
import { systems } from '../support/systems/greeters.ts';

const root = temporaryFolder();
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

test('a journal begins with its format and the version that wrote it', () => {
  const { file } = createJournal(join(root, 'head'), { command: 'hunt' }, {}).journal;
  expect(readFileSync(file, 'utf8')).toBe(
    `{"type":"journal","format":1,"engine":"${packageJson.version}","command":"hunt"}\n`,
  );
});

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
