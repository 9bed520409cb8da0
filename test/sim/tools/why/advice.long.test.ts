/** Follows each claim of `why` as a user would: edits the scenario, runs it, and compares. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { explain, reportOf, Simulation } from '../../../../lib/index.ts';
import { systems } from '../../../../protocols/registry.ts';
import { sumOf } from '../../../../sim/base/collections.ts';
import { loadText } from '../../../support/load-text.ts';
import { isFull } from '../../../support/long.ts';
import { randomScenario } from './random-failures.ts';

function run(scenario, overrides = []) {
  const simulation = new Simulation(loadText(JSON.stringify(scenario), { overrides }).plan);
  simulation.run();
  const { expectations, operations } = reportOf(simulation, { file: 'a.yaml', overrides });
  const verdicts = operations.flatMap((each) => each.verdicts);
  const goodShare = sumOf(verdicts, ({ good, count }) => (good ? count : 0)) / sumOf(verdicts, ({ count }) => count);
  const { trueIntervals } = simulation.monitors.find(({ name }) => name === expectations[0].subject) ?? {};
  return { ...expectations[0], simulation, goodShare, trueIntervals };
}

const findFault = ({ faults }, atUs) => faults.find(({ at }) => at === `${atUs / 1e6}s`);

function applyChanges(scenario, changes) {
  const copy = structuredClone(scenario);
  for (const { entry, atUs, key, value } of changes) {
    const [section, name] = key?.split('.') ?? [];
    if (key !== undefined) copy[section] = { ...copy[section], [name]: value };
    else if (atUs !== undefined) copy.faults = copy.faults.filter((fault) => fault !== findFault(copy, atUs));
    else delete copy[entry.split(':')[0]];
  }
  return copy;
}

/** Whether the one failure that the conditions are about occurs in another run too. */
function recurs({ us, operation }, original, other) {
  if (operation !== null) {
    const { startUs, issuer, judgement } = original.simulation.history.find(({ id }) => id === operation) ?? {};
    const same = other.simulation.history.find((each) => each.startUs === startUs && each.issuer === issuer);
    return same !== undefined && same.judgement?.verdict === judgement?.verdict;
  }
  const breaksThen = ({ trueIntervals }) => trueIntervals.some(({ untilUs }) => untilUs === us);
  if (breaksThen(original)) return breaksThen(other);
  const holds = other.trueIntervals.some(({ fromUs, untilUs }) => fromUs <= us && (untilUs ?? Infinity) > us);
  return other.result !== 'passed' && !holds;
}

/** An undecided run bears out only the weaker claim. */
const isAsClaimed = (text, { result }) =>
  text.includes('no longer fails') ? result !== 'failed' : result === 'passed';

/** Yields the kind of each claim, its sentence, and whether a run bears it out. */
function* follow(scenario, { subject, controls, harmless, causes, fix }) {
  const original = run(scenario);
  for (const { text, changes, expectation, measured, goodShares } of controls) {
    const quoted = expectation === original.text ? {} : { expect: [parse(expectation)] };
    const control = run({ ...applyChanges(scenario, changes), ...quoted });
    yield ['cause', text, isAsClaimed(text, control) && control.measured === measured];
    if (goodShares) yield ['share', text, goodShares.join() === [original.goodShare, control.goodShare].join()];
    for (const kept of changes.length > 1 ? changes : []) {
      const others = changes.filter((each) => each !== kept);
      const alone = applyChanges(scenario, others);
      const hasFault = alone.faults.length > 0 || alone.churn !== undefined;
      yield ['sufficient', text, run({ ...alone, ...(!hasFault && quoted) }).result === 'failed'];
    }
  }
  for (const { text, atUs, forUs } of harmless) {
    const shorter = structuredClone(scenario);
    Object.values(findFault(shorter, atUs))[1].for = `${forUs}us`;
    // Beside a cause it speaks of the expectation, and among the conditions of the one failure.
    const isCause = controls.some((each) => each.text === text);
    yield ['harmless', text, isCause ? isAsClaimed(text, run(shorter)) : !recurs(subject, original, run(shorter))];
  }
  for (const { text, faults } of causes)
    yield [
      'necessary',
      text,
      !recurs(subject, original, run({ ...scenario, faults: [...scenario.faults, ...faults] })),
    ];
  if (fix.length > 0) yield ['fix', fix.join(), run(scenario, fix).result !== 'failed'];
}

