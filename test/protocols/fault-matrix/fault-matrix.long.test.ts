// Every fault meets every system. `rows.ts` has the faults and the features of the network,
// `columns.ts` what each system promises, and `cell.ts` how one case is run and judged.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { FAULTS } from '../../../sim/faults/kinds.ts';
import type { Simulation } from '../../../sim/index.ts';
import { network } from '../../../sim/scenario/language/network.ts';
import { isFull, sample } from '../../support/long.ts';
import { countActiveClients, FAULTS_END_S, findDamage, findTransfer, simulate, writeScenario } from './cell.ts';
import { ANYTHING, COLUMNS, type Column, type Limit, MAIN_COLUMNS } from './columns.ts';
import { FAULT_ROWS, type Hit, NETWORK_ROWS, ROWS } from './rows.ts';

const SEED = 1;
/** For each column. */
const PAIRS = isFull ? 80 : 6;
/** A file of 4 kB takes a quarter of a second. Where a system has transfers, each fault begins during one. */
const SLOW_LINKS = { bandwidth: '128kbit/s' };
const OTHER_SETTINGS = Object.keys(COLUMNS).filter((name) => !(name in MAIN_COLUMNS));

describe('the matrix', () => {
  const keysOf = (rows: object) => new Set(Object.keys(rows).map((name) => name.split(' ')[0]));

  test('has a row for each kind of fault', () => {
    expect(keysOf(FAULT_ROWS), 'the rows in rows.ts').toEqual(new Set([...Object.keys(FAULTS), 'join', 'scale']));
  });

  test('has a row for each feature of the network', () => {
    expect(keysOf(NETWORK_ROWS), 'the rows in rows.ts').toEqual(new Set(Object.keys(network.shape)));
  });

  test('has a column for each system', () => {
    expect(Object.keys(MAIN_COLUMNS).sort()).toEqual([...systems.keys()].sort());
  });
});

function findLimits({ limits }: Column, [first, second]: readonly Hit[]): readonly Limit[] {
  const rows =
    second === undefined
      ? [[first.row]]
      : [
          [first.row, second.row],
          [second.row, first.row],
        ];
  return limits.filter((limit) => rows.some((order) => limit.rows.every((row, i) => row.test(order[i] ?? ''))));
}

/** The damage that none of these limits explains. */
function withoutExpected(damage: Readonly<Record<string, string>>, limits: readonly Limit[]) {
  const expected = limits.flatMap(({ reports }) => reports);
  return Object.entries(damage).filter(([report]) => !expected.includes(report) && !expected.includes(ANYTHING));
}

const listFaults = ({ faults }: Simulation) => faults.filter(({ isFault }) => isFault);

