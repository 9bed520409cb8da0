import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fuzz, simulate } from '../../../lib/test.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { captureWarnings } from '../../support/sim/tools.ts';
import { copies } from '../../support/systems/copies.ts';

const filePath = join(temporaryFolder(), 'some.test.ts');

test('two tests with the same mistake get a warning each, with their names', async () => {
  const [warnings, system] = [captureWarnings(), { ...copies }];
  const options = { nodes: 2, duration: '2s', runs: 2, faults: [{ restart: 'any' }], always: ['converged'] };
  for (const name of ['first', 'second'])
    await new Promise((end) => fuzz(name, system, { ...options, test: (_name, _, body) => end(body({ filePath })) }));
  expect(warnings.filter((text) => text.includes('restart'))).toEqual([
    expect.stringMatching(/"first".*restart/),
    expect.stringMatching(/"second".*restart/),
  ]);
});

test('a warning of simulate names the line of its call, once for each line', () => {
  const [warnings, system] = [captureWarnings(), { ...copies }];
  for (const _ of [1, 2]) simulate(system, { duration: '1s' }).finish().metric('unknown');
  simulate(system, { duration: '1s' }).finish().metric('unknown');
  const lines = warnings.map((text) => Number(/warnings\.test\.ts:(\d+)/.exec(text)[1]));
  expect(lines).toEqual([lines[0], lines[0] + 1]);
});
