import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { hosted } from '../../../lib/hosted.ts';
import { defineSystem } from '../../../lib/protocol.ts';
import { findFuzzFailure } from '../../lib/test/fuzz-message.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const folder = temporaryFolder();

test('an endless loop in hosted code fails its own test, and not the next one', async () => {
  writeFiles(folder, {
    'loop.mjs': 'export default () => void setTimeout(() => { for (;;); }, 100);',
    'idle.mjs': 'export default () => void setTimeout(() => {}, 100);',
  });
  const host = (name) => defineSystem({ name, roles: { n: hosted(pathToFileURL(join(folder, `${name}.mjs`))) } });
  const options = { nodes: 1, duration: '1s', always: ['no uncaught error'], runs: 1 };
  expect(await findFuzzFailure(host('loop'), { ...options, seconds: 2 }, folder)).toMatch(/undecided|never waits/);
  expect(await findFuzzFailure(host('idle'), options, folder)).toBe(null);
});