const ask = (scenario) => explain(systems.get(scenario.system), scenario, { events: 200_000 });

async function followAll(scenario) {
  const claims = [...follow(scenario, await ask(scenario))];
  expect
    .soft(
      claims.filter(([, , isTrue]) => !isTrue),
      JSON.stringify(scenario),
    )
    .toEqual([]);
  return claims.map(([kind]) => kind);
}

/** For each failure. An explanation that says nothing is never false, so it must reach about half of what is usual. */
const MIN_CLAIMS = { cause: 0.5, sufficient: 0.2, harmless: 0.2, necessary: 0.5, fix: 0.1 };

test('each claim about a random failure is true, and there are many of each kind', async () => {
  const count = isFull ? 100 : 10;
  const failing = randomScenario.filter((scenario) => run(scenario).result === 'failed');
  const kinds = [];
  for (const scenario of await fc.sample(fc.noBias(failing), { numRuns: count }))
    kinds.push(...(await followAll(scenario)));
  for (const [kind, least] of Object.entries(MIN_CLAIMS))
    expect(kinds.filter((each) => each === kind).length, kind).toBeGreaterThanOrEqual(least * count);
}, 1_800_000);

test.each(['[{ at: 10s, pause: { nodes: n1, for: 60s } }]', '[{ at: 10s, crash: n1 }, { at: 60s, crash: n2 }]'])(
  'a deadline moves with the last of the faults %s',
  async (faults) => {
    const scenario = parse(`{ system: chord, nodes: 5, duration: 2m, config: { idBits: 8 }, faults: ${faults},
      expect: [ideal ring: stable within 3s of the last fault] }`);
    expect(await followAll(scenario)).toContain('cause');
  },
);

test('an expectation that is undecided without the cause is not said to hold', async () => {
  // The pause finds its peer down, so no run of this scenario can pass.
  const scenario = parse(`{ system: superpeer, variant: hardened, nodes: 3, duration: 40s, config: { superpeers: 2 },
    workload: { search: { rate: 1/s, from: 15s } }, expect: [searches good: { at least: 95% }],
    faults: [{ at: 5s, crash: { nodes: peer-2, restart: after 5s } }, { at: 7s, pause: { nodes: peer-2, for: 1s } },
      { at: 20s, isolate: { nodes: peer-2, for: 15s } }] }`);
  expect(await followAll(scenario)).toEqual(expect.arrayContaining(['cause', 'harmless']));
});

test.each([
  [
    'pending operations are no trade-off',
    `system: supernode, variant: hardened, seed: 21, nodes: 4, duration: 70s, config: { supernodes: 2 },
     workload: { find: { rate: 1/s, from: 10s } }, faults: { at: 12s, crash: node-2 }, expect: [indexes accurate: always from 11s]`,
    /^Cause: crash node-2/m,
  ],
  [
    'a failed expectation comes before an unrelated bad result',
    `system: superpeer, variant: hardened, nodes: 4, duration: 30s, config: { superpeers: 2 },
     workload: { search: { rate: 2/s } }, faults: { at: 10s, crash: superpeer-1 }, expect: [no peer goes dark: violated]`,
    /^Why .*no peer goes dark/,
  ],
  [
    'the reason for a ghost is about the dead peer',
    `system: gossip, duration: 1m, participants: { ana: { files: [x] }, bob: { files: [b] }, eve: { files: [c] } }, faults: { at: 48s, crash: bob },
     script: [{ at: 49s, addFile: { node: ana, file: b } }, { at: 50s, whoHas: { node: eve, file: b } }]`,
    /^(?!Result|Why).*\bbob\b/m,
  ],
])('%s', async (_, keys, expected) => {
  const { question, summary } = await ask(parse(`{ ${keys} }`));
  expect([question, ...summary].join('\n')).toMatch(expected);
});