describe.each(Object.entries(COLUMNS))('%s', (name, column) => {
  const { members, servers, limits, unaffected = {} } = column;
  const rows = Object.keys(ROWS).filter((row) => !(row in unaffected));
  let quiet: string | undefined;

  test.each(name in MAIN_COLUMNS ? rows : sample(rows, name, OTHER_SETTINGS))('%s', (row) => {
    const hit = { row, member: members[0], servers: [servers[0]], fromS: 8, untilS: 24 };
    const simulation = simulate(name, SEED, [hit]);

    quiet ??= simulate(name, SEED, []).fingerprint;
    expect(simulation.fingerprint, 'the run must differ from one without this row').not.toBe(quiet);
    for (const { label, changed } of listFaults(simulation)) expect(changed, label).toBeGreaterThan(0);
    expect(ROWS[row].fired?.(simulation, hit) ?? true, 'the row has fired').toBe(true);

    const damage = findDamage(name, [hit], simulation);
    const expected = findLimits(column, [hit]);
    expect(withoutExpected(damage, expected), writeScenario(name, SEED, [hit])).toEqual([]);
    // With other settings, one small run need not reach the limit. An example has a test of its own.
    const certain = name in MAIN_COLUMNS ? expected.filter(({ example }) => example === undefined) : [];
    for (const { reports } of certain) expect(Object.keys(damage)).toContain(reports[0]);
  });

  const faults = rows.filter((row) => row in FAULT_ROWS);
  const limited = name in MAIN_COLUMNS ? sample(faults, name, Object.keys(MAIN_COLUMNS)) : [];
  test.each(limited)('with limited bandwidth, the fault "%s" does only the damage that the manual lists', (row) => {
    const aim = findTransfer(name, SEED, SLOW_LINKS);
    const hits = [{ row, member: members[0], servers: [servers[0]], fromS: 8, untilS: 24, ...aim }];
    const simulation = simulate(name, SEED, hits, SLOW_LINKS);
    const { stalls, aborted } = simulation.counters.transfers;
    if (aim !== null && row.startsWith('crashHost'))
      expect(stalls + aborted, 'interrupted transfers').toBeGreaterThan(0);
    const damage = withoutExpected(findDamage(name, hits, simulation), findLimits(column, hits));
    expect(damage, writeScenario(name, SEED, hits, SLOW_LINKS)).toEqual([]);
  });

  test.each(limited)(
    'with service times and closed-loop clients, the fault "%s" does only the damage that the manual lists',
    (row) => {
      const hits = [{ row, member: members[0], servers: [servers[0]], fromS: 8, untilS: 24 }];
      const damage = findDamage(name, hits, simulate(name, SEED, hits, {}, true));
      expect(withoutExpected(damage, findLimits(column, hits)), writeScenario(name, SEED, hits, {}, true)).toEqual([]);
    },
  );

  test.each(name in MAIN_COLUMNS ? [...new Set(['crash for good', ...limited])] : [])(
    'closed-loop clients obey Little\'s law under the fault "%s"',
    (row) => {
      const hit = { row, member: members[0], servers: [servers[0]], fromS: 8, untilS: 24 };
      expect(countActiveClients(name, SEED, hit, 4)).toBeCloseTo(4, 1);
    },
  );

  const shown = name in MAIN_COLUMNS ? limits.filter(({ example }) => example !== undefined) : [];
  test.each(shown)('reports: $name', ({ example, reports }) => {
    expect(Object.keys(findDamage(name, example, simulate(name, SEED, example)))).toContain(reports[0]);
  });

  test('overlapping pairs', async () => {
    const hitOf = (rows: readonly string[]) =>
      fc.record({
        row: fc.constantFrom(...rows),
        member: fc.constantFrom(...members),
        servers: fc.subarray([...servers], { maxLength: 2 }),
        fromS: fc.integer({ min: 5, max: 18 }),
        untilS: fc.integer({ min: 7, max: FAULTS_END_S - 2 }),
      });
    const pairs = fc
      .tuple(hitOf(rows), hitOf(rows.filter((row) => ROWS[row].faults !== undefined)))
      .filter(([a, b]) => Math.max(a.fromS, b.fromS) < Math.min(a.untilS, b.untilS));
    await fc.assert(
      fc.property(fc.nat(1000), fc.noBias(pairs), (seed, hits) => {
        const simulation = simulate(name, seed, hits);
        const damage = hits.some(({ row }) => ROWS[row].lies) ? {} : findDamage(name, hits, simulation);
        expect(withoutExpected(damage, findLimits(column, hits)), writeScenario(name, seed, hits)).toEqual([]);
        // A case counts only if both have fired. For example, a process that is down cannot pause.
        fc.pre(listFaults(simulation).every(({ changed }) => changed > 0));
      }),
      { numRuns: PAIRS },
    );
  });
});

test.each(Object.entries(MAIN_COLUMNS))('each limit on the page of %s is one of the matrix', (system, { limits }) => {
  const page = readFileSync(`docs/systems/${system}.md`, 'utf8');
  const section = page.split('\n## ').find((text) => text.startsWith('Under faults')) ?? '';
  const cells = [...section.matchAll(/^\| \*\*(.+?)\.?\*\*.*\| `(.+)` \|$/gm)];
  const known = limits.map(({ name, reports }) => ({ name, report: reports[0] }));
  expect(cells).not.toEqual([]);
  for (const [, name, report] of cells) expect(known).toContainEqual({ name, report });
});
