/** One scenario that holds and one that fails, in all nine ways to run: each way gives the same verdict. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { TestFunction } from '../../lib/test/runner.ts';
import { fuzz, simulate } from '../../lib/test.ts';
import { systems } from '../../protocols/registry.ts';
import { supernode } from '../../protocols/supernode/index.ts';
import { executablePath } from '../../scripts/browser.ts';
import type { Report } from '../../sim/report/report.ts';
import { closeTabs, newTab, open, sharedBrowser } from '../extensions/support/browser.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder };
const crossed = join(import.meta.dirname, 'testdata/crossed.yaml');

/** The exit code says whether all is well. */
const isWell = (code: number): boolean => {
  expect([0, 1]).toContain(code);
  return code === 0;
};

describe.each([
  { variant: 'hardened', holds: true },
  { variant: 'described', holds: false },
] as const)('the $variant supernodes', ({ variant, holds }) => {
  const run = (...args: readonly string[]) => sim([...args, '--set', `variant=${variant}`], { systems, env });

  test('plain', async () => {
    const { code, out } = await run(crossed, '--quiet');
    expect(isWell(code)).toBe(holds);
    expect(out.includes('FAILED')).toBe(!holds);
  });

  test('--json', async () => {
    const { code, out } = await run(crossed, '--quiet', '--json');
    const { result }: Report = JSON.parse(out);
    expect(isWell(code)).toEqual(holds);
    expect(result).toEqual(holds ? 'passed' : 'failed');
  });

  test('--junit', async () => {
    const { code } = await run(crossed, '--quiet', '--junit', `${variant}.xml`);
    const results = readFileSync(join(folder, `${variant}.xml`), 'utf8');
    expect(isWell(code)).toEqual(holds);
    expect(results.includes('failures="0"')).toEqual(holds);
  });

  test.runIf(isLong)('dashboard', async () => {
    const { code, out } = await run(crossed, '--at', '1m', '--cast', `${variant}.cast`);
    expect(isWell(code)).toBe(holds);
    expect(out.includes('FAILED')).toBe(!holds);
  });

  test.runIf(isLong)('study', async () => {
    const flags = ['--vary', 'nodes=12', '--repeat', '2', '--measure', 'expectations met', '--out', variant];
    expect((await run('study', crossed, ...flags, '--quiet')).code).toBe(0);
    const [, row] = readFileSync(join(folder, variant, 'results.csv'), 'utf8').split('\n');
    expect(row).toMatch(holds ? /expectations met,ratio,2,1,/ : /expectations met,ratio,2,0,/);
  });

  test.runIf(isLong)('hunt', async () => {
    const { code } = await run(
      'hunt',
      crossed,
      '--seeds',
      '4',
      '--workers',
      '1',
      '--out',
      `${variant}-hunt`,
      '--quiet',
    );
    expect(isWell(code)).toBe(holds);
  });

  test('simulate', () => {
    const text = readFileSync(crossed, 'utf8').replace('variant: described', `variant: ${variant}`);
    expect(simulate(supernode, text).finish().failures.length).toBe(holds ? 0 : 1);
  });

  test.runIf(isLong)('fuzz', async () => {
    const bodies: ((context: unknown) => Promise<void>)[] = [];
    const runner: TestFunction = (_name, _options, body) => bodies.push(body);
    const operations = { find: '10/s' };
    const config = { supernodes: 3, catalogue: 40, filesPerNode: 4 };
    const always = ['no wrong location'];
    const latency = ['50ms', '100ms'] as const;
    fuzz('crossed', supernode, { test: runner, runs: 4, nodes: 12, variant, config, latency, operations, always });
    const failed = await bodies[0]({ filePath: join(folder, 'some.test.ts') }).then(
      () => false,
      () => true,
    );
    expect(failed).toBe(!holds);
  });
});

describe.skipIf(executablePath === undefined || !isLong)('page', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await sharedBrowser();
  });
  afterAll(closeTabs);

  test.each([
    ['hardened', '1 of 1 hold'],
    ['described', '0 of 1 hold'],
  ])('of the %s supernodes', async (variant, expected) => {
    const tab = await newTab(browser);
    const file = `${variant}.html`;
    await sim(['page', crossed, '--set', `variant=${variant}`, '--out', file], { systems, env });
    await open(tab, join(folder, file));
    await tab.page.keyboard.press('End');
    await tab.page.getByText(expected).waitFor();
    expect(tab.problems).toEqual([]);
  });
});
