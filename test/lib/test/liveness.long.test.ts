/**
 * The obvious test of liveness passes a correct system: system × property × deadline × loss. A new
 * system or property joins by itself. The kinds of faults take turns.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { modify } from '../../../lib/index.ts';
import { chord } from '../../../lib/systems.ts';
import { fuzz } from '../../../lib/test.ts';
import { systems } from '../../../protocols/registry.ts';
import { propertiesOf } from '../../../sim/contract/progress.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';
import { eachNth, runs } from '../../support/long.ts';

const load = (read: string, write: string) => ({ operations: { [read]: '1/s' }, writes: { [write]: '0.5/s' } });

const DEFAULTS = { operations: { request: '1/s' }, faults: ['restart', 'partition', 'pause', 'crash'] };
const OPTIONS = {
  chord: { config: { idBits: 8 }, nodes: [5, 10], ...load('lookup', 'upload') },
  gossip: { variant: 'hardened', nodes: [3, 8], ...load('whoHas', 'addFile') },
  supernode: { variant: 'hardened', nodes: [6, 10], ...load('find', 'addResource') },
  superpeer: { variant: 'hardened', nodes: [8, 12], ...load('search', 'addResource') },
  // News cannot replace a process that stays down.
  news: { variant: 'hardened', ...load('read', 'publish'), faults: ['restart', 'partition', 'pause'] },
};

/** Writes bring a calm phase. Without them, packets are lost to the end of the run. */
const NEEDS_WRITES = ['keys in place', 'all up to date', 'convergence', 'indexes accurate'];

/** Further invariants, properties that only mark coverage, and those that need other settings or longer runs. */
const LEFT_OUT = [
  ...['at least one ring', 'at most one ring', 'ordered ring', 'connected appendages', 'no duplicates'],
  ...['ordered successor lists', 'one live successor', 'sufficient principals', 'valid ring'],
  ...['ordered merges (informative)', 'ordered appendages (informative)'],
  ...[
    'no false negative',
    'live nodes kept',
    'no operation fails needlessly',
    'found elsewhere',
    'found through the group',
  ],
  ...['crashed nodes removed in time', 're-homed in time', 'areas fail over in time', 'restarts heard'],
  ...['means accurate', 'no false suspicion', 'dead suspected'],
];

const HUNTS = readdirSync('scenarios/hunt')
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => parse(readFileSync(`scenarios/hunt/${file}`, 'utf8')));

/** A property is an invariant if the shipped hunts expect it, but never with a deadline. */
function isInvariant(system: string, property: string): boolean {
  const entries = HUNTS.filter((hunt) => hunt.system === system).flatMap((hunt) => hunt.expect ?? []);
  const requirements = entries.flatMap((entry) => entry[property] ?? []);
  return requirements.length > 0 && !requirements.some((text) => text.startsWith('stable'));
}

const CONDITIONS = [{}, { within: '2m' }].flatMap((deadline) =>
  ['0%', '1%', '5%'].map((loss) => ({ ...deadline, loss })),
);

describe.each([...systems])('the correct %s passes', (name, system) => {
  const { faults, writes, ...options } = { ...DEFAULTS, ...OPTIONS[name] };
  const properties = Object.keys(propertiesOf(system)).filter(
    (property) => !isInvariant(name, property) && !LEFT_OUT.includes(property),
  );
  const cells = properties
    .flatMap((property) => CONDITIONS.map((condition) => ({ property, ...condition })))
    .map((cell, index) => ({
      ...cell,
      fault: faults[(index + Math.floor(index / CONDITIONS.length)) % faults.length],
    }));

  for (const { property, fault, ...condition } of eachNth(7, cells))
    fuzz(`"${property}" within ${condition.within ?? 'the default'} of a ${fault}, at ${condition.loss} loss`, system, {
      ...options,
      ...condition,
      ...(NEEDS_WRITES.includes(property) && { writes }),
      faults: [fault],
      eventually: [property],
      runs: runs(8),
    });
});

describe("the README's test, on its lossy links", () => {
  const folder = temporaryFolder();
  const options = parse(/chord, (\{.*\})\);/s.exec(readFileSync('docs/examples/ring.test.ts', 'utf8'))[1]);

  test('passes the correct Chord in a run whose ring is not ideal while packets are lost', async () => {
    const { failure, warnings } = await runFuzz(chord, { ...options, seed: 45 }, folder);
    expect(failure).toBeNull();
    expect(warnings.join()).toContain('once the packet loss had ended');
  });

  test('fails a Chord that answers half of its lookups', async () => {
    const finish = (state, result, ctx, original) =>
      original(state, result.goal.kind === 'lookup' && result.key % 2 === 1 ? { ...result, owner: null } : result, ctx);
    const { failure } = await runFuzz(modify(chord, { name: 'half', rules: { finish } }), options, folder);
    expect(failure).toMatch(/^correct results: lookup .* without a result/);
  });
});
